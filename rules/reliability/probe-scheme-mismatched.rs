//! HTTP probes on HTTPS ports.

use seaworthy_engine::ContainerContext;
use seaworthy_yaml::Node;

/// The probes, with their names in messages.
const PROBES: &[(&str, &str)] = &[
    ("/livenessProbe/httpGet", "liveness probe"),
    ("/readinessProbe/httpGet", "readiness probe"),
    ("/startupProbe/httpGet", "startup probe"),
];

pub(crate) fn check(context: &ContainerContext) {
    for (pointer, what) in PROBES {
        let Some(asked) = context.node.at(pointer) else {
            continue;
        };
        let Some(port) = asked.get("port").filter(|_| asked.get("scheme").is_none()) else {
            continue;
        };
        let declared = declared(context.node, &port.text());
        let name = declared
            .and_then(|declared| declared.get("name"))
            .map(Node::text);
        let waits_for_tls = match &name {
            Some(name) => is_https(name),
            None => matches!(&*port.text(), "443" | "8443") || is_https(&port.text()),
        };
        if waits_for_tls {
            violation(context, port, what, declared);
        }
    }
}

/// `https`, `https-metrics`, `admin-https`.
fn is_https(name: &str) -> bool {
    name.split('-').any(|word| word.starts_with("https"))
}

/// The port of the container that has this number or name.
fn declared<'t>(container: Node<'t>, port: &str) -> Option<Node<'t>> {
    let mut ports = container.items_at("ports");
    ports.find(|declared| {
        ["containerPort", "name"].iter().any(|field| {
            declared
                .get(field)
                .is_some_and(|value| value.text() == port)
        })
    })
}

fn violation(context: &ContainerContext, port: Node, what: &str, declared: Option<Node>) {
    let message = format!(
        "{what} of container `{}` uses HTTP on the HTTPS port `{}`",
        context.name(),
        port.text()
    );
    let named =
        declared.and_then(|declared| Some((declared.get("containerPort")?, declared.get("name")?)));
    let label = named.map(|(number, name)| {
        let words = format!("port named `{}` here", name.text());
        context.label(number, words)
    });
    context.report(port, message).labels(label);
}
