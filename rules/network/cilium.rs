//! Reads the selectors and directions of Cilium policies.
//!
//! <https://docs.cilium.io/en/stable/security/policy/intro/>

use seaworthy_model::graph::Graph;
use seaworthy_model::{Object, Selector, Workload};
use seaworthy_yaml::Node;

use super::policy::MAX_POLICIES;

/// The API group of Cilium.
pub(super) const GROUP: &str = "cilium.io";

/// Cilium's cluster-scoped policy kind.
pub(super) const CLUSTERWIDE: &str = "CiliumClusterwideNetworkPolicy";

/// Returns the specs of the Cilium policies that might select a workload's pods.
pub(super) fn selecting_specs<'s, 't>(
    graph: Graph<'s, 't>,
    namespace: Option<&'s str>,
    workload: Workload<'s, 't>,
) -> impl Iterator<Item = Node<'t>> {
    let of_namespace = graph.of_kind((GROUP, "CiliumNetworkPolicy"), namespace);
    let of_cluster = graph.of_kind((GROUP, CLUSTERWIDE), None);
    let policies = of_namespace.chain(of_cluster).take(MAX_POLICIES);
    let specs = policies.flat_map(|(_, object)| specs(object));
    specs.filter(move |spec| selects(*spec, workload))
}

/// Whether a policy might select all pods of a namespace.
pub(super) fn may_hold_everywhere(policy: &Object) -> bool {
    let closes = |spec: &Node| {
        ["ingress", "egress"]
            .iter()
            .any(|way| restricts(*spec, way))
    };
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

/// Whether a spec restricts `ingress` or `egress`: it has that list, even if empty, and keeps default deny.
pub(super) fn restricts(spec: Node, way: &str) -> bool {
    let denies = spec.get("enableDefaultDeny").and_then(|ways| ways.get(way));
    denies.and_then(Node::as_bool) != Some(false)
        && (spec.get(way).is_some() || spec.get(&format!("{way}Deny")).is_some())
}

fn selects(spec: Node, workload: Workload) -> bool {
    let Some(selector) = spec.get("endpointSelector") else {
        return false;
    };
    let Some(selector) = Selector::new(Some(selector)) else {
        return true;
    };
    if selector.keys().any(is_given_by_cilium) {
        return true;
    }
    let labels = workload.pod.labels();
    selector.matches(|key| labels?.get(bare(key)).map(Node::text))
}

/// Whether Cilium adds the label, as it does for the namespace.
fn is_given_by_cilium(key: &str) -> bool {
    bare(key).contains("io.kubernetes.") || key.contains("reserved")
}

/// Returns a label key without its source prefix.
fn bare(key: &str) -> &str {
    ["k8s:", "any:"]
        .iter()
        .find_map(|source| key.strip_prefix(source))
        .unwrap_or(key)
}
