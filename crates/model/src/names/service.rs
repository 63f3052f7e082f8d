//! The addresses of a Service and of its routes.

use std::borrow::Cow;

use seaworthy_base::finding::Confidence;
use seaworthy_yaml::Node;

use super::{Address, Hop, HopKind, LOCALHOST, items, number};
use crate::Object;
use crate::graph::{Edge, End, Graph, Route};

/// Annotations that give a Service's load balancer its address.
const ADDRESS_ANNOTATIONS: &[&str] = &[
    "metallb.io/loadBalancerIPs",
    "metallb.universe.tf/loadBalancerIPs",
    "lbipam.cilium.io/ips",
    "io.cilium/lb-ipam-ips",
    "kube-vip.io/loadbalancerIPs",
];

/// Annotations under which ExternalDNS publishes a Service.
const DNS_ANNOTATIONS: &[&str] = &["external-dns.alpha.kubernetes.io/hostname"];

/// Upper limit for ports and explicit addresses per Service.
const MAX_COUNT: usize = 64;

impl<'s, 't> Graph<'s, 't> {
    /// Adds the addresses of a Service and of its routes.
    pub(super) fn add_service(self, selection: Edge<'t>, out: &mut Vec<Address<'t>>) {
        let index = selection.from.object;
        let service = &self.set.objects[index];
        let select = Hop {
            end: selection.from,
            via: HopKind::Selector,
        };
        let spec = service.root.get("spec");
        let ports = spec.into_iter().flat_map(|spec| items(spec, "ports"));
        let own = own_addresses(service);
        for port in ports.take(MAX_COUNT) {
            let number = number(port, "port");
            for host in dns_names(service) {
                out.push(Address::new(
                    host,
                    number,
                    vec![select],
                    Confidence::Certain,
                ));
            }
            for &(node, via, ref host) in own.iter().take(MAX_COUNT) {
                let confidence = match host.parse::<std::net::IpAddr>() {
                    Ok(_) => Confidence::Likely,
                    Err(_) => Confidence::Certain,
                };
                let hop = Hop {
                    end: End {
                        object: index,
                        node,
                    },
                    via,
                };
                out.push(Address::new(
                    host.clone(),
                    number,
                    vec![hop, select],
                    confidence,
                ));
            }
            if let Some(node) = port.get("nodePort") {
                let hop = Hop {
                    end: End {
                        object: index,
                        node,
                    },
                    via: HopKind::NodePort,
                };
                let number = self::number(port, "nodePort");
                out.push(Address::new(
                    LOCALHOST.into(),
                    number,
                    vec![hop, select],
                    Confidence::Likely,
                ));
            }
        }
        for (route, edge) in self.routes_to(index) {
            out.extend(routed(route, edge, select));
        }
    }
}

/// Returns the cluster DNS names of a Service, with `*` for an unknown namespace.
fn dns_names<'t>(service: &Object<'t>) -> [Cow<'t, str>; 3] {
    let namespace = service.namespace.as_deref().unwrap_or("*");
    let in_full = format!("{}.{namespace}", service.name);
    [
        service.name.clone(),
        Cow::Owned(format!("{in_full}.svc")),
        Cow::Owned(in_full),
    ]
}

/// Addresses that are written in a Service.
fn own_addresses<'t>(service: &Object<'t>) -> Vec<(Node<'t>, HopKind, Cow<'t, str>)> {
    let mut found = Vec::new();
    let Some(spec) = service.root.get("spec") else {
        return found;
    };
    let cluster = spec
        .get("clusterIP")
        .into_iter()
        .chain(items(spec, "clusterIPs"));
    let cluster = cluster.filter(|node| node.text() != "None");
    found.extend(cluster.map(|node| (node, HopKind::ServiceAddress, node.text())));
    found.extend(
        items(spec, "externalIPs").map(|node| (node, HopKind::ServiceAddress, node.text())),
    );
    found.extend(
        spec.get("loadBalancerIP")
            .map(|node| (node, HopKind::LoadBalancer, node.text())),
    );
    let ingress = service.root.at("/status/loadBalancer").into_iter();
    for node in ingress.flat_map(|status| items(status, "ingress")) {
        let address = node.get("ip").or_else(|| node.get("hostname"));
        found.extend(address.map(|node| (node, HopKind::LoadBalancer, node.text())));
    }
    let annotations = service.root.at("/metadata/annotations");
    for (keys, via) in [
        (ADDRESS_ANNOTATIONS, HopKind::LoadBalancer),
        (DNS_ANNOTATIONS, HopKind::ServiceAddress),
    ] {
        for node in keys.iter().filter_map(|key| annotations?.get(key)) {
            let text = node.text();
            let addresses = text
                .split(',')
                .map(str::trim)
                .filter(|address| !address.is_empty());
            found.extend(addresses.map(|address| (node, via, Cow::Owned(address.to_owned()))));
        }
    }
    found
}

/// The hostnames of a route that leads to a Service.
fn routed<'t>(
    route: &Route<'t>,
    edge: Edge<'t>,
    select: Hop<'t>,
) -> impl Iterator<Item = Address<'t>> {
    let named = route.hosts.iter().filter(|host| !host.name.contains('*'));
    named.map(move |host| {
        let mut hops = vec![Hop {
            end: host.end,
            via: HopKind::Host,
        }];
        if host.end.object != edge.from.object {
            // The host name is in the Gateway, so the route is a separate hop.
            hops.push(Hop {
                end: edge.from,
                via: HopKind::Backend,
            });
        }
        hops.push(select);
        Address::new(host.name.clone(), None, hops, Confidence::Certain)
    })
}
