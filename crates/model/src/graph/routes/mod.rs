//! Hostnames and the Services that requests to them are sent to.

mod gateway;
mod kinds;

use std::borrow::Cow;

use rustc_hash::FxHashSet;
use seaworthy_yaml::Node;

use super::index::HashIndex;
use super::{Edge, End, Graph, items, text};
use crate::{ChartRelease, Object};

/// Hostnames of one object, and where requests to them go.
#[derive(Clone, Debug)]
pub struct Route<'t> {
    /// The index of the object in the set.
    pub object: usize,
    /// The hostnames, wildcards included.
    pub hosts: Vec<Host<'t>>,
    /// The Services that can receive the requests.
    pub backends: Vec<Backend<'t>>,
    /// The mapping that defines the route.
    pub node: Node<'t>,
}

/// A hostname that is routed.
#[derive(Clone, Debug)]
pub struct Host<'t> {
    /// `registry.example.com`, in lower case.
    pub name: Cow<'t, str>,
    /// The location of the name, which is in the Gateway if the route inherits it.
    pub end: End<'t>,
    /// Whether traffic is encrypted up to the router.
    pub encryption: Encryption,
}

/// Whether requests to a hostname are encrypted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Encryption {
    /// Requests use TLS.
    Tls,
    /// The set configures no TLS.
    Plain,
    /// TLS is configured elsewhere.
    Unknown,
}

/// A Service that a route names.
#[derive(Clone, Debug)]
pub struct Backend<'t> {
    /// The node of the name.
    pub node: Node<'t>,
    /// Its name.
    pub service: Cow<'t, str>,
    /// Its namespace; `None` for any.
    pub namespace: Option<Cow<'t, str>>,
}

/// Every route of a set, by the Services they name.
#[derive(Debug)]
pub(super) struct Routes<'t> {
    all: Vec<Route<'t>>,
    by_service: HashIndex,
    /// The hosts that some route serves with TLS.
    tls_hosts: FxHashSet<Cow<'t, str>>,
    /// Whether a load balancer or tunnel terminates TLS for all routes.
    has_tls_in_front: bool,
}

impl<'s, 't> Graph<'s, 't> {
    /// The lowercase hosts that a route serves with TLS, and `*` if a load balancer or tunnel does so for all routes.
    pub(super) fn tls_hosts(self) -> impl Iterator<Item = &'s str> {
        let routes = self.index.routes.get_or_init(|| Routes::of(self));
        let hosts = routes.tls_hosts.iter().map(|host| &**host);
        hosts.chain(routes.has_tls_in_front.then_some("*"))
    }

    /// The routes that send requests to a Service, each with the edge to it: from the backend's name to the Service's.
    pub fn routes_to(self, service: usize) -> impl Iterator<Item = (&'s Route<'t>, Edge<'t>)> {
        let routes = self.index.routes.get_or_init(|| Routes::of(self));
        let object = &self.set.objects[service];
        let found = routes
            .by_service
            .find(object.namespace.as_deref(), &*object.name);
        found.filter_map(move |index| {
            let route = &routes.all[index];
            let backend = route
                .backends
                .iter()
                .find(|backend| backend.means(object))?;
            let from = End {
                object: route.object,
                node: backend.node,
            };
            Some((
                route,
                Edge {
                    from,
                    to: self.name_of(service),
                },
            ))
        })
    }
}

impl<'t> Routes<'t> {
    fn of(graph: Graph<'_, 't>) -> Self {
        let mut all = Vec::new();
        for index in 0..graph.set.objects.len() {
            kinds::routes(graph, index, &mut all);
        }
        all.retain(|route| !route.hosts.is_empty());
        let by_service = all.iter().enumerate().flat_map(|(index, route)| {
            let backends = route.backends.iter();
            backends.map(move |backend| (index, backend.namespace.as_deref(), &*backend.service))
        });
        let hosts = all
            .iter()
            .flat_map(|route| &route.hosts)
            .filter(|host| host.encryption == Encryption::Tls);
        Self {
            tls_hosts: hosts.map(|host| host.name.clone()).collect(),
            has_tls_in_front: graph.set.objects.iter().any(terminates_tls),
            by_service: HashIndex::new(by_service),
            all,
        }
    }
}

impl<'t> Backend<'t> {
    /// Reads a Service reference from the field `name` of `of`. The namespace defaults to that of the object.
    fn new(object: &Object<'t>, of: Node<'t>, name: &str) -> Option<Self> {
        let node = of.get(name)?;
        Some(Self {
            node,
            service: node.text(),
            namespace: text(of, "namespace").or_else(|| object.namespace.clone()),
        })
    }

    fn means(&self, service: &Object<'_>) -> bool {
        self.service == service.name
            && super::may_share_namespace(self.namespace.as_deref(), service.namespace.as_deref())
    }
}

impl<'t> Host<'t> {
    fn new(object: usize, node: Node<'t>, encryption: Encryption) -> Self {
        let name = match node.text() {
            name if name.bytes().any(|byte| byte.is_ascii_uppercase()) => {
                Cow::Owned(name.to_ascii_lowercase())
            }
            name => name,
        };
        Self {
            name,
            end: End { object, node },
            encryption,
        }
    }
}

/// Whether an Ingress answers every request with a redirect, so that its backends are never used.
#[must_use]
pub fn only_redirects(ingress: &Object<'_>) -> bool {
    let keys = [
        "haproxy-ingress.github.io/redirect-to",
        "haproxy.org/request-redirect",
        "nginx.ingress.kubernetes.io/permanent-redirect",
        "nginx.ingress.kubernetes.io/temporal-redirect",
    ];
    keys.iter().any(|key| ingress.annotation(key).is_some())
}

/// Settings that give an ingress controller, or its load balancer, a certificate for all hosts.
const DEFAULT_CERTIFICATES: &[&str] = &[
    "aws-load-balancer-ssl-cert",
    "default-ssl-certificate",
    "defaultCertificate",
    "do-loadbalancer-certificate",
    "hetzner.cloud/http-certificates",
    "oci-load-balancer-tls-secret",
];

/// Whether the object is a tunnel, or an ingress controller with a certificate for all hosts.
fn terminates_tls(object: &Object<'_>) -> bool {
    let is_named = |words: &[&str]| words.iter().any(|word| object.name.contains(word));
    let has_certificate = |node: Node<'_>| {
        let mut lines = node
            .raw()
            .lines()
            .filter(|line| !line.trim_start().starts_with('#'));
        lines.any(|line| DEFAULT_CERTIFICATES.iter().any(|key| line.contains(key)))
    };
    match (&*object.kind, ChartRelease::of(object)) {
        (_, Some(release)) => {
            release.chart.starts_with("cloudflare") || release.values.is_some_and(has_certificate)
        }
        ("TLSStore", _) => has_certificate(object.root),
        ("DaemonSet" | "Deployment" | "Service", _) => {
            is_named(&["cloudflared"])
                || is_named(&["envoy", "haproxy", "ingress", "kong", "nginx", "traefik"])
                    && has_certificate(object.root)
        }
        _ => false,
    }
}
