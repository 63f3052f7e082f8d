//! Finds the external entry points of a registry.

use seaworthy_model::graph::{Edge, Graph, Host, Route};
use seaworthy_yaml::Node;

use super::registries::Registry;

/// An external entry point of a registry.
pub(super) struct RegistryExposure<'s, 't> {
    pub(super) member: usize,
    /// From a Service to the pods.
    pub(super) selection: Edge<'t>,
    /// The route and hostname; `None` for a directly exposed Service.
    pub(super) route: Option<(&'s Route<'t>, &'s Host<'t>)>,
    /// The node that exposes it.
    pub(super) node: Node<'t>,
    pub(super) object: usize,
}

/// Returns all entry points of a registry.
pub(super) fn of<'s, 't>(
    graph: Graph<'s, 't>,
    registry: &Registry<'t>,
) -> Vec<RegistryExposure<'s, 't>> {
    let mut found = Vec::new();
    for workload in registry
        .members
        .iter()
        .filter_map(|&member| graph.workload(member))
    {
        let member = workload.index;
        for selection in graph.services_of(workload) {
            let service = selection.from.object;
            for (route, _) in graph.routes_to(service) {
                found.extend(route.hosts.iter().map(|host| RegistryExposure {
                    member,
                    selection,
                    route: Some((route, host)),
                    node: host.end.node,
                    object: host.end.object,
                }));
            }
            let kind = graph.set.objects[service].root.at("/spec/type");
            let is_reached =
                kind.filter(|kind| matches!(&*kind.text(), "LoadBalancer" | "NodePort"));
            found.extend(is_reached.map(|node| RegistryExposure {
                member,
                selection,
                route: None,
                node,
                object: service,
            }));
        }
    }
    found
}

/// Whether an entry point authenticates, restricts addresses, or delegates either.
pub(super) fn authenticates(graph: Graph, exposure: &RegistryExposure) -> bool {
    let Some((route, _)) = exposure.route else {
        // A node port is meant for the nodes. A load balancer is public unless it is restricted.
        let service = &graph.set.objects[exposure.object];
        let sources = service.root.at("/spec/loadBalancerSourceRanges").is_some();
        return exposure.node.text() == "NodePort"
            || sources
            || is_annotated(graph, exposure.object, &["internal", "source"]);
    };
    is_filtered(graph, route)
        || is_annotated(
            graph,
            route.object,
            &[
                "auth",
                "middleware",
                "whitelist",
                "allowlist",
                "oauth",
                "scheme",
            ],
        )
}

/// Whether a route has a filter, which might authenticate.
pub(crate) fn is_filtered(graph: Graph, route: &Route) -> bool {
    let object = &graph.set.objects[route.object];
    let mut rules = object.root.items_at("/spec/rules");
    let has_filter = rules.any(|rule| {
        let mut filters = rule.items_at("filters");
        filters.any(|filter| filter.get("extensionRef").is_some())
    });
    has_filter
        || object.kind == "VirtualService"
        || route.node.get("middlewares").is_some()
        || object.root.at("/spec/virtualhost/authorization").is_some()
}

/// Whether an annotation's key or value contains one of the words.
pub(super) fn is_annotated(graph: Graph, object: usize, words: &[&str]) -> bool {
    let mut entries = graph.set.objects[object]
        .root
        .entries_at("/metadata/annotations");
    entries.any(|entry| {
        let key = entry.key_text().unwrap_or_default();
        words
            .iter()
            .any(|word| key.contains(word) || entry.text().contains(word))
    })
}

/// Whether the Ingress class always uses TLS.
pub(super) fn has_tunnel(graph: Graph, object: usize) -> bool {
    let class = graph.set.objects[object]
        .root
        .text_at("/spec/ingressClassName");
    matches!(
        class.as_deref(),
        Some("tailscale" | "cloudflare-tunnel" | "ngrok")
    )
}
