//! Whether pods are replaced when their configuration changes.

use std::borrow::Cow;

use crate::manifest::graph::Wanted;
use crate::manifest::{ObjectSet, Workload};
use crate::yaml::Node;

/// Whether a configuration change updates the pod template or triggers a reloader.
pub(super) fn is_rolled_out(workload: Workload<'_, '_>) -> bool {
    let of_object = workload.object.root.at("/metadata/annotations");
    let of_pod = workload.pod.metadata.and_then(|it| it.get("annotations"));
    let keys = |annotations: Option<Node<'_>>| -> Vec<String> {
        let entries = annotations.into_iter().flat_map(Node::entries);
        entries
            .filter_map(|value| value.key_text().map(Cow::into_owned))
            .collect()
    };
    let is_watched = |key: &String| {
        // <https://github.com/stakater/Reloader>, <https://github.com/wave-k8s/wave>
        key.contains("reloader") || key.starts_with("wave.pusher.com/")
    };
    let is_digest = |key: &String| {
        let key = key.to_ascii_lowercase();
        [
            "checksum",
            "hash",
            "sha",
            "digest",
            "revision",
            "timestamp",
            "rollme",
        ]
        .iter()
        .any(|word| key.contains(word))
    };
    let of_pod = keys(of_pod);
    keys(of_object).iter().any(is_watched)
        || of_pod.iter().any(|key| is_watched(key) || is_digest(key))
}

/// Whether the named object is immutable or has a content hash in its name.
pub(super) fn is_fixed(
    set: &ObjectSet<'_>,
    kind: &str,
    namespace: Option<&str>,
    name: &str,
) -> bool {
    let wanted = Wanted {
        group: "",
        kind,
        namespace,
        name,
    };
    let graph = set.graph();
    let mut named = graph.named(("", kind), namespace, name);
    let is_immutable = named.any(|(_, object)| object.root.is_true("immutable"));
    is_immutable || has_hash(name) || graph.is_made(wanted) || graph.is_patched()
}

/// Whether the name has a kustomize hash suffix: ten letters and digits without vowels
/// (`sigs.k8s.io/kustomize/api/hasher`).
fn has_hash(name: &str) -> bool {
    let letters = "bcdfghkmt2456789";
    let hash = name.rsplit_once('-').map(|(_, hash)| hash);
    hash.is_some_and(|hash| hash.len() == 10 && hash.chars().all(|c| letters.contains(c)))
}
