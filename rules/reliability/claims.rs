//! Recognizes workloads with a single-node volume.

use seaworthy_model::{ObjectSet, Workload};
use seaworthy_yaml::Node;

/// Whether all pods share a single-node claim, which rules out replicas and rolling updates. StatefulSet claim
/// templates are not shared.
pub(super) fn has_single_node_claim<'s, 't>(
    set: &'s ObjectSet<'t>,
    workload: Workload<'s, 't>,
) -> bool {
    workload.pod.volumes().any(|volume| {
        if volume.get("persistentVolumeClaim").is_none() {
            return false;
        }
        let claim = set.graph().claim(workload, &volume.text_or_empty("name"));
        let modes = claim.and_then(|claim| claim.spec.get("accessModes"));
        let mut modes = modes.into_iter().flat_map(Node::items);
        let is_shared = |mode: Node| matches!(&*mode.text(), "ReadWriteMany" | "ReadOnlyMany");
        !modes.any(is_shared)
    })
}
