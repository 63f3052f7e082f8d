//! Misspelled well-known node labels.

use seaworthy_base::value::near;
use seaworthy_engine::{Anchor, WorkloadContext};
use seaworthy_yaml::Node;

/// The labels that Kubernetes and its cloud providers give to nodes.
const KNOWN: &[&str] = &[
    "beta.kubernetes.io/arch",
    "beta.kubernetes.io/instance-type",
    "beta.kubernetes.io/os",
    "failure-domain.beta.kubernetes.io/region",
    "failure-domain.beta.kubernetes.io/zone",
    "kubernetes.io/arch",
    "kubernetes.io/hostname",
    "kubernetes.io/os",
    "kubernetes.io/role",
    "node-role.kubernetes.io/control-plane",
    "node-role.kubernetes.io/master",
    "node.kubernetes.io/exclude-from-external-load-balancers",
    "node.kubernetes.io/instance-type",
    "node.kubernetes.io/windows-build",
    "topology.kubernetes.io/region",
    "topology.kubernetes.io/zone",
];

/// Labels that are often written with the wrong prefix.
const PLACES: &[&str] = &[
    "kubernetes.io/arch",
    "kubernetes.io/hostname",
    "kubernetes.io/os",
    "node.kubernetes.io/instance-type",
    "topology.kubernetes.io/region",
    "topology.kubernetes.io/zone",
];

pub(crate) fn check(context: &WorkloadContext) {
    for (mark, key) in keys(context.node) {
        if let Some(near) = closest_known(&key) {
            let message = format!("{} uses the unknown node label `{key}`", context.object);
            context
                .report(mark, message)
                .help(format!("did you mean `{near}`?"));
        }
    }
}

/// Every node label that the pod names.
fn keys(pod: Node<'_>) -> Vec<(Anchor<'static, '_>, String)> {
    let mut keys = Vec::new();
    for entry in pod.entries_at("nodeSelector") {
        let key = entry.key_text().unwrap_or_default().into_owned();
        keys.push((Anchor::Key(entry), key));
    }
    let spread = list(pod.get("topologySpreadConstraints"));
    let spread = spread.filter_map(|constraint| constraint.get("topologyKey"));
    let affinity = pod.get("affinity");
    let of_nodes = affinity.and_then(|affinity| affinity.get("nodeAffinity"));
    let of_pods = ["podAffinity", "podAntiAffinity"]
        .into_iter()
        .filter_map(|kind| affinity?.get(kind));
    let values = spread
        .chain(of_nodes.into_iter().flat_map(node_keys))
        .chain(of_pods.flat_map(topology_keys));
    keys.extend(values.map(|node| (Anchor::Value(node), node.text().into_owned())));
    keys
}

fn list(node: Option<Node<'_>>) -> impl Iterator<Item = Node<'_>> {
    node.into_iter().flat_map(Node::items)
}

/// The keys of a node affinity.
fn node_keys(affinity: Node<'_>) -> Vec<Node<'_>> {
    let required = affinity.at("/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms");
    let preferred = list(affinity.get("preferredDuringSchedulingIgnoredDuringExecution"));
    let terms = list(required).chain(preferred.filter_map(|term| term.get("preference")));
    terms
        .flat_map(|term| list(term.get("matchExpressions")))
        .filter_map(|expression| expression.get("key"))
        .collect()
}

/// The topology keys of an affinity, or anti-affinity, to pods.
fn topology_keys(affinity: Node<'_>) -> Vec<Node<'_>> {
    let required = list(affinity.get("requiredDuringSchedulingIgnoredDuringExecution"));
    let preferred = list(affinity.get("preferredDuringSchedulingIgnoredDuringExecution"));
    let terms = required.chain(preferred.filter_map(|term| term.get("podAffinityTerm")));
    terms.filter_map(|term| term.get("topologyKey")).collect()
}

fn closest_known(key: &str) -> Option<&'static str> {
    if !key.contains('/') || KNOWN.contains(&key) || is_role(key) {
        return None;
    }
    misplaced(key).or_else(|| near::within(key, KNOWN.iter().copied(), 2))
}

/// Returns the correct label for a key with the wrong prefix.
fn misplaced(key: &str) -> Option<&'static str> {
    let (prefix, name) = key.split_once('/')?;
    let mut known = KNOWN.iter().filter_map(|label| label.split_once('/'));
    known.find(|(other, _)| *other == prefix)?;
    let is_meant = |label: &&str| label.split_once('/').is_some_and(|(_, it)| it == name);
    PLACES.iter().copied().find(is_meant)
}

/// Node role names are arbitrary.
fn is_role(key: &str) -> bool {
    key.starts_with("node-role.kubernetes.io/")
}
