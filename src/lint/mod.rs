//! The pipeline, from the discovered files to a report. `pipeline.rs` has its steps.

mod alternatives;
mod branches;
mod cache;
mod chart_version;
mod chart_view;
mod charts;
mod comparison;
mod coverage;
mod diagnostics;
mod diff;
mod directives;

mod enforce;
mod environments;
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
mod new_files;
mod object_index;
mod oversized;
mod pipeline;
mod purpose;
mod rendered;
mod report_builder;
mod requested;
mod rewrites;
mod set;
mod snapshot;
mod source_map;
mod unbuilt;
mod unlisted;
mod unused_ignores;
mod upgrades;
mod visibility;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use seaworthy_base::files::ReadError;
use seaworthy_base::finding::{
    FileCoverage, FilePurpose, FileSetInfo, Finding, Report, ResolvedLocation, RuleInfo,
};
use seaworthy_base::span::{Location, SourceId};
use seaworthy_base::value::Date;
use seaworthy_engine::{Engine, Rule};
use seaworthy_helm::HelmVersion;
use seaworthy_model::{Cluster, ObjectSet};
use seaworthy_project::render::{RenderCache, Rendering};
use seaworthy_project::source::{Discovery, Project, SourceKind};
use seaworthy_yaml::Syntax;

use crate::config::{Baseline, DeclaredCluster, Policy};
use crate::explain;
use comparison::BaseResult;
use file_policy::VariantEngine;
use file_set::{FileSet, GroupedBy};
use history::History;
use kinds::DefinitionScan;
use load::parse;
use object_index::ObjectIndex;
use purpose::Purposes;
use rendered::RenderedProject;
use report_builder::ReportBuilder;

pub use cache::ResultCache;
pub use environments::UnlistedValues;
pub use example::run_example;
pub use file_policy::RuleVariant;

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
    makes_diffs: bool,
    shows_more: bool,
    history: History,
    past_secrets: Option<mask::Secrets>,
    base: Option<BaseResult>,
    baseline: Option<&'r Baseline>,
    are_paths_typed: bool,
    charts_in: Option<PathBuf>,
    exploring: branches::Exploring,
    helm_version: HelmVersion,
    values: &'r [(PathBuf, String)],
    cache: Option<&'r RenderCache>,
    results: Option<&'r ResultCache>,
}

/// One text of a set.
#[derive(Debug)]
pub struct Input {
    /// As in [`seaworthy_base::finding::ResolvedLocation::path`].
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

/// The project, ready to be checked.
struct Loaded<'p> {
    discovery: &'p Discovery,
    rendered: RenderedProject<'p>,
    purposes: Purposes<'p>,
    scan: DefinitionScan,
}

/// The result of checking one set.
#[derive(Clone, Debug, Default)]
struct SetResult {
    findings: Vec<Finding>,

    existing: ObjectIndex,

    entries: Vec<FileCoverage>,
    secrets: mask::Secrets,
    line_hashes: BTreeMap<Arc<str>, BTreeMap<u32, String>>,
    /// The selectors that suppressed a finding.
    used: Vec<directives::Used>,
    together: Option<FileSetInfo>,
    charts: Vec<seaworthy_base::finding::ChartCoverage>,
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
            makes_diffs: false,
            shows_more: true,
            history: History::None,
            past_secrets: None,
            base: None,
            baseline: None,
            are_paths_typed: false,
            charts_in: None,
            exploring: branches::Exploring::default(),
            helm_version: HelmVersion::default(),
            values: &[],
            cache: None,
            results: None,
        }
    }

    /// Adds the clusters that the configuration declares.
    #[must_use]
    pub fn with_clusters(mut self, clusters: &'r [DeclaredCluster]) -> Self {
        self.clusters = clusters;
        self
    }

    /// Adds the rules that have other parameters for some files or objects.
    #[must_use]
    pub fn with_variants(mut self, variants: &'r [RuleVariant]) -> Self {
        self.variants = variants.iter().map(VariantEngine::new).collect();
        self
    }

    /// Whether the user can see findings that are hidden or have the severity `info`. If not, their costly fixes are left out.
    #[must_use]
    pub fn showing_more(mut self, shows_more: bool) -> Self {
        self.shows_more = shows_more;
        self
    }

    /// Fills in [`Report::line_hashes`] and [`RuleInfo::docs`]. Only SARIF needs them, and they take time.
    #[must_use]
    pub fn hashing_lines(mut self, hashes_lines: bool) -> Self {
        self.hashes_lines = hashes_lines;
        self
    }

    /// Gives each of [`Report::changes`] its diff. Only some formats show them, and they take time.
    #[must_use]
    pub fn making_diffs(mut self, makes_diffs: bool) -> Self {
        self.makes_diffs = makes_diffs;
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

    /// Says whether the branches of charts are explored.
    #[must_use]
    pub fn exploring_charts(mut self, is_enabled: bool) -> Self {
        self.exploring.is_enabled = is_enabled;
        self
    }

    /// Names the files that an editor has not saved yet. Their charts are not explored.
    #[must_use]
    pub fn with_unsaved(mut self, files: Vec<PathBuf>) -> Self {
        self.exploring.unsaved = files;
        self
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
    pub fn with_result_cache(mut self, results: &'r ResultCache) -> Self {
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

    /// Returns an empty report.
    #[must_use]
    pub fn empty_report(&self) -> Report {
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
        let mut rendered = RenderedProject::from_texts(self, &project, &inputs);
        let purposes = Purposes::new(self, &mut rendered);
        let sources = (0..inputs.len() as u32).map(SourceId).collect();
        let mut file_set = FileSet::new(GroupedBy::Stream, "", sources, self.default_cluster(""));
        file_set.parts = rendered.parts().cloned().collect();
        rendered.complete(
            &file_set.sources,
            &file_set.parts,
            &|path, text| purposes.file_purpose(path, text),
            &mut inputs,
        );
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
