//! Dependencies of custom resources on their operators.

use rustc_hash::FxHashMap;

use super::{Bootstrap, Need};
use crate::roles::operated_groups;

/// Upper limit for operators per API group.
const MAX_COUNT: usize = 4;

pub(super) fn find(bootstrap: &mut Bootstrap<'_, '_>) {
    let graph = bootstrap.graph;
    let mut operators: FxHashMap<&str, Vec<usize>> = FxHashMap::default();
    for workload in graph.set.workloads() {
        if !workload.is_long_running() {
            continue;
        }
        for image in workload.pod.images() {
            for group in operated_groups(&image.text()) {
                let known = operators.entry(group).or_default();
                if known.len() < MAX_COUNT && known.last() != Some(&workload.index) {
                    known.push(workload.index);
                }
            }
        }
    }
    if operators.is_empty() {
        return;
    }
    for (index, object) in graph.set.indexed() {
        let Some(operators) = operators.get(object.group()) else {
            continue;
        };
        for &operator in operators {
            bootstrap.needs(Need::Operator, graph.name_of(index), operator);
        }
    }
}
