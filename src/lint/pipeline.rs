//! The steps from the discovered files to a report: render, group, check, locate, decide.

use std::mem;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::AtomicUsize;

use rayon::prelude::*;
use seaworthy_base::files::ProjectFiles;
use seaworthy_base::finding::Report;
use seaworthy_base::span::SourceId;
use seaworthy_model::ObjectSet;
use seaworthy_project::source::{Discovery, GitSnapshot, Project, resolved};

use super::charts::ChartConstraints;
use super::comparison::BaseResult;
use super::file_set::FileSet;
use super::history::History;
use super::kinds::{self, DefinitionScan};
use super::load::{parse, read};
use super::purpose::Purposes;
use super::rendered::{KnownFile, RenderedProject};
use super::report_builder::ReportBuilder;
use super::requested::RequestedPaths;
use super::{Linter, Loaded, Observer, PlaceOf, SetResult, coverage, set, visibility};

/// How many sets are checked before their results are merged. Until then, the results take twice the memory.
const BATCH_SIZE: usize = 256;

impl Linter<'_> {
    /// Checks the project, and returns the findings for the requested files. `progress` is called from any thread with the number
    /// of sources that were just finished.
    #[must_use]
    pub fn lint(&self, discovery: &Discovery, progress: &(dyn Fn(usize) + Sync)) -> Report {
        self.observe(discovery, progress, &|_, _, _| ()).0
    }

    /// As [`Self::lint`], and also returns what `observer` returns for each requested set, in the order of the sets.
    pub fn observe<T: Send>(
        &self,
        discovery: &Discovery,
        progress: &(dyn Fn(usize) + Sync),
        observer: &Observer<'_, T>,
    ) -> (Report, Vec<T>) {
        let project = self.load(discovery);
        let sets = FileSet::all(self, discovery, &project.rendered);
        let requested = RequestedPaths::of(discovery, &project.rendered);
        let (located, seen) = self.check(&project, &sets, &requested, progress, observer);
        let (mut report, objects) = located.merge(self);
        requested.select(&mut report, &sets);
        let existing = self
            .base
            .as_ref()
            .map(|base| base.compare(self, &mut report, &project.rendered, &objects));
        visibility::decide(self, &mut report, existing.unwrap_or_default());
        super::rewrites::withhold(self, &project.rendered, &mut report.findings);
        report.likely_template = project
            .purposes
            .likely_template(&report.findings, &discovery.charts);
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
        let project = self.load(past);
        self.exploring.skip_unchanged(&project.rendered, today);
        let sets = FileSet::all(self, past, &project.rendered);
        let requested = RequestedPaths::of(past, &project.rendered);
        let (located, _) = self.check(&project, &sets, &requested, &|_| (), &|_, _, _| ());
        let secrets = located.secrets.only_values();
        let base = BaseResult::new(name, snapshot, &project, today, located.merge(self));
        (self.base, self.past_secrets) = (Some(base), Some(secrets));
        self.history.start_comparing(&|path| {
            let bytes = today
                .read(&today.path_of(&resolved(Path::new(path)))?)
                .ok()?;
            Some(String::from_utf8_lossy(&bytes).into_owned())
        });
    }

    /// Renders the project, and finds the purposes of its files and its CRDs.
    pub(super) fn load<'p>(&'p self, discovery: &'p Discovery) -> Loaded<'p> {
        let (mut rendered, scans) = self.render(discovery);
        let purposes = Purposes::new(self, &mut rendered);
        let scan = DefinitionScan::of(scans, &rendered, &purposes, self.results);
        Loaded {
            discovery,
            rendered,
            purposes,
            scan,
        }
    }

    /// Reads the files for the first time, and renders what they deploy.
    pub(super) fn render<'d>(
        &self,
        discovery: &'d Discovery,
    ) -> (RenderedProject<'d>, Vec<kinds::FileScan>) {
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
        let rendered = RenderedProject::new(self, &discovery.project, &discovery.charts, files);
        (rendered, readings)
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
        let charts = ChartConstraints::of(project.discovery, self.charts_in.as_deref());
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
                    (&project.rendered, &project.purposes),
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
        results.add_branches(self.lint_branches(project, &needed, requested, &charts));
        results.add_included(self.lint_included(project));
        results.add(coverage::unread_coverage(self, project.discovery));
        results.add(SetResult {
            entries: self.values_gaps(project),
            ..SetResult::default()
        });
        (results, seen)
    }
}
