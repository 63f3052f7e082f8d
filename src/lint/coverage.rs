//! What became of every input.

use std::sync::Arc;

use super::object_index::ObjectIndex;
use super::set::is_ytt_template;
use super::source_map::SourceMap;
use super::{Input, Linter, SetResult, finding_builder};
use crate::finding::{Entry, Outcome};
use crate::manifest::{
    Inventory, ObjectSet, Release, has_kubespray_variables, is_node_configuration, is_template,
    objects,
};
use crate::source::{Discovery, SourceKind};
use crate::span::SourceId;
use crate::yaml::Tree;

/// One entry for each text of a set; `not_evaluated` has a text once for each rule of a definition that could not be evaluated in it.
pub(super) fn of_set(
    inputs: &[Input],
    trees: &[Tree],
    set: &ObjectSet<'_>,
    not_evaluated: &[SourceId],
    why: &Arc<str>,
    map: &SourceMap<'_>,
) -> Vec<Entry> {
    let mut tallies = vec![FileStats::default(); inputs.len()];
    for source in not_evaluated {
        tallies[source.0 as usize].not_evaluated += 1;
    }
    for (source, document) in &set.documents {
        tallies[source.0 as usize].broken += usize::from(document.error().is_some());
        tallies[source.0 as usize].templates += usize::from(is_template(document));
        tallies[source.0 as usize].documents += usize::from(document.root().is_some());
        let says_nodes = |root| {
            is_node_configuration(root)
                || has_kubespray_variables(root)
                || Inventory::of(root).is_some()
        };
        let is_settings = document.root().is_some_and(says_nodes);
        tallies[source.0 as usize].settings += usize::from(is_settings);
    }
    let built = map.texts.iter().filter(|text| {
        text.rendering.remote_charts.is_empty() || text.rendering.output.gaps.is_empty()
    });
    let built = built.filter(|text| !text.rendering.output.text.is_empty());
    let built: rustc_hash::FxHashSet<_> = built
        .filter_map(|text| set.appliers.get(&text.source))
        .collect();
    for (index, object) in set.objects.iter().enumerate() {
        let file = map
            .owner(object.source)
            .map_or(object.source, |text| text.file_of(object.root));
        let stats = &mut tallies[file.0 as usize];
        stats.objects += 1;
        stats.live += usize::from(object.is_live());
        let is_release = Release::of(object).is_some() && !built.contains(&index);
        stats.releases += usize::from(is_release);
        let is_undescribed = !set.is_described(object);
        stats.undescribed += usize::from(is_undescribed);
    }
    for (source, document) in &set.documents {
        let tally = &mut tallies[source.0 as usize];
        let is_left_out = tally.objects == 0 && !objects(*source, *document, None).is_empty();
        tally.patches += usize::from(is_left_out);
    }
    inputs
        .iter()
        .zip(trees)
        .zip(&tallies)
        .zip(0..)
        .filter(|((_, tally), index)| tally.objects > 0 || map.owner(SourceId(*index)).is_none())
        .map(|(((input, tree), tally), _)| entry(input, tree, tally, why))
        .collect()
}

/// Entries for what discovery found and nobody read; a folder that could not be listed is a finding, too.
pub(super) fn of_unread(linter: &Linter<'_>, discovery: &Discovery) -> SetResult {
    let entry = |skipped: &crate::source::Skipped| Entry {
        path: skipped.path.clone(),
        outcome: skipped.outcome,
        reason: skipped.reason.clone(),
        objects: 0,
        without_schema: 0,
        set: Arc::default(),
    };
    let unlisted = discovery.unlisted.iter().map(|unlisted| Entry {
        path: unlisted.path.clone(),
        outcome: Outcome::NotUnderstood,
        reason: unlisted.error.message.clone(),
        objects: 0,
        without_schema: 0,
        set: Arc::default(),
    });
    let findings = discovery
        .unlisted
        .iter()
        .map(|unlisted| finding_builder::unread(linter.rules, &unlisted.path, &unlisted.error));
    SetResult {
        existing: ObjectIndex::of_scripts(discovery.scripts.clone()),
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

/// What a text holds.
#[derive(Clone, Debug, Default)]
struct FileStats {
    documents: usize,
    /// Documents that are no objects and tell nodes something.
    settings: usize,
    broken: usize,
    /// Those of them that are templates.
    templates: usize,
    /// Objects that only change others.
    patches: usize,
    objects: usize,
    live: usize,
    /// Objects whose fields nobody knows.
    undescribed: usize,
    /// Rules of definitions that could not be evaluated, once for each object.
    not_evaluated: usize,
    /// Releases of charts that somebody else renders.
    releases: usize,
}

fn entry(input: &Input, tree: &Tree, tally: &FileStats, why: &Arc<str>) -> Entry {
    let (outcome, reason) = match &input.text {
        Err(error) => (Outcome::NotUnderstood, error.message.clone()),
        Ok(text) if is_ytt_template(text, tree) => (
            Outcome::NotUnderstood,
            "a template of ytt: `ytt -f PATH | seaworthy check -`".to_owned(),
        ),
        Ok(text) if is_helmfile(&input.path, text) => (
            Outcome::NotUnderstood,
            "a helmfile: `helmfile template | seaworthy check -`".to_owned(),
        ),
        // Settings of editors and compilers have comments, and never were manifests.
        Ok(text)
            if tally.broken > 0
                && input.path.ends_with(".json")
                && !text.contains("apiVersion") =>
        {
            (
                Outcome::Nothing,
                "not valid JSON, and not a manifest".to_owned(),
            )
        }
        Ok(text) => fate(input.kind, tally, text),
    };
    let reason = match input.usage.words().filter(|_| outcome == Outcome::Linted) {
        Some(words) if reason.is_empty() => words.to_owned(),
        Some(words) => format!("{reason}; {words}"),
        None => reason,
    };
    Entry {
        path: input.path.clone(),
        outcome,
        reason,
        objects: tally.objects,
        without_schema: tally.undescribed,
        set: why.clone(),
    }
}

fn fate(kind: SourceKind, tally: &FileStats, text: &str) -> (Outcome, String) {
    let nothing = |reason: &str| (Outcome::Nothing, reason.to_owned());
    match (kind, tally) {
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
                false => "it does not parse",
            };
            (Outcome::NotUnderstood, reason.to_owned())
        }
        (SourceKind::Origin, _) => (Outcome::Linted, remarks(tally)),
        (SourceKind::Consumed, _) => nothing("checked as part of what is built from it"),
        (SourceKind::Chart, _) => nothing("the description of a chart"),
        (SourceKind::Values, _) => nothing("values of a chart"),
        (SourceKind::Kustomization, _) => nothing("a kustomization"),
        (SourceKind::Configuration, _) => nothing("the configuration of seaworthy"),
        (SourceKind::Patch, _) => nothing("a patch: only its syntax is checked"),
        (SourceKind::Manifest, FileStats { objects: 1.., .. }) => (Outcome::Linted, remarks(tally)),
        (SourceKind::Manifest, FileStats { settings: 1.., .. }) => (
            Outcome::Linted,
            "settings of nodes, no Kubernetes object".to_owned(),
        ),
        (SourceKind::Manifest, FileStats { patches: 1.., .. }) => {
            nothing("a patch: it changes an object that stands elsewhere")
        }
        (SourceKind::Manifest, FileStats { documents: 0, .. }) if text.trim().is_empty() => {
            nothing("empty")
        }
        (SourceKind::Manifest, FileStats { documents: 0, .. }) => nothing("nothing but comments"),
        (SourceKind::Manifest, _) => {
            nothing("no Kubernetes object: `apiVersion` and `kind` are missing")
        }
    }
}

/// Whether helmfile installs charts as the text says: <https://helmfile.readthedocs.io/en/latest/#configuration>.
fn is_helmfile(path: &str, text: &str) -> bool {
    let mut names = path.rsplit('/');
    let is_file = names
        .next()
        .is_some_and(|name| name.starts_with("helmfile"));
    let has = |key: &str| text.lines().any(|line| line.starts_with(key));
    (is_file || names.next() == Some("helmfile.d")) && (has("releases:") || has("helmfiles:"))
}

/// What is to be said of a text with objects.
fn remarks(tally: &FileStats) -> String {
    let mut remarks = Vec::new();
    match tally.broken {
        0 => {}
        1 => remarks.push("1 document does not parse".to_owned()),
        broken => remarks.push(format!("{broken} documents do not parse")),
    }
    match tally.undescribed {
        0 => {}
        1 => remarks.push("1 without a schema".to_owned()),
        some => remarks.push(format!("{some} without a schema")),
    }
    match tally.not_evaluated {
        0 => {}
        1 => remarks.push("1 rule of a definition could not be evaluated".to_owned()),
        some => remarks.push(format!(
            "{some} rules of definitions could not be evaluated"
        )),
    }
    match tally.releases {
        0 => {}
        1 => remarks.push("1 chart is not rendered, and only its values are looked at".to_owned()),
        some => remarks.push(format!(
            "{some} charts are not rendered, and only their values are looked at"
        )),
    }
    if tally.live > 0 {
        remarks.push("read from a running cluster".to_owned());
    }
    remarks.join("; ")
}
