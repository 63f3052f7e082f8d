//! Admission webhooks that a registry depends on.

use seaworthy_engine::label_in;

use super::{Registries, Registry, RegistryNeed, title};

/// Finds a fail-closed webhook that this object serves and that intercepts the registry's pods.
pub(super) fn admits(
    registries: &Registries,
    registry: &Registry,
    object: usize,
) -> Option<RegistryNeed> {
    let graph = registries.graph;
    let set = graph.set;
    let server = graph.workload(object)?;
    let services: Vec<_> = graph
        .services_of(server)
        .map(|edge| edge.from.object)
        .collect();
    if services.is_empty() {
        return None;
    }
    let members: Vec<_> = registry
        .members
        .iter()
        .filter_map(|&member| graph.workload(member))
        .collect();
    let webhook = registries.webhooks.iter().find(|webhook| {
        services
            .iter()
            .any(|&service| webhook.is_served_by(&set.objects[service]))
            && webhook.fails_closed()
            && webhook.intercepts_pods()
            && members
                .iter()
                .any(|member| webhook.intercepts_pods_of(graph, *member))
    })?;
    let configuration = webhook.configuration;
    let words = format!(
        "{} must admit the registry",
        title(&set.objects[configuration])
    );
    let label = label_in(set, configuration, webhook.name(), words);
    Some(RegistryNeed::likely("the admission webhook", Some(label)))
}
