//! The pipeline, from the discovered files to a report. [`Linter::observe`] lists its steps.

mod cache;
mod chart_view;
mod charts;
mod comparison;
mod coverage;
mod diagnostics;
mod directives;

mod enforce;
mod example;
mod file_policy;
mod file_set;
mod finding_builder;
mod fixes;
mod history;
mod kinds;

mod load;
mod mask;
mod merge;
mod object_index;
mod purpose;
mod rendered;
mod report_builder;
mod requested;
mod set;
mod snapshot;
mod source_map;
mod unbuilt;
mod unused_ignores;
mod visibility;

use std::collections::BTreeMap;
use std::mem;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::AtomicUsize;

use rayon::prelude::*;

use crate::config::{Baseline, DeclaredCluster, Policy};
use crate::explain;
use crate::finding::{
    Concern, Entry, FilePurpose, FileSetInfo, Finding, Report, ResolvedLocation, RuleInfo,
};
use crate::helm::HelmVersion;
use crate::manifest::{Cluster, ObjectSet};
use crate::render::{RenderCache, Rendering};
use crate::rule::Rule;
use crate::rule::engine::Engine;
use crate::source::{
    Discovery, GitSnapshot, Project, ProjectFiles, ReadError, SourceKind, resolved,
};
use crate::span::{Location, SourceId};
use crate::value::Date;
use crate::yaml::Syntax;
use charts::Charts;
use comparison::Base;
use file_policy::VariantEngine;
use file_set::{FileSet, GroupedBy};
use history::History;
use kinds::DefinitionScan;
use load::{parse, read};
use object_index::ObjectIndex;
use purpose::Purposes;
use rendered::{KnownFile, Part, Rendered};
use report_builder::ReportBuilder;
use requested::RequestedPaths;

pub use cache::ResultCache;
pub use example::run_example;
pub use file_policy::Variant;

/// The rules of a run, and the policies that select them.
#[derive(Debug)]
pub struct Linter<'r> {
    rules: &'r [Rule],
    /// Never empty. The first one applies to files that no other one covers.
    policies: Vec<Policy>,
    variants: Vec<VariantEngine<'r>>,
    clusters: &'r [DeclaredCluster],
    today: Date,
    compat: bool,
    engine: Engine<'r>,
    /// Runs the rules that read the inputs of a build as they are written.
    as_written: Engine<'r>,
    enforced: enforce::Enforced<'r>,

    hashes_lines: bool,
    history: History,
    base: Option<Base>,
    baseline: Option<&'r Baseline>,
    are_paths_typed: bool,
    charts_in: Option<PathBuf>,
    helm_version: HelmVersion,
    values: &'r [(PathBuf, String)],
    cache: Option<&'r RenderCache>,
    results: Option<&'r ResultCache>,
}

/// One text of a set.
#[derive(Debug)]
pub struct Input {
    /// As in [`crate::finding::ResolvedLocation::path`].
    pub path: Arc<str>,
    /// Its kind, judging by its name and location.
    pub kind: SourceKind,
    /// What it is for.
    pub purpose: FilePurpose,
    /// How it is parsed.
    pub syntax: Syntax,
    /// The text, or why it cannot be read.
    pub text: Result<Arc<str>, ReadError>,
}

impl Input {
    /// Whether it is a template of a rendered chart, and so not YAML.
    fn is_template(&self) -> bool {
        self.kind == SourceKind::Origin
            && self.path.contains("templates/")
            && self.text.as_ref().is_ok_and(|text| text.contains("{{"))
    }
}

/// Called for each set while its texts are in memory, with the set, its title, and a function that resolves its locations.
pub type Observer<'o, T> = dyn Fn(&ObjectSet<'_>, &str, &PlaceOf<'_>) -> T + Sync + 'o;

/// Resolves a location in a set to a file, line and column.
pub type PlaceOf<'p> = dyn Fn(Location) -> ResolvedLocation + 'p;

/// How many sets are checked before their results are merged. Until then, the results take twice the memory.
const BATCH_SIZE: usize = 256;

/// The project, ready to be checked.
struct Loaded<'p> {
    discovery: &'p Discovery,
    rendered: &'p Rendered<'p>,
    purposes: &'p Purposes<'p>,
    scan: DefinitionScan,
}

/// The result of checking one set.
#[derive(Clone, Debug, Default)]
struct SetResult {
    findings: Vec<Finding>,

    existing: ObjectIndex,

    entries: Vec<Entry>,
    secrets: mask::Secrets,
    line_hashes: BTreeMap<Arc<str>, BTreeMap<u32, String>>,
    /// The selectors that suppressed a finding.
    used: Vec<directives::Used>,
    together: Option<FileSetInfo>,
    /// Each file that a rendering uses, with the name of that rendering.
    users: Vec<(Arc<str>, Arc<str>)>,
}

/// Sets the number of threads; 0 uses one per core. Call it once, before the first run.
///
/// # Errors
/// If the system cannot start them.
pub fn use_threads(jobs: usize) -> Result<(), String> {
    let pool = rayon::ThreadPoolBuilder::new().num_threads(jobs);
    pool.build_global()
        .map_err(|error| format!("cannot start {jobs} threads: {error}"))
}

impl<'r> Linter<'r> {
    /// Creates a linter for the rules that a policy selects.
    #[must_use]
    pub fn new(rules: &'r [Rule], policy: impl Into<Policy>) -> Self {
        Self::with_policies(rules, vec![policy.into()])
    }

    /// Creates a linter with several policies. The first one applies to files that no other one covers.
    #[must_use]
    pub fn with_policies(rules: &'r [Rule], policies: Vec<Policy>) -> Self {
        let has = |rule| move |policy: &Policy| policy.selection.has(rule, rules);
        let wanted = (0..rules.len()).filter(|&rule| policies.iter().any(has(rule)));
        let wanted: Vec<_> = wanted.collect();
        let as_written = wanted
            .iter()
            .copied()
            .filter(|&rule| rules[rule].file.reads.is_some());
        let as_written = Engine::new(rules, as_written.collect());
        let engine = Engine::new(rules, wanted).with_cases(|rule, case| {
            policies
                .iter()
                .any(|policy| policy.selection.enables(rule, rules, Some(case)))
        });
        Self {
            enforced: enforce::Enforced::new(rules, &policies),
            rules,
            policies,
            variants: Vec::new(),
            clusters: &[],
            today: Date::today(),
            compat: true,
            as_written,
            engine,
            hashes_lines: false,
            history: History::None,
            base: None,
            baseline: None,
            are_paths_typed: false,
            charts_in: None,
            helm_version: HelmVersion::default(),
            values: &[],
            cache: None,
            results: None,
        }
    }

    /// Adds the clusters that the configuration declares.
    #[must_use]
    pub fn with(mut self, clusters: &'r [DeclaredCluster]) -> Self {
        self.clusters = clusters;
        self
    }

    /// Adds the rules that have other parameters for some files or objects.
    #[must_use]
    pub fn with_variants(mut self, variants: &'r [Variant]) -> Self {
        self.variants = variants.iter().map(VariantEngine::new).collect();
        self
    }

    /// Fills in [`Report::line_hashes`] and [`RuleInfo::docs`]. Only SARIF needs them, and they take time.
    #[must_use]
    pub fn hashing_lines(mut self, hashes_lines: bool) -> Self {
        self.hashes_lines = hashes_lines;
        self
    }

    /// Looks in this directory for the chart whose output is on standard input, to read its `kubeVersion`.
    #[must_use]
    pub fn finding_charts_in(mut self, directory: &Path) -> Self {
        self.charts_in = Some(directory.to_owned());
        self
    }

    /// Sets how charts are rendered. `values` are the resolved paths and the texts of `--values`.
    #[must_use]
    pub fn with_helm(self, helm_version: HelmVersion, values: &'r [(PathBuf, String)]) -> Self {
        Self {
            helm_version,
            values,
            ..self
        }
    }

    /// Renders what the requested files deploy, without checking it.
    #[must_use]
    pub fn renderings(&self, discovery: &Discovery) -> Vec<Arc<Rendering>> {
        let (rendered, _) = self.render(discovery);
        rendered
            .parts()
            .filter(|part| part.is_requested)
            .map(|part| part.unit.rendering.clone())
            .collect()
    }

    /// Reuses the renderings of earlier runs whose files have not changed.
    #[must_use]
    pub fn caching(mut self, cache: &'r RenderCache) -> Self {
        self.cache = Some(cache);
        self
    }

    /// Reuses the results of unchanged files and sets. An observer does not see those sets.
    #[must_use]
    pub fn reusing(mut self, results: &'r ResultCache) -> Self {
        self.results = Some(results);
        self
    }

    /// Hides the findings that a baseline lists.
    #[must_use]
    pub fn with_baseline(self, baseline: Option<&'r Baseline>) -> Self {
        Self { baseline, ..self }
    }

    /// Says whether a person chose the paths. The name of a directory such as `examples` then does not count for a path inside it.
    #[must_use]
    pub fn with_typed_paths(self, are_paths_typed: bool) -> Self {
        Self {
            are_paths_typed,
            ..self
        }
    }

    /// Ignores suppressions that were written for other linters.
    #[must_use]
    pub fn without_compat(mut self) -> Self {
        self.compat = false;
        self
    }

    /// Checks the requested files, with the other discovered files as context. `progress` is called from any thread with the number
    /// of sources that were just finished.
    #[must_use]
    pub fn lint(&self, discovery: &Discovery, progress: &(dyn Fn(usize) + Sync)) -> Report {
        self.observe(discovery, progress, &|_, _, _| ()).0
    }

    /// As [`Self::lint`], and also returns what `observer` returns for each set, in the order of the sets.
    pub fn observe<T: Send>(
        &self,
        discovery: &Discovery,
        progress: &(dyn Fn(usize) + Sync),
        observer: &Observer<'_, T>,
    ) -> (Report, Vec<T>) {
        let (mut rendered, scans) = self.render(discovery);
        let purposes = Purposes::new(self, &mut rendered);
        let scan = DefinitionScan::of(scans, &rendered, &purposes, self.results);
        let sets = FileSet::all(self, discovery, &rendered);
        let project = Loaded {
            discovery,
            rendered: &rendered,
            purposes: &purposes,
            scan,
        };
        let requested = RequestedPaths::of(discovery, &rendered);
        let (located, seen) = self.check(&project, &sets, &requested, progress, observer);
        let (mut report, _) = located.merge(self);
        requested.select(&mut report, &sets);
        let existing = self.compare(&mut report, &rendered);
        visibility::decide(self, &mut report, existing);
        report.likely_template = purposes.likely_template(&report.findings, &discovery.charts);
        (report, seen)
    }

    /// Checks the commit that a change starts from. Later runs hide what it already had. `name` is how messages call it.
    pub fn lint_past(
        &mut self,
        past: &Discovery,
        snapshot: &Arc<GitSnapshot>,
        name: String,
        today: &Project,
    ) {
        self.history = History::Recording(Default::default());
        let (mut rendered, scans) = self.render(past);
        let purposes = Purposes::new(self, &mut rendered);
        let scan = DefinitionScan::of(scans, &rendered, &purposes, self.results);
        let sets = FileSet::all(self, past, &rendered);
        let project = Loaded {
            discovery: past,
            rendered: &rendered,
            purposes: &purposes,
            scan,
        };
        let requested = RequestedPaths::of(past, &rendered);
        let (located, _) = self.check(&project, &sets, &requested, &|_| (), &|_, _, _| ());
        let (Report { findings, .. }, objects) = located.merge(self);
        let unparsed = findings
            .iter()
            .filter(|finding| finding.facts.concern == Concern::Syntax);
        let unbuilt = rendered
            .parts()
            .filter(|part| !part.is_built())
            .map(Part::key);
        let unbuilt = unbuilt
            .chain(unparsed.map(|finding| (finding.place.path.clone(), None)))
            .collect();
        self.base = Some(Base {
            name,
            snapshot: snapshot.clone(),
            project: past.project.clone(),
            findings,
            objects,
            unbuilt,
        });
        self.history.start_comparing(&|path| {
            let bytes = today
                .read(&today.path_of(&resolved(Path::new(path)))?)
                .ok()?;
            Some(String::from_utf8_lossy(&bytes).into_owned())
        });
    }

    /// Runs the rules on each set that can affect the requested findings, and moves each finding to the place to edit.
    fn check<T: Send>(
        &self,
        project: &Loaded<'_>,
        sets: &[FileSet],
        requested: &RequestedPaths<'_>,
        progress: &(dyn Fn(usize) + Sync),
        observer: &Observer<'_, T>,
    ) -> (ReportBuilder, Vec<T>) {
        let (needed, around) = requested.partition(sets, self.history.is_enabled());
        let charts = Charts::of(project.discovery, self.charts_in.as_deref());
        let check_one = |file_set: &&FileSet| {
            let inputs = read(project, file_set);
            let file_set = &*charts.constrain(file_set, &inputs);
            let (mut seen, is_requested) = (Vec::new(), requested.includes(file_set));
            let mut show = |set: &ObjectSet<'_>, name: &str, place: &PlaceOf<'_>| {
                seen.extend(is_requested.then(|| observer(set, name, place)));
            };
            let mut check = || {
                let trees = parse(&inputs);
                let own = if kinds::are_local(project.discovery, file_set, &inputs) {
                    inputs.as_slice()
                } else {
                    &[]
                };
                let custom = kinds::with_local_kinds(own, &trees, &project.scan.kinds);
                set::lint(
                    self,
                    file_set,
                    &inputs,
                    &trees,
                    custom,
                    (project.rendered, project.purposes),
                    &mut show,
                )
            };
            let result = match self.results {
                Some(results) => {
                    results.set(file_set, &inputs, &project.scan.kinds, self.today, check)
                }
                None => check(),
            };
            progress(requested.count_new(file_set));
            (requested.mark(file_set, result), seen)
        };
        let (mut results, mut seen) = (ReportBuilder::default(), Vec::new());
        for batch in needed.chunks(BATCH_SIZE) {
            for (result, shown) in batch.par_iter().map(check_one).collect::<Vec<_>>() {
                results.add(result);
                seen.extend(shown);
            }
        }
        if results.is_anything_missing() {
            let around = around.par_iter().map(|file_set| {
                let inputs = read(project, file_set);
                set::existing(file_set, &inputs, &parse(&inputs))
            });
            around
                .collect::<Vec<_>>()
                .into_iter()
                .for_each(|existing| results.add_existing(existing));
        }
        results.add_included(self.lint_included(project));
        results.add(coverage::of_unread(self, project.discovery));
        (results, seen)
    }

    /// Returns, for each finding, the evidence that the change under review did not cause it. Names what cannot be compared.
    fn compare(
        &self,
        report: &mut Report,
        rendered: &Rendered<'_>,
    ) -> Vec<Option<Arc<crate::finding::Evidence>>> {
        let Some(base) = &self.base else {
            return Vec::new();
        };
        for part in rendered
            .parts()
            .filter(|part| part.was_unbuilt && part.is_requested)
        {
            report
                .changes
                .get_or_insert_default()
                .not_compared
                .insert(part.name.clone());
            if self.is_enforcing() {
                let reason = format!(
                    "{} could not be built at {}, so it cannot be compared",
                    part.name, base.name
                );
                report
                    .coverage
                    .entries
                    .push(coverage::gap(&part.file, &reason));
            }
        }
        report
            .coverage
            .entries
            .sort_by(|one, other| one.path.cmp(&other.path));
        let mut failed = rendered
            .parts()
            .filter(|part| part.unit.rendering.error.is_some());
        let breaks_build = failed.any(|part| !base.unbuilt.contains(&part.key()));
        base.compare(self, &mut report.findings, breaks_build)
    }

    /// Reads the files for the first time, and renders what they deploy.
    fn render<'d>(&self, discovery: &'d Discovery) -> (Rendered<'d>, Vec<kinds::FileScan>) {
        for source in discovery.sources.iter().filter(|source| source.is_stdin()) {
            if let Some(path) = &source.project_path
                && let Ok(text) = source.read()
            {
                discovery.project.insert(path, &text);
            }
        }
        let bytes = AtomicUsize::new(0);
        let mut readings: Vec<_> = discovery
            .sources
            .par_iter()
            .map(|source| kinds::reading(source, &bytes, self.results))
            .collect();
        let files = discovery
            .sources
            .iter()
            .zip(&mut readings)
            .zip(0..)
            .filter_map(|((source, reading), id)| {
                let file = KnownFile {
                    id: SourceId(id),
                    path: source.path.clone(),
                    kind: source.kind,
                };
                Some((
                    source.project_path.clone()?,
                    file,
                    mem::take(&mut reading.resources),
                ))
            });
        let rendered = Rendered::new(self, &discovery.project, &discovery.charts, files);
        (rendered, readings)
    }

    /// Returns an empty report.
    #[must_use]
    pub fn nothing(&self) -> Report {
        ReportBuilder::default().merge(self).0
    }

    /// Checks texts as one set.
    #[must_use]
    pub fn lint_texts(&self, inputs: Vec<Input>) -> Report {
        self.show_texts(inputs, &mut |_| ())
    }

    /// As [`Self::lint_texts`], and passes the set to `show`.
    fn show_texts(&self, mut inputs: Vec<Input>, show: &mut dyn FnMut(&ObjectSet<'_>)) -> Report {
        let project = Project::default();
        let mut rendered = Rendered::of_texts(self, &project, &inputs);
        let purposes = Purposes::new(self, &mut rendered);
        let sources = (0..inputs.len() as u32).map(SourceId).collect();
        let mut file_set = FileSet::new(GroupedBy::Stream, "", sources, self.default_cluster(""));
        file_set.parts = rendered.parts().cloned().collect();
        rendered.complete(&file_set.sources, &file_set.parts, &purposes, &mut inputs);
        let trees = parse(&inputs);
        let custom = kinds::with_local_kinds(&inputs, &trees, &Arc::default());
        let outcome = set::lint(
            self,
            &file_set,
            &inputs,
            &trees,
            custom,
            (&rendered, &purposes),
            &mut |set, _, _| show(set),
        );
        let mut results = ReportBuilder::default();
        results.add(outcome);
        let (mut report, _) = results.merge(self);
        visibility::decide(self, &mut report, Vec::new());
        report
    }

    /// The index of the policy for a file: that of the nearest configuration above it.
    fn policy_of(&self, file: &Path) -> usize {
        Policy::nearest(&self.policies, file)
    }

    /// The cluster for a file that is not part of a declared one.
    fn default_cluster(&self, file: &str) -> Cluster {
        self.policies[self.policy_of(Path::new(file))]
            .cluster
            .clone()
    }

    /// Whether every policy selects all rules.
    fn selects_all(&self) -> bool {
        let mut policies = self.policies.iter();
        policies.all(|policy| policy.selection.is_all())
    }

    /// Whether any policy selects the rule or one of its cases.
    fn runs(&self, rule: usize) -> bool {
        let mut policies = self.policies.iter();
        policies.any(|policy| policy.selection.has(rule, self.rules))
    }

    fn rules_that_ran(&self) -> Vec<RuleInfo> {
        let ran = self.rules.iter().enumerate();
        let ran = ran.filter(|(index, _)| self.runs(*index));
        let info = |(index, rule): (usize, &Rule)| {
            let policies = self.policies.iter();
            let severities = policies.map(|policy| policy.highest(index, self.rules));
            RuleInfo {
                id: rule.id.clone(),
                group: rule.group.clone(),
                summary: rule.file.summary.clone(),
                severity: severities.max().unwrap_or(rule.file.severity),
                docs: if self.hashes_lines {
                    explain::page_of(&rule.id, &rule.group, &rule.file)
                } else {
                    rule.file.docs.clone()
                },
                url: explain::url(&rule.id, &rule.file).map(Arc::from),
            }
        };
        ran.map(info).collect()
    }
}
