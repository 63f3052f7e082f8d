//! Gateway API routes with a missing parent or backend.

use seaworthy_base::finding::{Confidence, Severity};
use seaworthy_base::value::placeholder;
use seaworthy_engine::{ObjectContext, label_in};
use seaworthy_model::Object;
use seaworthy_model::graph::ObjectRef;
use seaworthy_yaml::Node;

use super::missing::missing;
use super::{MAX_PER_NAME, MAX_TARGETS};

const GROUP: &str = "gateway.networking.k8s.io";

pub(crate) fn check(context: &ObjectContext) {
    let object = context.object;
    if object.kind == "Gateway" {
        class(context);
        return;
    }
    for parent in context.node.items_at("/spec/parentRefs").take(MAX_TARGETS) {
        on_gateway(context, object, parent);
    }
    let rules = context.node.items_at("/spec/rules");
    let backends = rules.flat_map(|rule| rule.items_at("/backendRefs"));
    for backend in backends.take(MAX_TARGETS) {
        to_service(context, object, backend);
    }
}

fn class(context: &ObjectContext) -> Option<()> {
    let node = context.node.at("/spec/gatewayClassName")?;
    let wanted = ObjectRef {
        group: GROUP,
        kind: "GatewayClass",
        namespace: None,
        name: &node.text(),
    };
    missing(context, context.index, node, wanted)?.case("class");
    Some(())
}

/// Checks that a `parentRef`'s Gateway and listener exist and allow the route's namespace.
fn on_gateway<'t>(
    context: &ObjectContext<'_, 't>,
    route: &Object<'t>,
    parent: Node<'t>,
) -> Option<()> {
    let is_gateway = parent.text_at("kind").is_none_or(|kind| kind == "Gateway")
        && parent.text_at("group").is_none_or(|group| group == GROUP);
    let node = parent.get("name").filter(|_| is_gateway)?;
    let name = node.text();
    let graph = context.graph();
    let namespace = parent
        .text_at("namespace")
        .or_else(|| route.namespace.clone());
    let wanted = ObjectRef::new((GROUP, "Gateway"), namespace.as_deref(), &name);
    let named = graph.named((GROUP, "Gateway"), namespace.as_deref(), &name);
    let gateways: Vec<_> = named.take(MAX_PER_NAME).collect();
    let [(other, gateway)] = gateways[..] else {
        // If several Gateways match, assume that one of them fits.
        let is_absent = gateways.is_empty();
        let found = is_absent.then(|| missing(context, context.index, node, wanted));
        found??.case("parent");
        return Some(());
    };
    if graph.is_patched_at(other) {
        return None;
    }
    let label = |at: Node<'t>| label_in(context, other, at, "listeners defined here");
    let listeners: Vec<_> = gateway
        .root
        .items_at("/spec/listeners")
        .take(MAX_TARGETS)
        .collect();
    let place = gateway.root.at("/spec/listeners")?;
    let section = parent.get("sectionName");
    let meant = |listener: &&Node<'t>| {
        let own = listener.text_or_empty("name");
        section.is_none_or(|section| own == section.text() || placeholder::is_placeholder(&own))
    };
    let meant: Vec<_> = listeners.iter().filter(meant).collect();
    if let Some(section) = section.filter(|_| meant.is_empty()) {
        let own = section.text();
        let is_known = !placeholder::is_placeholder(&own);
        if is_known {
            let message = format!("Gateway `{name}` has no listener `{own}`");
            context
                .report(section, message)
                .case("section")
                .labels([label(place)]);
        }
        return Some(());
    }
    let (own, there) = (route.namespace.as_deref()?, gateway.namespace.as_deref()?);
    let is_restricted = |listener: &&Node<'t>| {
        let from = listener.text_at("/allowedRoutes/namespaces/from");
        from.is_none_or(|from| from == "Same")
    };
    let is_out = own != there && !meant.is_empty() && meant.iter().all(is_restricted);
    if is_out {
        let message =
            format!("Gateway `{name}` accepts routes only from its own namespace `{there}`");
        context
            .report(node, message)
            .case("namespace")
            .labels([label(place)])
            .help(
                "set the listener's `allowedRoutes: {namespaces: {from: All}}`, or use `Selector`",
            );
    }
    Some(())
}

/// Checks that a `backendRef`'s Service and port exist, and that a cross-namespace reference is granted.
fn to_service<'t>(
    context: &ObjectContext<'_, 't>,
    route: &Object<'t>,
    backend: Node<'t>,
) -> Option<()> {
    let is_service = backend.text_at("kind").is_none_or(|kind| kind == "Service")
        && backend
            .text_at("group")
            .is_none_or(|group| group.is_empty());
    let node = backend.get("name").filter(|_| is_service)?;
    let name = node.text();
    let graph = context.graph();
    let namespace = backend
        .text_at("namespace")
        .or_else(|| route.namespace.clone());
    let named = graph.named(("", "Service"), namespace.as_deref(), &name);
    let services: Vec<_> = named.take(MAX_PER_NAME).collect();
    let Some((other, service)) = services.first() else {
        let wanted = ObjectRef::new(("", "Service"), namespace.as_deref(), &name);
        missing(context, context.index, node, wanted)?.case("backend");
        return Some(());
    };
    let ports = service.root.at("/spec/ports");
    if let Some(port) = backend.get("port") {
        let wanted = port.text();
        let has = |(_, service): &(usize, &Object)| has_port(service, &wanted);
        if !placeholder::is_placeholder(&wanted)
            && !services.iter().any(has)
            && !graph.is_patched_at(*other)
        {
            context
                .report(port, format!("Service `{name}` has no port `{wanted}`"))
                .case("port")
                .label(
                    (*other, ports.unwrap_or(graph.name_of(*other).node)),
                    "ports defined here",
                );
            return Some(());
        }
    }
    let there =
        namespace.filter(|there| route.namespace.as_ref().is_some_and(|own| own != there))?;
    if !is_granted(context, route, &there) && !graph.is_patched_at(context.index) {
        let message = format!("{route} needs a ReferenceGrant for Service `{there}/{name}`");
        context
            .report(node, message)
            .case("grant")
            .confidence(if context.graph().is_complete() {
                Confidence::Certain
            } else {
                Confidence::Likely
            })
            .severity(Severity::Warning)
            .label(context.name_of(*other), "Service defined here");
    }
    Some(())
}

/// Whether a Service has the port. The ports behind an `ExternalName` are unknown.
fn has_port(service: &Object, wanted: &str) -> bool {
    let kind = service.root.text_at("/spec/type");
    let mut ports = service
        .root
        .items_at("/spec/ports")
        .filter_map(|port| port.get("port"));
    kind.as_deref() == Some("ExternalName")
        || ports.any(|port| port.text() == wanted || placeholder::is_placeholder(&port.text()))
}

/// Whether a ReferenceGrant allows routes of this kind and namespace.
fn is_granted(context: &ObjectContext, route: &Object, there: &str) -> bool {
    let graph = context.graph();
    let mut grants = graph
        .of_kind((GROUP, "ReferenceGrant"), Some(there))
        .take(MAX_TARGETS);
    grants.any(|(_, grant)| {
        grant.root.items_at("/spec/from").any(|from| {
            let namespace = from.text_at("namespace");
            from.text_at("kind").is_some_and(|kind| kind == route.kind)
                && namespace.is_some_and(|namespace| {
                    Some(&*namespace) == route.namespace.as_deref()
                        || placeholder::is_placeholder(&namespace)
                })
        })
    })
}
