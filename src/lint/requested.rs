//! Selects the findings for the paths on the command line. The paths never change a finding.

use std::sync::atomic::{AtomicBool, Ordering};

use rustc_hash::FxHashSet;
use seaworthy_base::finding::{Finding, Report};
use seaworthy_base::span::SourceId;
use seaworthy_project::source::Discovery;

use super::SetResult;
use super::file_set::FileSet;
use super::rendered::RenderedProject;

/// The files that the user wants findings for.
pub(super) struct RequestedPaths<'d> {
    discovery: &'d Discovery,
    rendered: &'d RenderedProject<'d>,
    /// `None` if all files are requested.
    paths: Option<FxHashSet<&'d str>>,
    /// Which sources the progress bar has counted.
    counted: Vec<AtomicBool>,
}

impl<'d> RequestedPaths<'d> {
    pub(super) fn of(discovery: &'d Discovery, rendered: &'d RenderedProject<'d>) -> Self {
        let sources = discovery.sources.iter();
        let requested = sources.clone().filter(|source| source.is_requested);
        let is_all = discovery.project.is_requested("")
            && sources.clone().all(|source| source.is_requested)
            || discovery.project.is_empty();
        Self {
            discovery,
            rendered,
            paths: (!is_all).then(|| requested.map(|source| &*source.path).collect()),
            counted: sources.map(|_| AtomicBool::new(false)).collect(),
        }
    }

    /// Whether a set can have findings that the user wants.
    pub(super) fn includes(&self, set: &FileSet) -> bool {
        set.sources
            .iter()
            .any(|&id| self.discovery[id].is_requested)
            || set.parts.iter().any(|part| part.is_requested)
            || !self.rendered.requested_files(&set.parts).is_empty()
    }

    /// Splits the sets into those that must be checked and the others.
    ///
    /// A finding in a file depends on every set that uses the file: its message names the overlays that have it.
    pub(super) fn partition<'s>(
        &self,
        sets: &'s [FileSet],
        needs_all: bool,
    ) -> (Vec<&'s FileSet>, Vec<&'s FileSet>) {
        if needs_all || self.paths.is_none() {
            return (sets.iter().collect(), Vec::new());
        }
        let requested = sets.iter().filter(|set| self.includes(set));
        let files: FxHashSet<_> = requested.flat_map(|set| self.files_of(set)).collect();
        sets.iter().partition(|set| {
            self.includes(set) || self.files_of(set).any(|file| files.contains(file))
        })
    }

    /// Drops the findings that [`Self::mark`] has not marked, and the changes of other sets.
    pub(super) fn select(&self, report: &mut Report, sets: &[FileSet]) {
        report.findings.retain(|finding| finding.facts.is_requested);
        if let Some(changes) = report.changes.as_mut().filter(|_| self.paths.is_some()) {
            let (requested, others): (Vec<_>, Vec<_>) =
                sets.iter().partition(|set| self.includes(set));
            let mut others: FxHashSet<_> = others.iter().map(|set| &set.name).collect();
            for set in requested {
                others.remove(&set.name);
            }
            changes.sets.retain(|name, _| !others.contains(name));
            changes.withheld.retain(|name, _| !others.contains(name));
        }
    }

    /// The paths in the project of the files that a set uses.
    fn files_of<'s>(&'s self, set: &'s FileSet) -> impl Iterator<Item = &'s str> {
        let own = set
            .sources
            .iter()
            .filter_map(|&id| self.discovery[id].project_path.as_ref());
        own.chain(
            set.parts
                .iter()
                .flat_map(|part| &part.unit.rendering.output.files),
        )
        .map(|path| &**path)
    }

    /// Counts the requested sources of a set that no earlier call has counted.
    pub(super) fn count_new(&self, set: &FileSet) -> usize {
        let requested = set
            .sources
            .iter()
            .filter(|&&id| self.discovery[id].is_requested);
        let is_new = |id: &&SourceId| !self.counted[id.0 as usize].swap(true, Ordering::Relaxed);
        requested.filter(is_new).count()
    }

    /// Marks the findings that point at a requested file, and those of requested renderings. Drops the coverage of other files.
    pub(super) fn mark(&self, set: &FileSet, mut result: SetResult) -> SetResult {
        let Some(paths) = &self.paths else {
            return result;
        };
        let mut files = self.rendered.requested_files(&set.parts);
        let parts = set.parts.iter().filter(|part| part.is_requested);
        let names: FxHashSet<_> = parts.clone().map(|part| &part.name).collect();
        let is_wanted = |finding: &Finding| {
            let mut places = finding
                .related
                .iter()
                .map(|related| &related.place)
                .chain([&finding.place]);
            places.any(|place| paths.contains(&*place.path) || files.contains(&place.path))
                || finding.only_in.iter().any(|name| names.contains(name))
        };
        for finding in &mut result.findings {
            finding.facts.is_requested = is_wanted(finding);
        }
        result.together = result.together.filter(|_| self.includes(set));
        files.extend(
            parts
                .flat_map(|part| &part.unit.rendering.output.files)
                .map(|path| self.rendered.shown(path)),
        );
        result
            .entries
            .retain(|entry| paths.contains(&*entry.path) || files.contains(&entry.path));
        result
    }
}
