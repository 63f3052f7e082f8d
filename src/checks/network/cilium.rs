//! Cilium's own policies: which pods they select, and in which directions they hold.
//!
//! <https://docs.cilium.io/en/stable/security/policy/intro/>

use super::policy::MOST_COMPARED;
use crate::manifest::graph::Graph;
use crate::manifest::{Object, Selector, Workload};
use crate::yaml::Node;

/// The API group of Cilium.
pub(super) const GROUP: &str = "cilium.io";

/// The kind of its policies that stand in no namespace.
pub(super) const CLUSTERWIDE: &str = "CiliumClusterwideNetworkPolicy";

/// The specs of Cilium's policies that select the pods of a workload, or may.
pub(super) fn choosing<'s, 't>(
    graph: Graph<'s, 't>,
    namespace: Option<&'s str>,
    workload: Workload<'s, 't>,
) -> impl Iterator<Item = Node<'t>> {
    let of_namespace = graph.of_kind((GROUP, "CiliumNetworkPolicy"), namespace);
    let of_cluster = graph.of_kind((GROUP, CLUSTERWIDE), None);
    let policies = of_namespace.chain(of_cluster).take(MOST_COMPARED);
    let specs = policies.flat_map(|(_, object)| specs(object));
    specs.filter(move |spec| chooses(*spec, workload))
}

/// Whether a policy may close all pods of a namespace, and not only those with some label of their own.
pub(super) fn may_hold_everywhere(policy: &Object<'_>) -> bool {
    let closes = |spec: &Node<'_>| ["ingress", "egress"].iter().any(|way| holds(*spec, way));
    specs(policy).filter(closes).any(|spec| {
        let selector = spec.get("endpointSelector");
        let selector = selector.map(|selector| Selector::new(Some(selector)));
        selector.is_some_and(|selector| {
            selector.is_none_or(|selector| selector.keys().all(is_given_by_cilium))
        })
    })
}

fn specs<'t>(policy: &Object<'t>) -> impl Iterator<Item = Node<'t>> + use<'t> {
    let more = policy.root.items_at("specs");
    policy.root.get("spec").into_iter().chain(more)
}

/// Whether a spec closes `ingress` or `egress`: it has rules of that way, be they none, and is not told to leave the rest open.
pub(super) fn holds(spec: Node<'_>, way: &str) -> bool {
    let denies = spec.get("enableDefaultDeny").and_then(|ways| ways.get(way));
    denies.and_then(Node::as_bool) != Some(false)
        && (spec.get(way).is_some() || spec.get(&format!("{way}Deny")).is_some())
}

fn chooses(spec: Node<'_>, workload: Workload<'_, '_>) -> bool {
    let Some(selector) = spec.get("endpointSelector") else {
        return false;
    };
    let Some(selector) = Selector::new(Some(selector)) else {
        return true;
    };
    if selector.keys().any(is_given_by_cilium) {
        return true;
    }
    let labels = workload
        .pod
        .metadata
        .and_then(|metadata| metadata.get("labels"));
    selector.matches(|key| labels?.get(bare(key)).map(Node::text))
}

/// Whether Cilium gives the label, such as the namespace's: it is not the pod's.
fn is_given_by_cilium(key: &str) -> bool {
    bare(key).contains("io.kubernetes.") || key.contains("reserved")
}

/// A label's key without the word for where it comes from.
fn bare(key: &str) -> &str {
    ["k8s:", "any:"]
        .iter()
        .find_map(|source| key.strip_prefix(source))
        .unwrap_or(key)
}
