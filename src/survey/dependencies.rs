//! Merges the dependency graphs of all sets.

use std::collections::BTreeMap;

use super::set_survey::{PartDependency, PlatformPart, SetSurvey};

/// Workloads and their dependencies.
#[derive(Debug, Default)]
pub struct DependencyGraph {
    /// The nodes, each once.
    pub parts: Vec<PlatformPart>,
    /// The unique edges, sorted by their start. They hold indexes into `parts`.
    pub needs: Vec<PartDependency>,
}

impl DependencyGraph {
    /// Merges the graphs of sets. Parts with the same name become one.
    pub(super) fn of(set_surveys: Vec<SetSurvey>) -> Self {
        let mut dependencies = Self::default();
        let mut known: BTreeMap<(String, String), usize> = BTreeMap::new();
        for set_survey in set_surveys {
            let mut places = Vec::with_capacity(set_survey.parts.len());
            for part in set_survey.parts {
                let key = (part.kind.clone(), part.name.clone());
                let parts = &mut dependencies.parts;
                places.push(*known.entry(key).or_insert_with(|| {
                    parts.push(part);
                    parts.len() - 1
                }));
            }
            let place = |index: usize| places.get(index).copied();
            dependencies
                .needs
                .extend(set_survey.needs.into_iter().filter_map(|need| {
                    let (from, to) = (place(need.from)?, place(need.to)?);
                    Some(PartDependency { from, to, ..need })
                }));
        }
        let order = |need: &PartDependency| (need.from, need.to, need.reason, need.spot.clone());
        dependencies.needs.sort_by_cached_key(order);
        dependencies
            .needs
            .dedup_by_key(|need| (need.from, need.to, need.reason));
        dependencies
    }

    /// Returns the dependencies of a part.
    pub fn needs_of(&self, part: usize) -> impl Iterator<Item = &PartDependency> {
        let first = self.needs.partition_point(|need| need.from < part);
        self.needs[first..]
            .iter()
            .take_while(move |need| need.from == part)
    }
}
