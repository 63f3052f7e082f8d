//! The addresses of a workload, and the path from each address to it.

mod book;
mod service;

use std::borrow::Cow;

pub use book::AddressBook;

use super::Workload;
use super::graph::{End, Graph};
use seaworthy_base::finding::Confidence;
use seaworthy_yaml::Node;

/// One address of a workload.
#[derive(Clone, Debug)]
pub struct Address<'t> {
    /// The host as [`canonical_host`] writes it.
    pub host: Cow<'t, str>,
    /// The port; `None` for the default ports 80 and 443.
    pub port: Option<u16>,
    /// The path from the address to the workload, excluding the workload.
    pub hops: Vec<Hop<'t>>,
    /// `Likely` if the address can resolve differently on another machine.
    pub confidence: Confidence,
}

/// One location on the path from an address to a workload.
#[derive(Clone, Copy, Debug)]
pub struct Hop<'t> {
    /// The location.
    pub end: End<'t>,
    /// The type of hop.
    pub via: HopKind,
}

/// The type of a hop from an address to a workload.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum HopKind {
    /// A hostname is routed.
    Host,
    /// A route names a Service.
    Backend,
    /// A Service selects pods.
    Selector,
    /// A Service has the address: its cluster IP, that of a load balancer, an external one, a name in a DNS zone.
    ServiceAddress,
    /// A Service has a load balancer's address.
    LoadBalancer,
    /// A Service has a port on every node.
    NodePort,
    /// A container has a host port.
    HostPort,
    /// The workload's configuration contains its external address.
    Declared,
}

/// Variables that configure a registry's own address (Harbor, distribution).
const DECLARING_VARIABLES: &[&str] = &["EXT_ENDPOINT", "REGISTRY_HTTP_HOST"];

impl<'s, 't> Graph<'s, 't> {
    /// Every address under which the pods of a workload are reached.
    #[must_use]
    pub fn addresses(self, workload: Workload<'s, 't>) -> Vec<Address<'t>> {
        let mut found = Vec::new();
        for edge in self.services_of(workload) {
            self.add_service(edge, &mut found);
        }
        self.add_host_ports(workload, &mut found);
        self.declared(workload, &mut found);
        found
    }

    /// Adds each `hostPort`, and every port of a pod that uses the host network.
    fn add_host_ports(self, workload: Workload<'s, 't>, out: &mut Vec<Address<'t>>) {
        let is_in_network = workload.pod.spec.is_true("hostNetwork");
        let ports = workload
            .pod
            .containers()
            .flat_map(|container| items(container.node, "ports"));
        for port in ports {
            let own = port.get("hostPort");
            let Some(node) = own.or_else(|| port.get("containerPort").filter(|_| is_in_network))
            else {
                continue;
            };
            let hop = Hop {
                end: End {
                    object: workload.index,
                    node,
                },
                via: HopKind::HostPort,
            };
            let port = node.as_i64().and_then(|port| u16::try_from(port).ok());
            out.push(Address::new(
                LOCALHOST.into(),
                port,
                vec![hop],
                Confidence::Likely,
            ));
        }
    }

    /// Adds the addresses in the workload's environment variables, including those from ConfigMaps.
    fn declared(self, workload: Workload<'s, 't>, out: &mut Vec<Address<'t>>) {
        let mut add = |object: usize, node: Node<'t>| {
            let Some((host, port)) = host_of_url(&node.text()) else {
                return;
            };
            let hop = Hop {
                end: End { object, node },
                via: HopKind::Declared,
            };
            out.push(Address::new(
                host.into(),
                port,
                vec![hop],
                Confidence::Certain,
            ));
        };
        for container in workload.pod.containers() {
            for variable in items(container.node, "env") {
                let name = variable.text_or_empty("name");
                let value = variable
                    .get("value")
                    .filter(|_| DECLARING_VARIABLES.contains(&&*name));
                value
                    .into_iter()
                    .for_each(|value| add(workload.index, value));
            }
            for map in items(container.node, "envFrom")
                .filter_map(|from| from.get("configMapRef")?.get("name"))
            {
                let namespace = workload.object.namespace.as_deref();
                let Some((index, map)) =
                    self.named(("", "ConfigMap"), namespace, &map.text()).next()
                else {
                    continue;
                };
                let data = map.root.get("data");
                let values = DECLARING_VARIABLES
                    .iter()
                    .filter_map(|name| data?.get(name));
                values.for_each(|value| add(index, value));
            }
        }
    }
}

impl<'t> Address<'t> {
    fn new(
        host: Cow<'t, str>,
        port: Option<u16>,
        hops: Vec<Hop<'t>>,
        confidence: Confidence,
    ) -> Self {
        let host = match host {
            Cow::Borrowed(host) => canonical_host(host),
            Cow::Owned(host) => Cow::Owned(canonical_host(&host).into_owned()),
        };
        Self {
            host,
            port,
            hops,
            confidence,
        }
    }

    /// Returns whether the address belongs to a route, and so depends on its controller.
    #[must_use]
    pub fn is_routed(&self) -> bool {
        self.hops.iter().any(|hop| hop.via == HopKind::Host)
    }
}

/// The canonical name of the local machine.
const LOCALHOST: &str = "localhost";

/// Normalizes a host: lowercase, `localhost` for loopback addresses, and without the cluster domain.
#[must_use]
pub fn canonical_host(host: &str) -> Cow<'_, str> {
    if matches!(host, "127.0.0.1" | "[::1]" | "::1") {
        return Cow::Borrowed(LOCALHOST);
    }
    let host = match host.find(".svc.") {
        Some(at) => &host[..at + ".svc".len()],
        None => host,
    };
    if host.bytes().any(|byte| byte.is_ascii_uppercase()) {
        Cow::Owned(host.to_ascii_lowercase())
    } else {
        Cow::Borrowed(host)
    }
}

/// Returns the normalized host of a URL or `host:port`.
#[must_use]
pub fn host_of(target: &str) -> Option<String> {
    let target = target.trim();
    let rest = target.split_once("://").map_or(target, |(_, rest)| rest);
    let authority = rest.split(['/', '?', ' ', '"']).next()?;
    let authority = authority.rsplit('@').next()?;
    let host = match authority.rsplit_once(':') {
        Some((host, port)) if !port.contains(']') => host,
        _ => authority,
    };
    (!host.is_empty()).then(|| canonical_host(host).into_owned())
}

/// Returns the host and port of a URL. The scheme's default port is `None`.
fn host_of_url(url: &str) -> Option<(String, Option<u16>)> {
    let (scheme, rest) = url.trim().split_once("://")?;
    let authority = rest.split(['/', '?']).next()?;
    let authority = authority.rsplit('@').next()?;
    let (host, port) = match authority.rsplit_once(':') {
        Some((host, port)) if !port.contains(']') => (host, Some(port.parse().ok()?)),
        _ => (authority, None),
    };
    let implied = matches!((scheme, port), ("https", Some(443)) | ("http", Some(80)));
    (!host.is_empty()).then(|| (host.to_owned(), port.filter(|_| !implied)))
}

fn number(node: Node<'_>, key: &str) -> Option<u16> {
    u16::try_from(node.get(key)?.as_i64()?).ok()
}

fn items<'t>(node: Node<'t>, list: &str) -> impl Iterator<Item = Node<'t>> + use<'t> {
    node.items_at(list)
}

/// Splits `name`, `name.namespace` or `name.namespace.svc`, as resolved from `namespace`.
///
/// Returns the name and the namespace of the Service, and whether `.svc` proves that the host is one.
#[must_use]
pub fn service_of_host<'h>(
    host: &'h str,
    namespace: Option<&'h str>,
) -> Option<(&'h str, Option<&'h str>, bool)> {
    match host.splitn(4, '.').collect::<Vec<_>>()[..] {
        [name] => Some((name, namespace, false)),
        [name, namespace] => Some((name, Some(namespace), false)),
        [name, namespace, "svc"] => Some((name, Some(namespace), true)),
        _ => None,
    }
}
