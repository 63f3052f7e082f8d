//! The kinds of objects that route, one function each.

use std::borrow::Cow;

use rustc_hash::FxHashSet;
use seaworthy_yaml::Node;

use super::{Backend, Encryption, Graph, Host, Object, Route, gateway, items, text};

/// Adds the routes of the object at `index`.
pub(super) fn routes<'t>(graph: Graph<'_, 't>, index: usize, out: &mut Vec<Route<'t>>) {
    let object = &graph.set.objects[index];
    let Some(spec) = object.root.get("spec") else {
        return;
    };
    let of = Router {
        index,
        object,
        spec,
    };
    match (object.intended_group(), &*object.kind) {
        ("networking.k8s.io" | "extensions", "Ingress") => of.ingress(out),
        ("gateway.networking.k8s.io", "HTTPRoute" | "GRPCRoute" | "TLSRoute") => {
            out.push(of.route(gateway::hosts(graph, index), of.backend_refs()));
        }
        ("traefik.io" | "traefik.containo.us", "IngressRoute" | "IngressRouteTCP") => {
            of.traefik(graph, out)
        }
        ("networking.istio.io", "VirtualService") => of.istio(out),
        ("projectcontour.io", "HTTPProxy") => of.contour(out),
        ("route.openshift.io", "Route") => of.openshift(out),
        _ => {}
    }
}

/// An object that routes.
struct Router<'s, 't> {
    index: usize,
    object: &'s Object<'t>,
    spec: Node<'t>,
}

impl<'t> Router<'_, 't> {
    /// Adds one route per rule. A host without a `tls` entry is served in plain text.
    fn ingress(&self, out: &mut Vec<Route<'t>>) {
        let tls = TlsHosts::of(self.spec);
        for rule in items(self.spec, "rules") {
            let Some(host) = rule.get("host") else {
                continue;
            };
            let paths = rule
                .get("http")
                .into_iter()
                .flat_map(|http| items(http, "paths"));
            let backends = paths.filter_map(|path| {
                let backend = path.get("backend")?;
                match backend.get("service") {
                    Some(service) => self.backend(service, "name"),
                    // The field name before networking.k8s.io/v1.
                    None => self.backend(backend, "serviceName"),
                }
            });
            let host = self.host(host, tls.covers(&host.text()));
            out.push(Route {
                node: rule,
                ..self.route(vec![host], backends.collect())
            });
        }
    }

    /// The Services that the rules of a Gateway API route name.
    fn backend_refs(&self) -> Vec<Backend<'t>> {
        let backends = items(self.spec, "rules").flat_map(|rule| items(rule, "backendRefs"));
        let services = backends.filter(is_service);
        services
            .filter_map(|backend| self.backend(backend, "name"))
            .collect()
    }

    /// Traefik has host names in backticks inside `Host(…)`, or `HostSNI(…)` for TCP.
    fn traefik(&self, graph: Graph<'_, 't>, out: &mut Vec<Route<'t>>) {
        let entries: Vec<_> = items(self.spec, "entryPoints").map(Node::text).collect();
        let encryption = match &*entries {
            _ if self.spec.get_written("tls").is_some() => Encryption::Tls,
            [entry] if entry == "web" => Encryption::Plain,
            // The entry point might enable TLS.
            _ => Encryption::Unknown,
        };
        for route in items(self.spec, "routes") {
            let Some(rule) = route.get("match") else {
                continue;
            };
            let services = items(route, "services").filter(is_service);
            let backends = services.filter_map(|service| self.backend(service, "name"));
            let redirects = encryption == Encryption::Plain && self.redirects(graph, route);
            let encryption = if redirects {
                Encryption::Unknown
            } else {
                encryption
            };
            let hosts = quoted_hosts(&rule.text()).into_iter().map(|name| Host {
                name: Cow::Owned(name),
                ..Host::new(self.index, rule, encryption)
            });
            out.push(Route {
                node: route,
                ..self.route(hosts.collect(), backends.collect())
            });
        }
    }

    /// Whether a Traefik route has a middleware that redirects. The name decides if the set does not define it.
    fn redirects(&self, graph: Graph<'_, 't>, route: Node<'t>) -> bool {
        let mut names = route
            .items_at("middlewares")
            .filter_map(|entry| entry.text_at("name"));
        names.any(
            |name| match graph.cluster_wide((self.object.group(), "Middleware"), &name) {
                Some((_, middleware)) => middleware
                    .root
                    .has_any(&["/spec/redirectScheme", "/spec/redirectRegex"]),
                None => name.contains("https") || name.contains("redirect"),
            },
        )
    }

    /// In Istio, gateways configure TLS. A route without a gateway applies only inside the mesh.
    fn istio(&self, out: &mut Vec<Route<'t>>) {
        if items(self.spec, "gateways").all(|gateway| gateway.text() == "mesh") {
            return;
        }
        let hosts =
            items(self.spec, "hosts").map(|host| Host::new(self.index, host, Encryption::Unknown));
        let rules = ["http", "tls", "tcp"]
            .into_iter()
            .flat_map(|list| items(self.spec, list));
        let destinations = rules.flat_map(|rule| items(rule, "route"));
        let backends = destinations.filter_map(|route| {
            let host = route.get("destination")?.get("host")?;
            Some(self.service_of_host(host))
        });
        out.push(self.route(hosts.collect(), backends.collect()));
    }

    /// `registry`, `registry.infra`, `registry.infra.svc.cluster.local`.
    fn service_of_host(&self, host: Node<'t>) -> Backend<'t> {
        let name = host.text();
        let mut parts = name.split('.').map(str::to_owned);
        let service = parts.next().unwrap_or_default();
        let namespace = parts.next().map(Cow::Owned);
        Backend {
            node: host,
            service: Cow::Owned(service),
            namespace: namespace.or_else(|| self.object.namespace.clone()),
        }
    }

    fn contour(&self, out: &mut Vec<Route<'t>>) {
        let Some(host) = self.spec.at("/virtualhost/fqdn") else {
            return;
        };
        let routes = items(self.spec, "routes").chain(self.spec.get("tcpproxy"));
        let services = routes.flat_map(|route| items(route, "services"));
        let backends = services.filter_map(|service| self.backend(service, "name"));
        let is_encrypted = self.spec.at("/virtualhost/tls").is_some();
        out.push(self.route(vec![self.host(host, is_encrypted)], backends.collect()));
    }

    fn openshift(&self, out: &mut Vec<Route<'t>>) {
        let Some(host) = self.spec.get("host") else {
            return;
        };
        let targets = self
            .spec
            .get("to")
            .into_iter()
            .chain(items(self.spec, "alternateBackends"));
        let backends = targets.filter_map(|target| self.backend(target, "name"));
        let is_encrypted = self.spec.get("tls").is_some();
        out.push(self.route(vec![self.host(host, is_encrypted)], backends.collect()));
    }

    fn route(&self, hosts: Vec<Host<'t>>, backends: Vec<Backend<'t>>) -> Route<'t> {
        Route {
            object: self.index,
            hosts,
            backends,
            node: self.spec,
        }
    }

    fn host(&self, node: Node<'t>, is_encrypted: bool) -> Host<'t> {
        let encryption = if is_encrypted {
            Encryption::Tls
        } else {
            Encryption::Plain
        };
        Host::new(self.index, node, encryption)
    }

    fn backend(&self, of: Node<'t>, name: &str) -> Option<Backend<'t>> {
        Backend::new(self.object, of, name)
    }
}

/// Whether a reference with an optional `kind` means a Service.
fn is_service(reference: &Node<'_>) -> bool {
    text(*reference, "kind").is_none_or(|kind| kind == "Service")
}

/// The lower-case names that an Ingress has certificates for; `None` if an entry lists no host, and so serves them all.
struct TlsHosts(Option<FxHashSet<String>>);

impl TlsHosts {
    fn of(spec: Node<'_>) -> Self {
        let lists_hosts = items(spec, "tls").all(|entry| entry.is_filled("hosts"));
        let hosts = items(spec, "tls").flat_map(|entry| items(entry, "hosts"));
        Self(lists_hosts.then(|| hosts.map(|host| host.text().to_ascii_lowercase()).collect()))
    }

    /// Whether a name is the host's, or a wildcard for its first part.
    fn covers(&self, host: &str) -> bool {
        let host = host.to_ascii_lowercase();
        let wildcard = host.split_once('.').map(|(_, rest)| format!("*.{rest}"));
        self.0.as_ref().is_none_or(|names| {
            names.contains(&host) || wildcard.is_some_and(|name| names.contains(&name))
        })
    }
}

/// Every name in back quotes inside a `Host(…)` or `HostSNI(…)` of a rule.
fn quoted_hosts(rule: &str) -> Vec<String> {
    let mut names = Vec::new();
    for call in rule.split("Host").skip(1) {
        let call = call.strip_prefix("SNI").unwrap_or(call);
        let arguments = call.strip_prefix('(').and_then(|rest| rest.split_once(')'));
        let arguments = arguments.map_or("", |(arguments, _)| arguments);
        names.extend(
            arguments
                .split('`')
                .skip(1)
                .step_by(2)
                .map(str::to_ascii_lowercase),
        );
    }
    names
}
