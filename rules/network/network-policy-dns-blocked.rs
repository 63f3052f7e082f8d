//! Egress policies that block DNS.

use seaworthy_base::value::placeholder;
use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_model::{Object, Selector};
use seaworthy_yaml::Node;

use super::policy::{self, Direction, MAX_POLICIES, OTHER_POLICIES};

/// The cluster DNS ports: standard, OpenShift and Gardener.
const DNS_PORTS: &[i64] = &[53, 5353, 8053];

/// Networks of at least this size might contain the cluster DNS.
const WIDE: u8 = 16;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let spec = context.node.get("spec")?;
    let egress = spec.get("egress").filter(|rules| !rules.is_empty())?;
    let object = context.object;
    let is_allowed =
        || policy::rules(spec, Direction::Egress).any(|rule| allows(rule, context.object));
    if !policy::restricts(spec, Direction::Egress) || is_allowed() || is_complemented(context) {
        return None;
    }
    let tcp = policy::rules(spec, Direction::Egress).find_map(tcp_only);
    let (case, mark, message) = match tcp {
        Some(port) => (
            "tcp-only",
            Anchor::Value(port),
            format!("{object} allows port 53 only over TCP, but DNS uses UDP"),
        ),
        None => (
            "blocked",
            Anchor::Key(egress),
            format!("{} restricts egress and does not allow DNS", context.object),
        ),
    };
    context.report(mark, message).case(case).likely();
    Some(())
}

/// Whether a rule might allow DNS.
fn allows(rule: Node, policy: &Object) -> bool {
    let ports = rule.get("ports").filter(|ports| !ports.is_empty());
    match ports {
        Some(ports) => ports.items().any(is_dns),
        None => {
            let mut peers = policy::peers(rule, Direction::Egress).peekable();
            peers.peek().is_none() || peers.any(|peer| may_hold_dns(peer, policy))
        }
    }
}

/// Whether a port is DNS over UDP. A named port or placeholder might be.
fn is_dns(port: Node) -> bool {
    let protocol = port.text_at("protocol");
    let is_udp = protocol
        .is_some_and(|protocol| protocol == "UDP" || placeholder::is_placeholder(&protocol));
    is_udp && is_dns_number(port)
}

fn is_dns_number(port: Node) -> bool {
    DNS_PORTS
        .iter()
        .any(|dns| super::policy::covers_port(port, *dns))
}

/// Returns the port if a rule allows DNS only over TCP.
fn tcp_only(rule: Node<'_>) -> Option<Node<'_>> {
    let mut ports = rule
        .get("ports")?
        .items()
        .filter_map(|port| port.get("port"));
    ports.find(|port| port.as_i64() == Some(53))
}

/// Whether the peers might include the cluster DNS.
fn may_hold_dns(peer: Node, policy: &Object) -> bool {
    if let Some(block) = peer.at("/ipBlock/cidr") {
        let text = block.text();
        let length = text
            .rsplit_once('/')
            .and_then(|(_, length)| length.parse::<u8>().ok());
        return length.is_none_or(|length| length <= WIDE);
    }
    let pods = Selector::new(peer.get("podSelector"));
    let is_of_dns = pods.is_none_or(|pods| {
        let mut keys = pods.keys().peekable();
        keys.peek().is_none() || keys.any(|key| key == "k8s-app" || key.contains("dns"))
    });
    let Some(namespaces) = Selector::new(peer.get("namespaceSelector")) else {
        return policy.namespace.as_deref() == Some("kube-system") && is_of_dns;
    };
    let mut values = namespaces.values().peekable();
    // A selector on anything but the name might match the system namespace.
    let is_system = values.peek().is_none()
        || values.any(|value| value.contains("system") || value.contains("dns"));
    is_system && is_of_dns
}

/// Whether another policy might allow DNS. Policies are additive.
fn is_complemented(context: &ObjectContext) -> bool {
    let graph = context.graph();
    let namespace = context.object.namespace.as_deref();
    let has_other = |&kind: &(&str, &str)| graph.of_kind(kind, None).next().is_some();
    if OTHER_POLICIES.iter().any(has_other) {
        return true;
    }
    let Some(own) = policy::selector(context.object) else {
        return true;
    };
    let kind = ("networking.k8s.io", "NetworkPolicy");
    let mut others = graph
        .of_kind(kind, namespace)
        .filter(|(other, _)| *other != context.index)
        .take(MAX_POLICIES);
    others.any(|(_, other)| {
        let spec = other.root.get("spec");
        let mut rules = spec
            .into_iter()
            .flat_map(|spec| policy::rules(spec, Direction::Egress));
        rules.any(|rule| allows(rule, other))
            && policy::selector(other)
                .is_none_or(|theirs| overlaps(context, &own, &theirs, namespace))
    })
}

/// Whether two selectors in one namespace might match the same pods.
fn overlaps(
    context: &ObjectContext,
    own: &Selector,
    other: &Selector,
    namespace: Option<&str>,
) -> bool {
    let mut asked = other.equalities();
    let is_wider = asked.all(|pair| own.equalities().any(|own| own == pair));
    let mut pods = context.graph().chosen(own, namespace).take(MAX_POLICIES);
    is_wider || pods.any(|workload| policy::selects(other, workload))
}
