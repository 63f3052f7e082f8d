//! Reads the directions, rules and selector of a NetworkPolicy.

use seaworthy_model::{Object, Selector, Workload};
use seaworthy_yaml::Node;

/// A traffic direction, relative to the selected pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Direction {
    /// To them.
    Ingress,
    /// From them.
    Egress,
}

impl Direction {
    /// Its name in `policyTypes`.
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Ingress => "Ingress",
            Self::Egress => "Egress",
        }
    }

    /// The names of its rule list and peer list.
    pub(super) fn fields(self) -> (&'static str, &'static str) {
        match self {
            Self::Ingress => ("ingress", "from"),
            Self::Egress => ("egress", "to"),
        }
    }
}

/// Whether a policy applies to the direction.
///
/// Without `policyTypes`, it applies to ingress, and also to egress if it has egress rules (`SetDefaults_NetworkPolicy`
/// in the API server).
pub(super) fn restricts(spec: Node, direction: Direction) -> bool {
    let types = spec.get("policyTypes").filter(|types| !types.is_empty());
    match types {
        Some(types) => types.items().any(|one| one.text() == direction.name()),
        None => direction == Direction::Ingress || spec.is_filled("egress"),
    }
}

/// The rules of a direction.
pub(super) fn rules<'t>(spec: Node<'t>, direction: Direction) -> impl Iterator<Item = Node<'t>> {
    let (rules, _) = direction.fields();
    spec.get(rules).into_iter().flat_map(Node::items)
}

/// Returns the peers of a rule. No peers means all peers.
pub(super) fn peers<'t>(rule: Node<'t>, direction: Direction) -> impl Iterator<Item = Node<'t>> {
    let (_, peers) = direction.fields();
    rule.get(peers).into_iter().flat_map(Node::items)
}

/// Returns the pod selector; `None` if it is invalid.
pub(super) fn selector<'t>(policy: &Object<'t>) -> Option<Selector<'t>> {
    match policy.root.at("/spec/podSelector") {
        None => Some(Selector::default()),
        node => Selector::new(node),
    }
}

/// Whether a selector matches a workload's pods.
pub(super) fn selects(selector: &Selector, workload: Workload) -> bool {
    let labels = workload.pod.labels();
    selector.matches(|key| labels?.get(key).map(Node::text))
}

/// The custom policy kinds of network plugins.
pub(super) const OTHER_POLICIES: &[(&str, &str)] = &[
    ("cilium.io", "CiliumClusterwideNetworkPolicy"),
    ("cilium.io", "CiliumNetworkPolicy"),
    ("crd.projectcalico.org", "GlobalNetworkPolicy"),
    ("crd.projectcalico.org", "NetworkPolicy"),
    ("policy.networking.k8s.io", "AdminNetworkPolicy"),
    ("policy.networking.k8s.io", "BaselineAdminNetworkPolicy"),
    ("policy.networking.k8s.io", "ClusterNetworkPolicy"),
    ("projectcalico.org", "GlobalNetworkPolicy"),
    ("projectcalico.org", "NetworkPolicy"),
];

/// Maximum number of policies to compare per namespace, to bound the work on hostile input.
pub(super) const MAX_POLICIES: usize = 128;

/// Whether a port or port range of a policy includes this number. One without a number might.
pub(super) fn covers_port(port: Node, number: i64) -> bool {
    let last = port.int_at("endPort");
    port.int_at("port")
        .is_none_or(|first| (first..=last.unwrap_or(first)).contains(&number))
}
