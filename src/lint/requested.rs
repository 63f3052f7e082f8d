//! What of the project the report is about: sets are seen whole, and only what was asked for is said.

use std::sync::atomic::{AtomicBool, Ordering};

use rustc_hash::FxHashSet;

use super::SetResult;
use super::file_set::FileSet;
use crate::finding::{Finding, ObjectName};
use crate::source::Discovery;
use crate::span::SourceId;

/// The paths that were asked for.
pub(super) struct RequestedPaths<'d> {
    discovery: &'d Discovery,
    /// Nothing when it is all of them.
    paths: Option<FxHashSet<&'d str>>,
    /// Which sources have been told as linted.
    told: Vec<AtomicBool>,
}

impl<'d> RequestedPaths<'d> {
    pub(super) fn of(discovery: &'d Discovery) -> Self {
        let sources = discovery.sources.iter();
        let asked = sources.clone().filter(|source| source.is_asked);
        let is_all = sources.clone().all(|source| source.is_asked);
        Self {
            discovery,
            paths: (!is_all).then(|| asked.map(|source| &*source.path).collect()),
            told: sources.map(|_| AtomicBool::new(false)).collect(),
        }
    }

    /// How many sources of a set were asked for.
    pub(super) fn count(&self, file_set: &FileSet) -> usize {
        let asked = file_set.sources.iter();
        asked.filter(|&&id| self.discovery[id].is_asked).count()
    }

    /// How many sources of a set that was linted were asked for and stand in none that was linted before.
    pub(super) fn tell(&self, file_set: &FileSet) -> usize {
        let asked = file_set.sources.iter();
        let asked = asked.filter(|&&id| self.discovery[id].is_asked);
        let is_new = |id: &&SourceId| !self.told[id.0 as usize].swap(true, Ordering::Relaxed);
        asked.filter(is_new).count()
    }

    /// What of a set's outcome is to be said.
    pub(super) fn said(&self, mut outcome: SetResult) -> SetResult {
        if let Some(paths) = &self.paths {
            let missing = |(finding, _): &(Finding, ObjectName)| is_about(paths, finding);
            outcome.findings.retain(|finding| is_about(paths, finding));
            outcome.missing.retain(missing);
            outcome.entries.retain(|entry| paths.contains(&*entry.path));
        }
        outcome
    }
}

/// Whether a finding stands in one of the paths, or points at something there.
fn is_about(paths: &FxHashSet<&str>, finding: &Finding) -> bool {
    let related = finding.related.iter().map(|related| &related.place);
    let mut places = related.chain([&finding.place]);
    places.any(|place| paths.contains(&*place.path))
}
