//! Finds workloads and exposed services.

use std::collections::BTreeMap;

use seaworthy_engine::Anchor;
use seaworthy_model::{WorkloadRole, chart_of};

use super::SurveyBuilder;
use crate::survey::area::Question;
use crate::survey::set_survey::SourceLine;

pub(super) fn collect(notes: &mut SurveyBuilder<'_, '_, '_>) {
    let mut kinds: BTreeMap<String, Vec<SourceLine>> = BTreeMap::new();
    for workload in notes.set.workloads() {
        let name = notes.graph.name_of(workload.index).node;
        let spot = notes.source_line(workload.index, Anchor::Value(name));
        let kind = workload.object.kind.to_string();
        kinds.entry(kind).or_default().push(spot);
    }
    for (kind, locations) in kinds {
        notes.add_at(Question::Running, format!("{kind}s"), locations);
    }
    releases(notes);
    notes.add_by_role(Question::Database, &[WorkloadRole::Database]);
    hostnames(notes);
}

/// Records chart releases, which run something even if they are not rendered.
fn releases(notes: &mut SurveyBuilder<'_, '_, '_>) {
    let mut locations = Vec::new();
    for (index, object) in notes.set.indexed() {
        if let Some(chart) = chart_of(object) {
            locations.push(notes.source_line(index, Anchor::Value(chart)));
        }
    }
    if !locations.is_empty() {
        notes.add_at(Question::Running, "Helm releases", locations);
    }
}

fn hostnames(notes: &mut SurveyBuilder<'_, '_, '_>) {
    for (index, object) in notes.set.indexed() {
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
