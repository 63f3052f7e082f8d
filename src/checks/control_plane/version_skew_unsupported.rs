//! Nodes that are too far from their control plane.

use std::borrow::Cow;

use rustc_hash::FxHashMap;

use super::versions::{Part, Wanted, of_groups, wanted};
use crate::rule::SetContext;
use crate::span::SourceId;

/// How many minor versions a kubelet may be older: three since Kubernetes 1.28 (KEP-3935), two before.
fn most_behind(control_plane: u16) -> u16 {
    if control_plane >= 28 { 3 } else { 2 }
}

pub(crate) fn check(context: &SetContext) {
    let all = wanted(context);
    let mut planes = FxHashMap::default();
    for plane in all.iter().filter(|one| one.part == Part::ControlPlane) {
        planes.entry(whose(plane)).or_insert(plane);
    }
    for nodes in all.iter().filter(|one| one.part == Part::Nodes) {
        let plane = planes.get(&whose(nodes));
        if let Some(plane) = plane {
            judge(context, plane, nodes);
        }
    }
    for (plane, nodes) in of_groups(context) {
        judge(context, &plane, &nodes);
    }
}

/// What the control plane and its nodes have in common: the name of their cluster, or the configuration of one machine.
fn whose<'t>(one: &Wanted<'t>) -> (Option<Cow<'t, str>>, Option<SourceId>) {
    let source = one.spot.source;
    (one.cluster.clone(), one.cluster.is_none().then_some(source))
}

fn judge<'t>(context: &SetContext<'_, 't>, plane: &Wanted<'t>, nodes: &Wanted<'t>) {
    let (own, main) = (nodes.version, plane.version);
    let (case, message) = if own > main {
        (
            "newer",
            format!(
                "nodes of Kubernetes {own} are newer than their control plane, which is {main}"
            ),
        )
    } else if main.minor - own.minor > most_behind(main.minor) {
        (
            "older",
            format!(
                "nodes of Kubernetes {own} are {} versions older than their control plane, which is {main}",
                main.minor - own.minor
            ),
        )
    } else {
        return;
    };
    context
        .report(nodes.spot, message)
        .case(case)
        .label(plane.spot, "the control plane");
}
