//! Limits the report to the paths on the command line. Rules still see all files of a set.

use std::sync::atomic::{AtomicBool, Ordering};

use rustc_hash::FxHashSet;

use super::SetResult;
use super::file_set::FileSet;
use super::rendered::Rendered;
use crate::finding::Finding;
use crate::source::Discovery;
use crate::span::SourceId;

/// The files that the user wants findings for.
pub(super) struct RequestedPaths<'d> {
    discovery: &'d Discovery,
    rendered: &'d Rendered<'d>,
    /// `None` if all files are requested.
    paths: Option<FxHashSet<&'d str>>,
    /// Which sources the progress bar has counted.
    counted: Vec<AtomicBool>,
}

impl<'d> RequestedPaths<'d> {
    pub(super) fn of(discovery: &'d Discovery, rendered: &'d Rendered<'d>) -> Self {
        let sources = discovery.sources.iter();
        let requested = sources.clone().filter(|source| source.is_requested);
        let is_all = sources.clone().all(|source| source.is_requested);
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

    /// Counts the requested sources of a set that no earlier call has counted.
    pub(super) fn count_new(&self, set: &FileSet) -> usize {
        let requested = set
            .sources
            .iter()
            .filter(|&&id| self.discovery[id].is_requested);
        let is_new = |id: &&SourceId| !self.counted[id.0 as usize].swap(true, Ordering::Relaxed);
        requested.filter(is_new).count()
    }

    /// Keeps the findings that point at a requested file, and those of requested renderings.
    pub(super) fn filter(&self, set: &FileSet, mut result: SetResult) -> SetResult {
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
        result.findings.retain(is_wanted);
        result.missing.retain(|(finding, _)| is_wanted(finding));
        result
            .users
            .retain(|(path, name)| files.contains(path) || names.contains(name));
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
