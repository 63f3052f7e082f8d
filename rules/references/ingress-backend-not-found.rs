//! Ingresses that send requests to a Service, or a port of one, that does not exist.

use seaworthy_base::value::placeholder;
use seaworthy_engine::ObjectContext;
use seaworthy_model::Object;
use seaworthy_model::graph::{ObjectRef, only_redirects};
use seaworthy_yaml::Node;

use super::missing::{missing, missing_in_chart};
use super::{MAX_PER_NAME, MAX_TARGETS};

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let spec = context
        .node
        .get("spec")
        .filter(|_| !only_redirects(context.object))?;
    let rules = spec.items_at("rules");
    let paths = rules.filter_map(|rule| rule.at("/http/paths"));
    let backends = paths
        .flat_map(Node::items)
        .filter_map(|path| path.get("backend"));
    let default = spec.get("defaultBackend").or_else(|| spec.get("backend"));
    for backend in backends.chain(default).take(MAX_TARGETS) {
        if let Some((name, port)) = named(backend) {
            evaluate(context, name, port);
        }
    }
    Some(())
}

/// Returns a backend's Service name and port, in the current or the pre-v1 format.
fn named(backend: Node<'_>) -> Option<(Node<'_>, Option<Node<'_>>)> {
    match backend.get("service") {
        Some(service) => {
            let port = service.get("port");
            let port = port.and_then(|port| port.get("number").or_else(|| port.get("name")));
            Some((service.get("name")?, port))
        }
        None => Some((backend.get("serviceName")?, backend.get("servicePort"))),
    }
}

fn evaluate<'t>(
    context: &ObjectContext<'_, 't>,
    node: Node<'t>,
    port: Option<Node<'t>>,
) -> Option<()> {
    let name = node.text();
    // The AWS controller reads such a backend from an annotation.
    let is_annotated = port.is_some_and(|port| port.text() == "use-annotation");
    if is_annotated || is_virtual(context.object, &name) {
        return None;
    }
    let graph = context.graph();
    let namespace = context.object.namespace.as_deref();
    let services: Vec<_> = graph
        .named(("", "Service"), namespace, &name)
        .take(MAX_PER_NAME)
        .collect();
    let Some((first, service)) = services.first() else {
        let wanted = ObjectRef::new(("", "Service"), namespace, &name);
        if !missing_in_chart(context, context.index, node, wanted) {
            missing(context, context.index, node, wanted);
        }
        return Some(());
    };
    let port = port?;
    let text = port.text();
    let has = |(_, service): &(usize, &Object)| has_port(service, &text);
    if placeholder::is_placeholder(&text) || services.iter().any(has) || graph.is_patched_at(*first)
    {
        return None;
    }
    let ports = service.root.at("/spec/ports");
    context
        .report(port, format!("Service `{name}` has no port `{text}`"))
        .case("port")
        .label(
            (*first, ports.unwrap_or(graph.name_of(*first).node)),
            "ports defined here",
        );
    Some(())
}

/// Whether an annotation defines an action or backend with this name.
fn is_virtual(object: &Object, name: &str) -> bool {
    [
        "alb.ingress.kubernetes.io/actions.",
        "alb.ingress.kubernetes.io/conditions.",
    ]
    .iter()
    .any(|prefix| object.annotation(&format!("{prefix}{name}")).is_some())
}

/// Whether a Service has the port, by number or name. The ports behind an `ExternalName` are unknown.
fn has_port(service: &Object, wanted: &str) -> bool {
    let spec = service.root.get("spec");
    let is_alias = spec
        .and_then(|spec| spec.get("type"))
        .is_some_and(|kind| kind.text() == "ExternalName");
    let ports = spec.and_then(|spec| spec.get("ports"));
    let mut ports = ports.into_iter().flat_map(Node::items);
    is_alias
        || ports.any(|port| {
            ["port", "name"].iter().any(|key| {
                let value = port.get(key).map(Node::text);
                value.is_some_and(|value| value == wanted || placeholder::is_placeholder(&value))
            })
        })
}
