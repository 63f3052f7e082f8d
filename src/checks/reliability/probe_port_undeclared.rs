//! Probes and hooks that go to a port which the container does not declare.

use crate::manifest::Object;
use crate::rule::ContainerContext;
use crate::value::placeholder;
use crate::yaml::{Node, Scalar};

/// Where a container says that it is to be asked over the network, and what that is called.
const HANDLERS: &[(&str, &str)] = &[
    ("/livenessProbe", "liveness probe"),
    ("/readinessProbe", "readiness probe"),
    ("/startupProbe", "startup probe"),
    ("/lifecycle/postStart", "`postStart` hook"),
    ("/lifecycle/preStop", "`preStop` hook"),
];

pub(crate) fn check(context: &ContainerContext) {
    // The operator of a custom resource may add ports of its own.
    let is_plain = |object: &Object<'_>| object.is_builtin() || object.is_deployment_config();
    if !is_plain(context.object)
        || names(context.node).any(|name| placeholder::is_unknown(&name.text()))
    {
        return;
    }
    for (pointer, what) in HANDLERS {
        let Some(handler) = context.node.at(pointer) else {
            continue;
        };
        let ports = ["httpGet", "tcpSocket", "grpc"]
            .into_iter()
            .filter_map(|kind| handler.get(kind)?.get("port"));
        for port in ports {
            match port_name(port) {
                Some(name) if names(context.node).all(|declared| declared.text() != name) => {
                    violation(context, port, &name, what);
                }
                Some(_) => {}
                None => {
                    numeric(context, port, what);
                }
            }
        }
    }
}

/// A number that stands in no port of the container: nothing fails, as the list of ports is for readers.
fn numeric<'t>(context: &ContainerContext<'_, 't>, port: Node<'t>, what: &str) -> Option<()> {
    let number = port.as_i64()?;
    let ports = context.node.items_at("ports");
    let mut ports = ports.filter(|port| !is_datagram(*port));
    if ports.any(|declared| may_be(declared, number)) {
        return None;
    }
    let container = context.name();
    let message = format!(
        "the {what} of container `{container}` goes to port {number}, which the container does not declare"
    );
    context.report(port, message).case("numeric");
    Some(())
}

/// Whether a port speaks another protocol than probes do.
fn is_datagram(port: Node<'_>) -> bool {
    let protocol = port.text_at("protocol");
    protocol.is_some_and(|protocol| matches!(&*protocol, "UDP" | "SCTP"))
}

fn may_be(declared: Node<'_>, number: i64) -> bool {
    declared
        .get("containerPort")
        .is_some_and(|own| own.as_i64().is_none_or(|own| own == number))
}

/// The text of a port that is given by name. A number in quotes is refused by the server as what it is.
fn port_name(port: Node<'_>) -> Option<String> {
    let Scalar::Str(name) = port.scalar() else {
        return None;
    };
    let is_name =
        name.bytes().any(|byte| byte.is_ascii_alphabetic()) && !placeholder::is_unknown(&name);
    is_name.then(|| name.into_owned())
}

/// The names of a container's ports.
fn names(container: Node<'_>) -> impl Iterator<Item = Node<'_>> {
    let ports = container.items_at("ports");
    ports.filter_map(|port| port.get("name"))
}

fn violation<'t>(context: &ContainerContext<'_, 't>, port: Node<'t>, name: &str, what: &str) {
    let container = context.name();
    if let Some((other, node)) = elsewhere(context, name) {
        let message = format!(
            "the {what} of container `{container}` goes to port `{name}`, which only container `{other}` declares"
        );
        context
            .report(port, message)
            .case("named")
            .label(node, "a name is known inside its container only");
    } else {
        let message = format!(
            "the {what} of container `{container}` goes to port `{name}`, which the container does not declare"
        );
        context
            .report(port, message)
            .case("named")
            .label_each(names(context.node), "a port it declares");
    }
}

/// Another container of the pod that declares the name.
fn elsewhere<'t>(context: &ContainerContext<'_, 't>, name: &str) -> Option<(String, Node<'t>)> {
    let mut containers = context.pod.containers();
    containers.find_map(|other| {
        let node = names(other.node).find(|declared| declared.text() == name)?;
        Some((other.name().into_owned(), node))
    })
}
