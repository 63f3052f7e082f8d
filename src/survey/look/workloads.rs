//! Finds workloads and exposed services.

use std::collections::BTreeMap;

use super::Notes;
use crate::manifest::{WorkloadRole, chart_of};
use crate::rule::Anchor;
use crate::survey::area::Question;
use crate::survey::set_survey::SourceLine;

pub(super) fn look(notes: &mut Notes<'_, '_, '_>) {
    let mut kinds: BTreeMap<String, Vec<SourceLine>> = BTreeMap::new();
    for workload in notes.set.workloads() {
        let name = notes.graph.name_of(workload.index).node;
        let spot = notes.spot(workload.index, Anchor::Value(name));
        let kind = workload.object.kind.to_string();
        kinds.entry(kind).or_default().push(spot);
    }
    for (kind, spots) in kinds {
        notes.add_at(Question::Running, format!("{kind}s"), spots);
    }
    releases(notes);
    notes.add_players(Question::Database, &[WorkloadRole::Database]);
    hostnames(notes);
}

/// Records chart releases, which run something even if they are not rendered.
fn releases(notes: &mut Notes<'_, '_, '_>) {
    let mut spots = Vec::new();
    for (index, object) in notes.set.objects.iter().enumerate() {
        if let Some(chart) = chart_of(object) {
            spots.push(notes.spot(index, Anchor::Value(chart)));
        }
    }
    if !spots.is_empty() {
        notes.add_at(Question::Running, "Helm releases", spots);
    }
}

fn hostnames(notes: &mut Notes<'_, '_, '_>) {
    for (index, object) in notes.set.objects.iter().enumerate() {
        if !object.is("", "Service") {
            continue;
        }
        for (route, _) in notes.graph.routes_to(index) {
            for host in &route.hosts {
                let text = format!("`{}`", host.name);
                notes.add(Question::Hostname, text, host.end.object, host.end.node);
            }
        }
    }
}
