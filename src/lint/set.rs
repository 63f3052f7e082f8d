//! Checks one set: parses its texts, runs the rules, and builds the findings.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::iter;
use std::sync::Arc;

use rustc_hash::FxHashMap;

use super::file_set::{DuplicateObject, FileSet, GroupedBy};
use super::finding_builder::FindingBuilder;
use super::leftovers::Leftovers;
use super::object_index::ObjectIndex;
use super::rendered::Rendered;
use super::source_map::SourceMap;
use super::{Input, Linter, PlaceOf, SetResult, chart_view, coverage, diagnostics, directives};
use crate::finding::{Confidence, FileSetInfo, Outcome};
use crate::manifest::{
    ChartValues, ComponentViews, Object, ObjectSet, ValuesFiles, is_named_cluster_scoped,
    is_template, name_charts, objects,
};
use crate::rule::{Rule, RuleViolation};
use crate::schema::CustomKinds;
use crate::source::SourceKind;
use crate::span::SourceId;
use crate::yaml::{Document, Tree};

/// The rules that also check the files of a base as they are written: a build sorts keys, and a patch can hide a credential.
pub(super) const AS_WRITTEN: [&str; 2] = [KEY_ORDER, "credential-literal"];
const KEY_ORDER: &str = "key-unsorted";

/// The trees that a thread reuses for its sets.
#[derive(Debug, Default)]
pub(super) struct TreePool {
    trees: Vec<Tree>,
}

impl TreePool {
    /// Parses each text that has no tree yet. An unreadable input gets an empty tree.
    pub(super) fn parse(&mut self, inputs: &[Input], parsed: Vec<Option<Tree>>) -> Vec<Tree> {
        let parsed = parsed.into_iter().chain(iter::repeat_with(|| None));
        let parse = |(input, parsed): (&Input, Option<Tree>)| {
            parsed.unwrap_or_else(|| {
                let mut tree = self.trees.pop().unwrap_or_default();
                let text = input.text.as_ref().ok().filter(|text| {
                    input.kind != SourceKind::Origin
                        || !input.is_template() && has_secrets_or_directives(text)
                });
                tree.parse_shared(&text.cloned().unwrap_or_default(), input.syntax);
                tree
            })
        };
        inputs.iter().zip(parsed).map(parse).collect()
    }

    /// Takes the trees of a set back, for the next one.
    pub(super) fn take_back(&mut self, trees: Vec<Tree>) {
        self.trees.extend(trees);
    }
}

/// Whether a file that findings are moved into needs to be parsed. Most do not.
fn has_secrets_or_directives(text: &str) -> bool {
    let words = [
        "Secret",
        "secretGenerator",
        "seaworthy",
        "checkov:",
        "trivy:",
        "kics-scan",
        "gitleaks:",
    ];
    words
        .iter()
        .any(|word| memchr::memmem::find(text.as_bytes(), word.as_bytes()).is_some())
}

/// Passes a set to a [`super::Observer`].
pub(super) type Show<'s> = dyn FnMut(&ObjectSet<'_>, &str, &PlaceOf<'_>) + 's;

/// Checks the texts as one set. In a directory of alternatives, each file is checked alone.
pub(super) fn lint(
    linter: &Linter<'_>,
    file_set: &FileSet,
    inputs: &[Input],
    trees: &[Tree],
    custom: Arc<CustomKinds>,
    rendered: &Rendered<'_>,
    show: &mut Show<'_>,
) -> SetResult {
    // They outlive the set, which borrows them.
    let (values, views) = (OnceCell::new(), OnceCell::new());
    let mut set = object_set(file_set, inputs, trees);
    set.custom = custom;
    let map = SourceMap::new(rendered, &file_set.parts, inputs, file_set.sources.len());
    describe_renderings(&mut set, &map);
    let merged = values.get_or_init(|| ChartValues::all(&set, &values_files(file_set, rendered)));
    for (index, values) in merged {
        set.objects[*index].values = Some(values);
    }
    set.component_views = Some(views.get_or_init(|| ComponentViews::of(&set)));
    let policies = linter.policies_of(inputs, &map);
    let written = as_written(inputs, trees, &[SourceKind::Origin, SourceKind::Consumed]);
    let builder = FindingBuilder::new(linter, inputs, trees, [&set, &written], &policies);
    let duplicate = (file_set.grouped_by == GroupedBy::Folder)
        .then(|| duplicate_object(&set, inputs))
        .flatten();
    let name = file_set.title(match duplicate {
        Some(_) => GroupedBy::Alternative,
        None => file_set.grouped_by,
    });
    let unread = inputs.iter().filter_map(|input| builder.unread(input));
    let mut outcome = SetResult {
        findings: unread.collect(),
        ..SetResult::default()
    };
    let mut not_evaluated = Vec::new();
    let mut revealed = diagnostics::violations(linter, &map);
    chart_view::adjust(linter, &map, &set, &mut revealed);
    revealed.extend(chart_view::hardcoded_namespaces(linter, &map, &set));
    revealed.retain(|(rule, found)| linter.wants(&policies, &set, *rule, found));
    add_findings(&builder, &set, revealed, &mut outcome);
    if inputs
        .iter()
        .any(|input| input.kind == SourceKind::Consumed)
    {
        let consumed = as_written(inputs, trees, &[SourceKind::Consumed]);
        let wants = |rule, found: &_| linter.wants(&policies, &consumed, rule, found);
        add_findings(
            &builder,
            &consumed,
            linter.as_written.check(&consumed, &wants),
            &mut outcome,
        );
    }
    let mut check_all = |set: &ObjectSet<'_>| {
        let mut found = linter.violations(set, &policies);
        found.retain(|(rule, found)| {
            *linter.rules[*rule].id != *KEY_ORDER || map.owner(found.location.source).is_none()
        });
        if !linter.selects_all() {
            found = without_general(linter.rules, found);
        }
        if has_unapplied_changes(file_set, inputs) {
            let of_objects = found.iter_mut().filter(|(rule, found)| {
                found.object.is_some() && *linter.rules[*rule].group != *"secrets"
            });
            of_objects.for_each(|(_, found)| found.confidence = Confidence::Possible);
        }
        chart_view::adjust(linter, &map, set, &mut found);
        add_findings(&builder, set, found, &mut outcome);
        not_evaluated.extend(set.not_evaluated());
        show(set, &name, &|location| builder.place(location));
    };
    let alternatives = duplicate.as_ref().map_or_else(Vec::new, |_| split(&set));
    linter
        .history
        .visit(file_set, inputs, &set, &alternatives, &|location| {
            builder.place(location)
        });
    match duplicate {
        Some(_) => alternatives.iter().for_each(&mut check_all),
        None => check_all(&set),
    }
    let of_directives = directives::violations(linter, &policies, builder.marks()).into_iter();
    let of_directives =
        of_directives.filter(|(rule, found)| linter.wants(&policies, &set, *rule, found));
    let of_directives = of_directives.filter_map(|found| builder.finding(&set, found));
    outcome.findings.extend(of_directives);
    // They stay until all sets are done.
    outcome.findings.shrink_to_fit();
    outcome.missing.shrink_to_fit();
    if linter.hashes_lines {
        let missing = outcome.missing.iter().map(|(finding, _)| finding);
        outcome.line_hashes = builder.line_hashes(outcome.findings.iter().chain(missing));
    }
    outcome.used = builder.used();
    outcome.leftovers = Leftovers::of(file_set, inputs, &set);
    outcome.existing = ObjectIndex::of(&set);
    outcome.entries = coverage::of_set(inputs, trees, &set, &not_evaluated, &name, &map);
    outcome.entries.extend(diagnostics::gaps(&map, inputs));
    for part in &file_set.parts {
        let files = part.unit.rendering.consumed().iter();
        outcome
            .users
            .extend(files.map(|file| (rendered.shown(file), part.name.clone())));
    }
    let linted = outcome.entries.iter();
    let linted = linted.filter(|entry| entry.outcome == Outcome::Linted);
    let together = FileSetInfo {
        why: file_set.reason(duplicate.as_ref()),
        inputs: linted
            .map(|entry| entry.path.clone())
            .collect::<BTreeSet<_>>()
            .into_iter()
            .collect(),
        set: name,
    };
    outcome.together = (!together.inputs.is_empty()).then_some(together);
    outcome
}

/// Adds the findings for violations to the result.
fn add_findings(
    builder: &FindingBuilder<'_, '_>,
    set: &ObjectSet<'_>,
    found: Vec<RuleViolation>,
    outcome: &mut SetResult,
) {
    for mut found in found {
        let absent = found.1.absent.take();
        let Some(finding) = builder.finding(set, found) else {
            continue;
        };
        match absent {
            Some(object) => outcome.missing.push((finding, (*object).clone())),
            None => outcome.findings.push(finding),
        }
    }
}

/// Indexes the objects of a set that was not requested.
pub(super) fn existing(file_set: &FileSet, inputs: &[Input], trees: &[Tree]) -> ObjectIndex {
    ObjectIndex::of(&object_set(file_set, inputs, trees))
}

/// The first object that two files define. Such files are not applied together.
fn duplicate_object(set: &ObjectSet<'_>, inputs: &[Input]) -> Option<DuplicateObject> {
    let mut first = FxHashMap::default();
    let again = set.objects.iter().find_map(|object| {
        let key = (
            object.group(),
            &object.kind,
            &object.namespace,
            &object.name,
        );
        let source = *first.entry(key).or_insert(object.source);
        (!object.name.is_empty() && source != object.source).then_some((object, source))
    });
    let (object, source) = again?;
    let path = |source: SourceId| inputs[source.0 as usize].path.clone();
    Some(DuplicateObject {
        object: format!("{} `{}`", object.kind, object.name),
        files: [path(source), path(object.source)],
    })
}

/// One set for each text.
fn split<'t>(set: &ObjectSet<'t>) -> Vec<ObjectSet<'t>> {
    let mut parts: BTreeMap<SourceId, ObjectSet<'t>> = BTreeMap::new();
    let part = || {
        let mut part = ObjectSet::of(set.cluster.clone());
        part.custom = set.custom.clone();
        part.component_views = set.component_views;
        part
    };
    for (source, document) in &set.documents {
        parts
            .entry(*source)
            .or_insert_with(part)
            .documents
            .push((*source, *document));
    }
    for object in &set.objects {
        parts
            .entry(object.source)
            .or_insert_with(part)
            .objects
            .push(object.clone());
    }
    parts.into_values().collect()
}

fn object_set<'t>(file_set: &FileSet, inputs: &'t [Input], trees: &'t [Tree]) -> ObjectSet<'t> {
    let mut set = ObjectSet::of(file_set.cluster.clone());
    set.has_gap = inputs.iter().any(|input| input.text.is_err());
    set.is_unbuilt = file_set.grouped_by == GroupedBy::Unbuilt;
    for (index, (input, tree)) in inputs.iter().zip(trees).enumerate() {
        let Ok(text) = &input.text else { continue };
        if input.kind == SourceKind::Origin || is_ytt_template(text, tree) {
            continue;
        }
        let source = SourceId(index as u32);
        if input.kind == SourceKind::Patch {
            set.patches.push(source);
        }
        let templates = Templates::new(text, tree);
        for document in tree.documents(text) {
            set.documents.push((source, document));
            if input.kind == SourceKind::Manifest && document.error().is_some() {
                set.incomplete
                    .entry(None)
                    .or_default()
                    .push_str(&input.path);
            }
            if input.kind == SourceKind::Manifest && document.error().is_none() {
                let objects = objects(source, document, templates.of(document)).into_iter();
                let is_patch = |object: &Object<'_>| {
                    file_set.may_hold_patches && index < file_set.sources.len() && object.is_patch()
                };
                set.objects
                    .extend(objects.filter(|object| !is_patch(object)));
            }
        }
    }
    if set.objects.iter().any(Object::is_local_cluster) {
        set.cluster.nodes.get_or_insert(1);
    }
    if file_set.may_be_patched {
        let of_flux = set
            .objects
            .iter()
            .filter(|object| object.group().ends_with(".fluxcd.io"));
        set.partial = of_flux.map(|object| object.source).collect();
        set.partial.dedup();
    }
    name_namespaces(&mut set);
    name_charts(&mut set.objects);
    set
}

/// Whether the set is a failed build that would have changed its files. Their findings are then uncertain.
fn has_unapplied_changes(file_set: &FileSet, inputs: &[Input]) -> bool {
    let kustomizations = inputs
        .iter()
        .filter(|input| input.kind == SourceKind::Kustomization);
    let mut lines =
        kustomizations.flat_map(|input| input.text.as_deref().unwrap_or_default().lines());
    let is_change = |line: &str| {
        [
            "patches",
            "images",
            "replicas",
            "replacements",
            "transformers",
        ]
        .iter()
        .any(|field| line.starts_with(field))
    };
    file_set.grouped_by == GroupedBy::Unbuilt && !file_set.parts.is_empty() && lines.any(is_change)
}

/// What is written in the files of these kinds, which the set itself has only in rendered form.
fn as_written<'t>(inputs: &'t [Input], trees: &'t [Tree], kinds: &[SourceKind]) -> ObjectSet<'t> {
    let mut set = ObjectSet::default();
    let files = inputs.iter().zip(trees).zip((0..).map(SourceId));
    for ((input, tree), source) in files.filter(|((input, _), _)| kinds.contains(&input.kind)) {
        let documents = tree.documents(input.text.as_deref().unwrap_or_default());
        for document in documents.filter(|document| !is_template(document)) {
            set.documents.push((source, document));
            set.objects.extend(objects(source, document, None));
        }
    }
    set
}

/// Whether a text is a ytt template, whose code is in comments.
pub(super) fn is_ytt_template(text: &str, tree: &Tree) -> bool {
    let may_be = memchr::memmem::find(text.as_bytes(), b"#@").is_some();
    may_be
        && tree.comments().iter().any(|comment| {
            let code = text
                .get(comment.range())
                .and_then(|comment| comment.strip_prefix("#@"));
            let starts = [" ", "overlay/", "data/", "schema/"];
            code.is_some_and(|code| starts.iter().any(|start| code.starts_with(start)))
        })
}

/// Tells the rules which texts were rendered, for which object, and how completely.
fn describe_renderings<'t>(set: &mut ObjectSet<'t>, map: &SourceMap<'t>) {
    if map.texts.is_empty() {
        return;
    }
    // The objects of a release have lost Helm's `# Source` comments.
    for object in set
        .objects
        .iter_mut()
        .filter(|object| object.template.is_none())
    {
        let rendering = map
            .owner(object.source)
            .map(|text| text.rendering)
            .filter(|rendering| rendering.chart.is_some());
        let file = rendering.and_then(|rendering| {
            Some(
                &**rendering.path_of(
                    rendering
                        .output
                        .first_written(object.root.get("kind")?.span())?,
                ),
            )
        });
        object.template = file.filter(|file| file.contains("templates/") || file.contains("crds/"));
    }
    let mut by_name = FxHashMap::default();
    for (index, object) in set.objects.iter().enumerate() {
        for namespace in ["", object.namespace.as_deref().unwrap_or_default()] {
            by_name.insert((&*object.kind, namespace, &*object.name), index);
        }
    }
    for text in &map.texts {
        let (rendering, owner) = (text.rendering, text.part.unit.owner.as_ref());
        set.rendered.push(text.source);
        set.partial.extend(
            (rendering.is_partial || owner.is_none() && is_shared_base(&text.part.file))
                .then_some(text.source),
        );
        // Rules know which namespace a release can fill, so a missing chart does not hide what is absent elsewhere.
        let is_release = owner.is_some_and(|owner| {
            &*owner.kind == "HelmRelease" || !rendering.remote_charts.is_empty()
        });
        set.has_gap |=
            !is_release && (rendering.error.is_some() || !rendering.output.gaps.is_empty());
        let bringer =
            owner.and_then(|owner| by_name.get(&(&*owner.kind, &*owner.namespace, &*owner.name)));
        let gaps = rendering.output.gaps.iter().map(|gap| &gap.reason);
        for reason in gaps.chain(rendering.error.iter().map(|error| &error.message)) {
            set.incomplete
                .entry(bringer.copied())
                .or_default()
                .push_str(reason);
        }
        set.appliers
            .extend(bringer.map(|&index| (text.source, index)));
    }
}

/// The texts of the set that Applications take the values of charts from.
fn values_files(file_set: &FileSet, rendered: &Rendered<'_>) -> ValuesFiles {
    let files = file_set
        .parts
        .iter()
        .flat_map(|part| &part.unit.rendering.values_files);
    let found = files.filter_map(|(entry, path)| {
        let index = file_set
            .sources
            .binary_search(&rendered.file(path)?.id)
            .ok()?;
        Some((entry.clone(), SourceId(index as u32)))
    });
    found.collect()
}

/// Puts the objects without a namespace into the one that is declared for the cluster.
fn name_namespaces(set: &mut ObjectSet<'_>) {
    let Some(namespace) = &set.cluster.namespace else {
        return;
    };
    for object in &mut set.objects {
        if !object.is_cluster_scoped() && !is_named_cluster_scoped(&object.kind) {
            object
                .namespace
                .get_or_insert_with(|| namespace.to_string().into());
        }
    }
}

/// Helm's `# Source: chart/templates/x.yaml` comments.
struct Templates<'t> {
    text: &'t str,
    tree: Option<&'t Tree>,
}

/// What Helm writes above each object: `# Source: shop/templates/web.yaml`.
pub(super) const SOURCE: &str = "# Source: ";

impl<'t> Templates<'t> {
    fn new(text: &'t str, tree: &'t Tree) -> Self {
        let has_one = memchr::memmem::find(text.as_bytes(), SOURCE.as_bytes()).is_some();
        Self {
            text,
            tree: has_one.then_some(tree),
        }
    }

    /// The first such comment between the document's beginning and its first key.
    fn of(&self, document: Document<'_>) -> Option<&'t str> {
        let comments = self.tree?.comments();
        let root = document.root()?.span();
        let first = comments.partition_point(|comment| comment.start < document.span().start);
        let mut before = comments[first..]
            .iter()
            .take_while(|comment| comment.start < root.start);
        before
            .find_map(|comment| self.text.get(comment.range())?.strip_prefix(SOURCE))
            .map(str::trim)
    }
}

/// Drops the finding of a general rule if a specific rule reports the same location.
fn without_general(rules: &[Rule], found: Vec<RuleViolation>) -> Vec<RuleViolation> {
    let yields = |general: &RuleViolation, specific: &RuleViolation| {
        let (general_rule, specific_rule) = (&rules[general.0], &rules[specific.0]);
        let named = specific_rule
            .file
            .silences
            .iter()
            .any(|id| **id == *general_rule.id)
            || general_rule
                .file
                .yields_to
                .iter()
                .any(|id| **id == *specific_rule.id);
        named && general.1.location == specific.1.location
    };
    let has_pairs = found.iter().any(|(rule, _)| {
        !rules[*rule].file.silences.is_empty() || !rules[*rule].file.yields_to.is_empty()
    });
    if !has_pairs {
        return found;
    }
    let mut at_place: rustc_hash::FxHashMap<_, Vec<&RuleViolation>> =
        rustc_hash::FxHashMap::default();
    for one in &found {
        at_place.entry(one.1.location).or_default().push(one);
    }
    let quiet: Vec<bool> = found
        .iter()
        .map(|one| {
            at_place[&one.1.location]
                .iter()
                .any(|other| yields(one, other))
        })
        .collect();
    let mut quiet = quiet.into_iter();
    let mut kept = found;
    kept.retain(|_| !quiet.next().unwrap_or(false));
    kept
}

/// Whether a kustomization is one of a collection of bases, such as `apps/base/web`. If nothing includes it, the patches that
/// complete it are unknown.
fn is_shared_base(kustomization: &str) -> bool {
    let mut parents = kustomization.rsplit('/').skip(2);
    parents.any(|name| matches!(name, "base" | "bases" | "components" | "templates"))
}
