//! Finds the paths from outside the cluster to a workload.

use seaworthy_engine::{ObjectContext, ViolationBuilder, label_in};
use seaworthy_model::graph::Route;
use seaworthy_model::{Object, ObjectSet, Workload};
use seaworthy_yaml::Node;

/// A path from outside the cluster to a workload.
pub(super) struct Exposure<'s, 't> {
    /// The object that is the entry point.
    pub(super) entry: usize,
    /// Its route; `None` for a directly exposed Service.
    pub(super) route: Option<&'s Route<'t>>,
    /// The steps from the entry point to the Service's selector.
    way: Vec<(usize, Node<'t>, String)>,
}

/// Maximum number of Services per workload and routes per Service, to bound the work on hostile input.
const MAX_ITEMS: usize = 64;

/// Returns all paths. A directly exposed Service comes before its routes.
pub(super) fn exposures<'s, 't>(
    set: &'s ObjectSet<'t>,
    workload: Workload<'s, 't>,
) -> Vec<Exposure<'s, 't>> {
    let graph = set.graph();
    let mut found = Vec::new();
    for edge in graph.services_of(workload).take(MAX_ITEMS) {
        let service = edge.from.object;
        let selects = (
            service,
            edge.from.node,
            format!("Service `{}` selects the pods", set.objects[service].name),
        );
        if let Some((node, words)) = opened(&set.objects[service]) {
            found.push(Exposure {
                entry: service,
                route: None,
                way: vec![(service, node, words), selects.clone()],
            });
        }
        for (route, edge) in graph.routes_to(service).take(MAX_ITEMS) {
            let object = &set.objects[route.object];
            let words = format!("routed by {object}");
            found.push(Exposure {
                entry: route.object,
                route: Some(route),
                way: vec![(route.object, edge.from.node, words), selects.clone()],
            });
        }
    }
    found
}

/// Returns the object and node that expose a Service.
pub(super) fn entry_point_of<'t>(set: &ObjectSet<'t>, service: usize) -> Option<(usize, Node<'t>)> {
    if let Some((node, _)) = opened(&set.objects[service]) {
        return Some((service, node));
    }
    let (route, edge) = set.graph().routes_to(service).next()?;
    Some((route.object, edge.from.node))
}

/// Reports an exposed workload, with a label for each step.
pub(super) fn violation<'c>(
    context: &'c ObjectContext,
    node: Node,
    exposure: &Exposure,
    what: &str,
) -> ViolationBuilder<'c> {
    let entry = &context.objects[exposure.entry];
    let places = exposure.way.iter();
    let labels = places.map(|(object, node, words)| label_in(context, *object, *node, words));
    let message = format!(
        "{} {what} through {} `{}`",
        context.object, entry.kind, entry.name
    );
    context
        .report(node, message)
        .hops(exposure.way.len())
        .labels(labels)
}

/// Returns the node that exposes a Service directly.
fn opened<'t>(service: &Object<'t>) -> Option<(Node<'t>, String)> {
    let spec = service.root.get("spec")?;
    let kind = spec
        .get("type")
        .filter(|kind| matches!(&*kind.text(), "LoadBalancer" | "NodePort"));
    let addresses = spec.get("externalIPs").filter(|list| !list.is_empty());
    let node = kind.or(addresses)?;
    Some((node, format!("Service `{}` is exposed", service.name)))
}
