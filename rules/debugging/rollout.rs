//! Whether pods are replaced when their configuration changes.

use std::borrow::Cow;

use seaworthy_model::graph::ObjectRef;
use seaworthy_model::{ObjectSet, Workload};
use seaworthy_yaml::Node;

/// Whether a configuration change updates the pod template or triggers a reloader.
pub(super) fn is_rolled_out(workload: Workload<'_, '_>) -> bool {
    let words = [
        "checksum",
        "hash",
        "sha",
        "digest",
        "revision",
        "timestamp",
        "rollme",
    ];
    let is_digest = |key: Cow<'_, str>| {
        words
            .iter()
            .any(|word| key.to_ascii_lowercase().contains(word))
    };
    has_reloader(workload) || annotation_keys(workload.pod.metadata).any(is_digest)
}

/// Whether a controller restarts the pods: <https://github.com/stakater/Reloader>, <https://github.com/wave-k8s/wave>.
pub(crate) fn has_reloader(workload: Workload<'_, '_>) -> bool {
    let mut keys = annotation_keys(workload.object.root.get("metadata"))
        .chain(annotation_keys(workload.pod.metadata));
    keys.any(|key| key.contains("reloader") || key.starts_with("wave.pusher.com/"))
}

fn annotation_keys(metadata: Option<Node<'_>>) -> impl Iterator<Item = Cow<'_, str>> {
    metadata
        .into_iter()
        .flat_map(|metadata| metadata.entries_at("annotations"))
        .filter_map(Node::key_text)
}

/// Whether the named object is immutable or has a content hash in its name.
pub(super) fn is_fixed(
    set: &ObjectSet<'_>,
    kind: &str,
    namespace: Option<&str>,
    name: &str,
) -> bool {
    let wanted = ObjectRef {
        group: "",
        kind,
        namespace,
        name,
    };
    let graph = set.graph();
    let mut named = graph.named(("", kind), namespace, name);
    let is_immutable = named.any(|(_, object)| object.root.is_true("immutable"));
    is_immutable
        || seaworthy_model::without_hash(name).is_some()
        || graph.is_made(wanted)
        || graph.is_patched()
}
