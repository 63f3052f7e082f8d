//! Records for each input whether it was checked, and if not, why.

use std::collections::BTreeSet;
use std::sync::Arc;

use seaworthy_base::files::Download;
use seaworthy_base::finding::{
    ApiServerAction, Concern, Confidence, Excerpt, Facts, FileCoverage, Finding, Outcome, Position,
    ResolvedLocation, Severity,
};
use seaworthy_base::span::SourceId;
use seaworthy_model::{
    ChartRelease, Inventory, ObjectSet, has_kubespray_variables, is_node_configuration,
    is_template, objects,
};
use seaworthy_project::source::{Discovery, SourceKind};
use seaworthy_yaml::Tree;

use super::load::is_ytt_template;
use super::object_index::ObjectIndex;
use super::source_map::SourceMap;
use super::{Input, Linter, SetResult};

/// One entry for each file of a set. `not_evaluated` lists a text once for each validation rule of a CRD that could not be
/// evaluated.
pub(super) fn set_coverage(
    inputs: &[Input],
    trees: &[Tree],
    set: &ObjectSet<'_>,
    not_evaluated: &[SourceId],
    why: &Arc<str>,
    map: &SourceMap<'_>,
) -> Vec<FileCoverage> {
    let mut all_stats = vec![FileStats::default(); inputs.len()];
    for source in not_evaluated {
        all_stats[source.0 as usize].not_evaluated += 1;
    }
    for (source, document) in &set.documents {
        all_stats[source.0 as usize].broken += usize::from(document.error().is_some());
        all_stats[source.0 as usize].templates += usize::from(is_template(document));
        all_stats[source.0 as usize].documents += usize::from(document.root().is_some());
        let configures_nodes = |root| {
            is_node_configuration(root)
                || has_kubespray_variables(root)
                || Inventory::of(root).is_some()
        };
        let is_settings = document.root().is_some_and(configures_nodes);
        all_stats[source.0 as usize].settings += usize::from(is_settings);
    }
    let built = map
        .texts
        .iter()
        .filter(|text| !text.rendering.has_remote_chart() || text.rendering.output.gaps.is_empty());
    let built = built.filter(|text| !text.rendering.output.text.is_empty());
    let built: rustc_hash::FxHashSet<_> = built
        .filter_map(|text| set.appliers.get(&text.source))
        .collect();
    // A file is one input for each rendering that uses it. Its objects are counted in the first.
    let mut first_inputs = rustc_hash::FxHashMap::default();
    for (index, object) in set.objects.iter().enumerate() {
        let file = map
            .owner(object.source)
            .map_or(object.source, |text| text.file_of(object.root));
        let file = *first_inputs
            .entry(&inputs[file.0 as usize].path)
            .or_insert(file);
        let stats = &mut all_stats[file.0 as usize];
        stats.objects += 1;
        stats.live += usize::from(object.is_live());
        let is_release = ChartRelease::of(object).is_some() && !built.contains(&index);
        stats.releases += usize::from(is_release);
        let lacks_schema = !set.is_described(object);
        stats.without_schema += usize::from(lacks_schema);
    }
    for text in &map.texts {
        let anchor = text.anchor().source;
        let file = inputs.get(anchor.0 as usize).map(|input| &input.path);
        for (remote, download) in &text.rendering.downloads {
            if let Some(file) = file.filter(|_| matches!(download, Download::Ready { .. })) {
                let file = first_inputs.entry(file).or_insert(anchor);
                let stats = &mut all_stats[file.0 as usize];
                stats.downloads.insert(remote.status(download));
            }
        }
    }
    for (source, document) in &set.documents {
        let stats = &mut all_stats[source.0 as usize];
        let is_left_out = stats.objects == 0 && !objects(*source, *document, None).is_empty();
        stats.patches += usize::from(is_left_out);
    }
    inputs
        .iter()
        .zip(trees)
        .zip(&all_stats)
        .zip(0..)
        .filter(|((_, stats), index)| {
            stats.objects > 0
                || !stats.downloads.is_empty()
                || map.owner(SourceId(*index)).is_none()
        })
        .map(|(((input, tree), stats), _)| entry(input, tree, stats, why))
        .collect()
}

/// An entry for a file that could not be checked, or not completely.
pub(super) fn gap(path: &Arc<str>, reason: &str) -> FileCoverage {
    FileCoverage {
        path: path.clone(),
        outcome: Outcome::NotChecked,
        reason: reason.to_owned(),
        objects: 0,
        without_schema: 0,
        set: Arc::default(),
        pending: None,
    }
}

/// Entries for the inputs that discovery skipped. A directory that could not be listed is also a finding.
pub(super) fn unread_coverage(linter: &Linter<'_>, discovery: &Discovery) -> SetResult {
    let entry = |skipped: &seaworthy_project::source::Skipped| FileCoverage {
        path: skipped.path.clone(),
        outcome: skipped.outcome,
        reason: skipped.reason.clone(),
        objects: 0,
        without_schema: 0,
        set: Arc::default(),
        pending: None,
    };
    let unlisted = discovery
        .unlisted
        .iter()
        .map(|unlisted| gap(&unlisted.path, &unlisted.error.message));
    let findings = discovery
        .unlisted
        .iter()
        .map(|unlisted| unread(linter, &unlisted.path, &unlisted.error));
    SetResult {
        existing: ObjectIndex::from_scripts(discovery.scripts.clone()),
        findings: findings.collect(),
        entries: discovery
            .skipped
            .iter()
            .map(entry)
            .chain(unlisted)
            .collect(),
        ..SetResult::default()
    }
}

/// The counts of a file's contents.
#[derive(Clone, Debug, Default)]
struct FileStats {
    documents: usize,
    /// Documents that configure nodes and are not objects.
    settings: usize,
    broken: usize,
    /// Broken documents that are templates.
    templates: usize,
    /// Objects that are patches.
    patches: usize,
    objects: usize,
    live: usize,
    /// Objects without a schema.
    without_schema: usize,
    /// Validation rules of CRDs that could not be evaluated, counted per object.
    not_evaluated: usize,
    /// Releases whose charts are not rendered.
    releases: usize,
    /// The downloads that its renderings use, with their versions.
    downloads: BTreeSet<String>,
}

fn entry(input: &Input, tree: &Tree, stats: &FileStats, why: &Arc<str>) -> FileCoverage {
    let (outcome, reason) = match &input.text {
        Err(error) => (Outcome::NotChecked, error.message.clone()),
        Ok(text) if stats.objects == 0 && is_ytt_template(text, tree) => (
            Outcome::NotChecked,
            "ytt templates are not understood: run `ytt -f PATH | seaworthy check -`".to_owned(),
        ),
        Ok(text) if is_helmfile(&input.path, text) => (
            Outcome::NotChecked,
            "helmfile: run `helmfile template | seaworthy check -`".to_owned(),
        ),
        // Settings of editors and compilers have comments, and never were manifests.
        Ok(text)
            if stats.broken > 0
                && input.path.ends_with(".json")
                && !text.contains("apiVersion") =>
        {
            (
                Outcome::Empty,
                "not valid JSON, and not a manifest".to_owned(),
            )
        }
        // It has Python tags.
        Ok(_)
            if stats.objects == 0
                && seaworthy_base::value::path::base_name(&input.path).starts_with("mkdocs") =>
        {
            (Outcome::Empty, "MkDocs configuration".to_owned())
        }
        Ok(text) => outcome_of(input.kind, stats, text),
    };
    let reason = match &input.purpose {
        purpose if purpose.is_production() || outcome != Outcome::Linted => reason,
        purpose if reason.is_empty() => purpose.to_string(),
        purpose => format!("{reason}; {purpose}"),
    };
    FileCoverage {
        path: input.path.clone(),
        outcome,
        reason,
        objects: stats.objects,
        without_schema: stats.without_schema,
        set: why.clone(),
        pending: None,
    }
}

fn outcome_of(kind: SourceKind, stats: &FileStats, text: &str) -> (Outcome, String) {
    let nothing = |reason: &str| (Outcome::Empty, reason.to_owned());
    match (kind, stats) {
        (
            _,
            FileStats {
                objects: 0,
                broken: broken @ 1..,
                templates,
                ..
            },
        ) => {
            let reason = match templates == broken {
                true => "template: render it first, then check the output",
                false => "syntax error",
            };
            (Outcome::NotChecked, reason.to_owned())
        }
        (SourceKind::Origin, _) => (Outcome::Linted, remarks(stats)),
        (SourceKind::Consumed, _) => nothing("input of a build, checked through its output"),
        (SourceKind::Chart, _) => nothing("chart metadata"),
        (SourceKind::Values, _) => nothing("chart values"),
        (SourceKind::Kustomization, _) => nothing("kustomization"),
        (SourceKind::Configuration, _) => nothing("seaworthy configuration"),
        (SourceKind::Patch, _) => nothing("patch, checked with the objects that it changes"),
        (SourceKind::Manifest, FileStats { objects: 1.., .. }) => (Outcome::Linted, remarks(stats)),
        (SourceKind::Manifest, FileStats { settings: 1.., .. }) => (
            Outcome::Linted,
            "node configuration, not a Kubernetes object".to_owned(),
        ),
        (SourceKind::Manifest, FileStats { patches: 1.., .. }) => {
            nothing("patch for an object in another file")
        }
        (SourceKind::Manifest, FileStats { documents: 0, .. }) if text.trim().is_empty() => {
            nothing("empty")
        }
        (SourceKind::Manifest, FileStats { documents: 0, .. }) => nothing("only comments"),
        (SourceKind::Manifest, _) => {
            nothing("no Kubernetes object: `apiVersion` and `kind` are missing")
        }
    }
}

/// Whether a file is a helmfile: <https://helmfile.readthedocs.io/en/latest/#configuration>.
fn is_helmfile(path: &str, text: &str) -> bool {
    let mut names = path.rsplit('/');
    let is_file = names
        .next()
        .is_some_and(|name| name.starts_with("helmfile"));
    let has = |key: &str| text.lines().any(|line| line.starts_with(key));
    (is_file || names.next() == Some("helmfile.d")) && (has("releases:") || has("helmfiles:"))
}

/// Describes the unchecked parts of a file that has objects.
fn remarks(stats: &FileStats) -> String {
    let mut remarks = Vec::new();
    match stats.broken {
        0 => {}
        1 => remarks.push("1 document has a syntax error".to_owned()),
        broken => remarks.push(format!("{broken} documents have syntax errors")),
    }
    match stats.without_schema {
        0 => {}
        1 => remarks.push("1 without a schema".to_owned()),
        some => remarks.push(format!("{some} without a schema")),
    }
    match stats.not_evaluated {
        0 => {}
        1 => remarks.push("1 CRD validation rule could not be evaluated".to_owned()),
        some => remarks.push(format!(
            "{some} CRD validation rules could not be evaluated"
        )),
    }
    match stats.releases {
        0 => {}
        1 => remarks.push("1 chart is not rendered, so only its values are checked".to_owned()),
        some => remarks.push(format!(
            "{some} charts are not rendered, so only their values are checked"
        )),
    }
    remarks.extend(stats.downloads.iter().map(|it| format!("uses {it}")));
    if stats.live > 0 {
        remarks.push("read from a running cluster".to_owned());
    }
    remarks.join("; ")
}

/// The rule and case that report an unreadable input.
const UNREAD: (&str, &str) = ("yaml-syntax-error", "unreadable");

/// The finding of something that could not be read as text.
pub(super) fn unread(
    linter: &Linter<'_>,
    path: &Arc<str>,
    error: &seaworthy_base::files::ReadError,
) -> Finding {
    let first = Position {
        byte: 0,
        line: 1,
        column: 1,
        utf16: 1,
        utf8: 1,
    };
    let spot = error.spot.as_deref();
    let index = linter.rules.iter().position(|rule| *rule.id == *UNREAD.0);
    let group = index.map(|index| linter.rules[index].group.clone());
    let policy = &linter.policies[linter.policy_of(std::path::Path::new(&**path))];
    Finding {
        rule: UNREAD.0.into(),
        case: Some(UNREAD.1.into()),
        group: group.unwrap_or_else(|| "schema".into()),
        url: seaworthy_report::rule_url(UNREAD.0).map(Arc::from),
        severity: Severity::Error,
        confidence: Confidence::Certain,
        server: Some(ApiServerAction::Refuses),
        message: error.message.clone(),
        help: error.help.as_deref().map(Arc::from),
        place: ResolvedLocation {
            path: path.clone(),
            start: spot.map_or(first, |spot| spot.start),
            end: spot.map_or(first, |spot| spot.end),
            excerpt: Arc::new(spot.map_or_else(Excerpt::default, |spot| spot.excerpt.clone())),
        },
        related: Vec::new(),
        hops: 0,
        pointer: String::new(),
        is_missing: false,
        object: None,
        container: None,
        template: None,
        only_in: Vec::new(),
        topic: None,
        fix: None,
        hidden: None,
        facts: Facts {
            concern: Concern::Syntax,
            is_requested: true,
            is_enforced: index
                .is_some_and(|index| policy.enforces(index, linter.rules, Some(UNREAD.1))),
            ..Facts::default()
        },
    }
}
