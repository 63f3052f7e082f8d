//! For `--since` and `--diff-base`: reports the files that a change adds and no kustomization lists.

use seaworthy_base::files::ProjectFiles;
use seaworthy_base::finding::{FilePurpose, Finding, Purpose, Violation};
use seaworthy_base::span::{Location, SourceId};
use seaworthy_engine::violation_at;
use seaworthy_model::{ObjectSet, objects};
use seaworthy_project::source::SourceKind;
use seaworthy_yaml::{Node, Tree};

use super::file_policy::SetPolicies;
use super::file_set::FileSet;
use super::finding_builder::FindingBuilder;
use super::unlisted::{UnlistedFile, is_for_deployment};
use super::{Input, Linter};

const RULE: &str = "change-not-applied";

/// Reports the unlisted files of a set that the change under review adds.
pub(super) fn findings<'t>(
    linter: &Linter<'_>,
    file_set: &FileSet,
    (inputs, trees): (&[Input], &'t [Tree]),
    (set, policies): (&ObjectSet<'t>, &SetPolicies<'_>),
    builder: &FindingBuilder<'_, '_>,
) -> Vec<Finding> {
    let rule = || linter.rules.iter().position(|rule| *rule.id == *RULE);
    let Some((base, rule)) = linter.base.as_ref().and_then(|base| Some((base, rule()?))) else {
        return Vec::new();
    };
    let finding = |(source, file): &(SourceId, UnlistedFile)| {
        let (input, tree) = (&inputs[source.0 as usize], &trees[source.0 as usize]);
        if file.is_commented_out
            || base.project.read(&file.path).is_ok()
            || base.had_unlisted(input.text.as_deref().ok()?)
        {
            return None;
        }
        let (what, node) = match input.kind {
            SourceKind::Kustomization => ("directory", tree.root()?.get("resources")?.key()?),
            _ => ("file", first_name(set, *source, tree)?),
        };
        let at = Location {
            source: *source,
            span: node.span(),
        };
        let message = format!("nothing applies this {what}: `{}` omits it", file.list);
        let violation = Violation {
            case: Some("unlisted".into()),
            help: Some(format!("list `{}` there", file.entry)),
            ..violation_at(at, message)
        };
        linter
            .enables(policies, set, rule, &violation)
            .then_some(())?;
        let mut finding = builder.finding(set, (rule, violation))?;
        // A new patch is unused only because of this mistake.
        if finding.facts.purpose.purpose == Purpose::Unused
            && builder.purposes.is_unused_patch(&file.path)
        {
            finding.facts.purpose = FilePurpose::default();
        }
        Some(finding)
    };
    file_set.unlisted.iter().filter_map(finding).collect()
}

/// The name of the first object for a cluster. The files of other tools also have a `kind`, but no schema.
fn first_name<'t>(set: &ObjectSet<'t>, source: SourceId, tree: &'t Tree) -> Option<Node<'t>> {
    let mut all = tree
        .documents()
        .flat_map(|document| objects(source, document, None));
    let first = all.find(|object| {
        is_for_deployment(object) && (set.is_described(object) || object.namespace.is_some())
    })?;
    first.root.at("/metadata/name")
}
