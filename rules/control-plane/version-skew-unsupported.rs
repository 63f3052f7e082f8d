//! Node versions outside the supported skew.

use std::borrow::Cow;

use rustc_hash::FxHashMap;
use seaworthy_base::span::SourceId;
use seaworthy_engine::SetContext;

use super::versions::{ConfiguredVersion, VersionedPart, configured_versions, group_versions};

/// Returns how many minor versions a kubelet can lag: three since Kubernetes 1.28 (KEP-3935), two before.
fn max_skew(control_plane: u16) -> u16 {
    if control_plane >= 28 { 3 } else { 2 }
}

pub(crate) fn check(context: &SetContext) {
    let all = configured_versions(context);
    let mut planes = FxHashMap::default();
    for plane in all
        .iter()
        .filter(|one| one.part == VersionedPart::ControlPlane)
    {
        planes.entry(cluster_key(plane)).or_insert(plane);
    }
    for nodes in all.iter().filter(|one| one.part == VersionedPart::Nodes) {
        if let Some(plane) = planes.get(&cluster_key(nodes)) {
            evaluate(context, plane, nodes);
        }
    }
    for (plane, nodes) in group_versions(context) {
        evaluate(context, &plane, &nodes);
    }
}

/// Returns the key that links nodes to their control plane: the cluster name or the machine's configuration.
fn cluster_key<'t>(one: &ConfiguredVersion<'t>) -> (Option<Cow<'t, str>>, Option<SourceId>) {
    let source = one.spot.source;
    (one.cluster.clone(), one.cluster.is_none().then_some(source))
}

fn evaluate(context: &SetContext, plane: &ConfiguredVersion, nodes: &ConfiguredVersion) {
    let (own, main) = (nodes.version, plane.version);
    let (case, message) = if own > main {
        (
            "newer",
            format!("node version `{own}` is newer than control plane version `{main}`"),
        )
    } else if main.minor - own.minor > max_skew(main.minor) {
        (
            "older",
            format!(
                "node version `{own}` is {} minor versions behind control plane version `{main}`",
                main.minor - own.minor
            ),
        )
    } else {
        return;
    };
    context
        .report(nodes.spot, message)
        .case(case)
        .label(plane.spot, "control plane version");
}
