//! Registries without TLS, authentication or certificate verification.

use seaworthy_base::finding::Label;
use seaworthy_engine::{Anchor, SetContext, label_in};
use seaworthy_model::Workload;
use seaworthy_model::graph::{Encryption, Graph};
use seaworthy_yaml::Node;

use super::exposure::{self, RegistryExposure, authenticates, has_tunnel, is_annotated};
use super::labels::{image_of, title};
use super::node_config::{NodeConfig, is_loopback};
use super::registries::{Registries, Registry};
use super::settings::{RegistrySettings, Software};

pub(crate) fn check(context: &SetContext) -> Option<()> {
    unverified(context);
    let registries = Registries::of(context)?;
    for registry in registries.all.iter().filter(|registry| !registry.is_mirror) {
        let exposures = exposure::of(registries.graph, registry);
        no_tls(context, &registries, registry, &exposures);
        no_auth(context, &registries, registry, &exposures);
    }
    Some(())
}

/// Reports the first entry point without TLS.
fn no_tls<'t>(
    context: &SetContext<'_, 't>,
    registries: &Registries<'_, 't>,
    registry: &Registry<'t>,
    exposures: &[RegistryExposure<'_, 't>],
) -> Option<()> {
    let graph = registries.graph;
    let set = graph.set;
    let plain = exposures.iter().find(|exposure| match exposure.route {
        Some((route, host)) => {
            host.encryption == Encryption::Plain
                && !is_annotated(graph, route.object, &["tls", "ssl", "cert", "https"])
                && !has_tunnel(graph, route.object)
        }
        None => is_plain_service(graph, exposure),
    })?;
    let end = image_of(registries, *registry.members.first()?);
    let what = match plain.route {
        Some((_, host)) => format!("`{}`", host.name),
        None => title(&set.objects[plain.object]),
    };
    let message = format!("{what} exposes a registry without TLS");
    context
        .report((plain.object, plain.node), message)
        .case("no-tls")
        .labels(labels(registries, plain, end))
        .hops(2)
        .likely();
    Some(())
}

/// The Service and the registry.
fn labels<'t>(
    registries: &Registries<'_, 't>,
    exposure: &RegistryExposure<'_, 't>,
    image: Node<'t>,
) -> Vec<Label> {
    let set = registries.graph.set;
    let from = exposure.selection.from;
    let service = format!("{} selects these pods", title(&set.objects[from.object]));
    let registry = format!("the registry is {}", title(&set.objects[exposure.member]));
    vec![
        label_in(set, from.object, Anchor::Value(from.node), service),
        label_in(set, exposure.member, Anchor::Value(image), registry),
    ]
}

/// Whether a Service forwards traffic unchanged to a registry without TLS.
fn is_plain_service(graph: Graph, exposure: &RegistryExposure) -> bool {
    let service = &graph.set.objects[exposure.object];
    let mut ports = service.root.items_at("/spec/ports");
    let is_encrypted = ports.any(|port| {
        let text = |key| port.get(key).map(Node::text).unwrap_or_default();
        text("port") == "443"
            || text("name").contains("https")
            || text("targetPort").contains("443")
    });
    let settings = graph
        .workload(exposure.member)
        .and_then(|workload| RegistrySettings::of(graph, workload));
    !is_encrypted
        && !is_annotated(graph, exposure.object, &["tls", "ssl", "cert", "https"])
        && settings.is_some_and(|settings| {
            settings.is_known && !settings.has_tls && settings.software != Software::Other
        })
}

/// Reports a registry if neither it nor its entry point authenticates.
fn no_auth<'t>(
    context: &SetContext<'_, 't>,
    registries: &Registries<'_, 't>,
    registry: &Registry<'t>,
    exposures: &[RegistryExposure<'_, 't>],
) -> Option<()> {
    let graph = registries.graph;
    let set = graph.set;
    let mut members = registry
        .members
        .iter()
        .filter_map(|&member| graph.workload(member));
    let (workload, settings, exposure) = members.find_map(|workload: Workload<'_, 't>| {
        let settings = RegistrySettings::of(graph, workload)?;
        let is_open = settings.is_known
            && !settings.has_auth
            && !settings.is_read_only
            && settings.software != Software::Other;
        let mut own = exposures
            .iter()
            .filter(|exposure| exposure.member == workload.index && is_open);
        let exposure = own.find(|exposure| !authenticates(graph, exposure))?;
        Some((workload, settings, exposure))
    })?;
    let name = settings.container.name();
    let message = format!("registry `{name}` accepts pushes without authentication");
    let way = format!("exposed by {}", title(&set.objects[exposure.object]));
    context
        .report(
            (
                workload.index,
                Anchor::missing(settings.container.node, "env"),
            ),
            message,
        )
        .case("no-auth")
        .container(&name)
        .label((exposure.object, exposure.node), way)
        .likely();
    Some(())
}

/// Reports nodes that skip verification or use plain HTTP.
fn unverified(context: &SetContext) {
    let config = NodeConfig::of(context);
    for (host, spot) in &config.unverified {
        let message = format!("nodes do not verify the certificate of `{host}`");
        context.report(*spot, message).case("unverified");
    }
    let endpoints = config.mirrors.iter().flat_map(|mirror| &mirror.endpoints);
    let plain = endpoints
        .filter(|(url, _)| url.starts_with("http://") && !is_loopback(url) && !url.contains('$'));
    for (url, spot) in plain {
        let message = format!("nodes pull from `{url}` without TLS");
        context.report(*spot, message).case("unverified");
    }
}
