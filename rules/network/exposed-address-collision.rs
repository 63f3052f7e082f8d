//! Ports of nodes and addresses of the cluster that two objects claim.

use std::borrow::Cow;

use rustc_hash::FxHashMap;
use seaworthy_base::finding::{Confidence, Severity};
use seaworthy_base::value::placeholder;
use seaworthy_engine::SetContext;
use seaworthy_model::{Object, Workload, defaults};
use seaworthy_yaml::Node;

use crate::references::alternatives::unless_alternatives;

/// Annotations with comma-separated load balancer addresses.
const ADDRESS_ANNOTATIONS: &[&str] = &[
    "io.cilium/lb-ipam-ips",
    "kube-vip.io/loadbalancerIPs",
    "lbipam.cilium.io/ips",
    "metallb.io/loadBalancerIPs",
    "metallb.universe.tf/loadBalancerIPs",
];

/// Maximum number of workloads to compare per host port, to bound the work on hostile input.
const MAX_PER_PORT: usize = 16;

/// An address that must be unique in the cluster.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum ExposedAddress<'t> {
    NodePort(i64, Cow<'t, str>),
    ClusterIp(Cow<'t, str>),
    /// The address of a load balancer, a port of it, and its protocol.
    LoadBalancer(Cow<'t, str>, Cow<'t, str>, Cow<'t, str>),
}

/// An object, and where it claims an address.
type AddressClaim<'t> = (usize, Node<'t>);

pub(crate) fn check(context: &SetContext) {
    let mut first: FxHashMap<ExposedAddress<'_>, AddressClaim<'_>> = FxHashMap::default();
    for (index, service) in context.of_kind("", "Service") {
        // Report only one collision, because a copied Service repeats all its addresses.
        for (address, node) in service_addresses(service) {
            let (other, place) = *first.entry(address.clone()).or_insert((index, node));
            if other != index {
                check_address(context, &address, (other, place), (index, node));
                break;
            }
        }
    }
    host_ports(context);
}

fn service_addresses<'t>(service: &Object<'t>) -> Vec<(ExposedAddress<'t>, Node<'t>)> {
    let mut found = Vec::new();
    let Some(spec) = service.root.get("spec") else {
        return found;
    };
    let address = spec
        .get("clusterIP")
        .filter(|node| is_address(&node.text()));
    // In a cluster export, the server assigned this address.
    if let Some(node) = address.filter(|_| !service.is_live()) {
        found.push((ExposedAddress::ClusterIp(node.text()), node));
    }
    let ports: Vec<_> = spec.items_at("ports").collect();
    let protocol = |port: &Node<'t>| {
        port.text_at("protocol")
            .unwrap_or(defaults::PROTOCOL.into())
    };
    for port in &ports {
        let node = port.get("nodePort").filter(|node| node.as_i64() != Some(0));
        let number = node.and_then(|node| Some((node, node.as_i64()?)));
        found.extend(
            number.map(|(node, number)| (ExposedAddress::NodePort(number, protocol(port)), node)),
        );
    }
    let annotations = service.root.at("/metadata/annotations");
    let asked = ADDRESS_ANNOTATIONS
        .iter()
        .find_map(|key| annotations?.get(key));
    for node in spec.get("loadBalancerIP").into_iter().chain(asked) {
        for address in node
            .text()
            .split(',')
            .map(str::trim)
            .filter(|text| is_address(text))
        {
            found.extend(ports.iter().filter_map(|port| {
                let number = port.get("port")?.text();
                let address = Cow::Owned(address.to_owned());
                Some((
                    ExposedAddress::LoadBalancer(address, number, protocol(port)),
                    node,
                ))
            }));
        }
    }
    found
}

/// Whether the text is a specific, known address. `0.0.0.0` requests any address
/// (<https://kube-vip.io/docs/usage/kubernetes-services/#using-dhcp-for-load-balancers-experimental>).
fn is_address(text: &str) -> bool {
    let address = text.parse::<std::net::IpAddr>();
    address.is_ok_and(|address| !address.is_unspecified()) && !placeholder::is_placeholder(text)
}

fn check_address(
    context: &SetContext,
    address: &ExposedAddress,
    (other, place): AddressClaim,
    (index, node): AddressClaim,
) {
    let name = &context.objects[other].name;
    let (case, message) = match address {
        ExposedAddress::NodePort(port, _) => (
            "node-port",
            format!("node port `{port}` is already used by Service `{name}`"),
        ),
        ExposedAddress::ClusterIp(address) => (
            "cluster-ip",
            format!("address `{address}` is already used by Service `{name}`"),
        ),
        ExposedAddress::LoadBalancer(address, port, _) => (
            "load-balancer-ip",
            format!("port `{port}` of `{address}` is already used by Service `{name}`"),
        ),
    };
    let is_together = context.are_together(other, index);
    context
        .report((index, node), message)
        .case(case)
        .confidence(if is_together {
            Confidence::Certain
        } else {
            Confidence::Likely
        })
        .severity((!is_together).then_some(Severity::Warning))
        .label((other, place), "first used here");
}

/// Ports of a node that two workloads claim, of which at least one runs on every node.
fn host_ports(context: &SetContext) {
    let mut claims: FxHashMap<(i64, Cow<'_, str>), Vec<AddressClaim<'_>>> = FxHashMap::default();
    for workload in context
        .workloads()
        .filter(|workload| workload.is_long_running())
    {
        for (port, protocol, node) in ports_of(workload) {
            let earlier = claims.entry((port, protocol)).or_default();
            let rival = earlier.iter().find(|(other, place)| {
                let other = context.workload(*other);
                other.is_some_and(|other| share_node(workload, node, other, *place))
            });
            if let Some(&rival) = rival {
                check_port(context, port, rival, (workload.index, node));
            }
            if earlier.len() < MAX_PER_PORT {
                earlier.push((workload.index, node));
            }
        }
    }
}

/// Returns a workload's host ports with their protocols.
fn ports_of<'t>(workload: Workload<'_, 't>) -> Vec<(i64, Cow<'t, str>, Node<'t>)> {
    let network = workload.pod.spec.bool_at("hostNetwork");
    let containers = workload.pod.containers();
    let ports = containers.filter_map(|container| container.node.get("ports"));
    let claimed = ports.flat_map(Node::items).filter_map(|port| {
        let own = port.get("containerPort").filter(|_| network == Some(true));
        let node = port.get("hostPort").or(own)?;
        let protocol = port
            .text_at("protocol")
            .unwrap_or(defaults::PROTOCOL.into());
        Some((node.as_i64().filter(|number| *number != 0)?, protocol, node))
    });
    claimed.collect()
}

/// Whether pods of both workloads need the port on the same node.
fn share_node<'t>(
    one: Workload<'_, 't>,
    node: Node<'t>,
    other: Workload<'_, 't>,
    place: Node<'t>,
) -> bool {
    let is_on_every_node = |workload: Workload| workload.object.kind == "DaemonSet";
    let where_to = |workload: Workload<'_, 't>| {
        let spec = workload.pod.spec;
        let written = |node: Option<Node<'t>>| {
            node.map(|node| node.raw().split_whitespace().collect::<String>())
        };
        (
            written(spec.get("nodeSelector")),
            written(spec.at("/affinity/nodeAffinity")),
            written(spec.get("nodeName")),
        )
    };
    one.index != other.index
        && (is_on_every_node(one) || is_on_every_node(other))
        && where_to(one) == where_to(other)
        && !has_other_address(one, node, other, place)
}

/// Whether the two listen on different addresses of the node.
fn has_other_address<'t>(
    one: Workload<'_, 't>,
    node: Node<'t>,
    other: Workload<'_, 't>,
    place: Node<'t>,
) -> bool {
    let address = |workload: Workload<'_, 't>, node: Node<'t>| {
        let containers = workload.pod.containers();
        let ports = containers.filter_map(|container| container.node.get("ports"));
        let port = ports
            .flat_map(Node::items)
            .find(|port| port.contains(node.id()))?;
        port.text_at("hostIP")
    };
    let (one, other) = (address(one, node), address(other, place));
    one.is_some() && other.is_some() && one != other
}

fn check_port(
    context: &SetContext,
    port: i64,
    (other, place): AddressClaim,
    (index, node): AddressClaim,
) {
    let object = &context.objects[other];
    let message = format!("host port `{port}` is already used by {object}");
    let violation = context
        .report((index, node), message)
        .case("host-port")
        .likely()
        .severity(Severity::Warning)
        .label((other, place), "first used here");
    unless_alternatives(context, (other, index), violation);
}
