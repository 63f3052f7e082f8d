//! Probes and hooks that use an undeclared port.

use seaworthy_base::value::placeholder;
use seaworthy_engine::ContainerContext;
use seaworthy_model::{ContainerKind, Object};
use seaworthy_yaml::{Node, Scalar};

/// The probes and hooks, with their names in messages.
const HANDLERS: &[(&str, &str)] = &[
    ("/livenessProbe", "liveness probe"),
    ("/readinessProbe", "readiness probe"),
    ("/startupProbe", "startup probe"),
    ("/lifecycle/postStart", "`postStart` hook"),
    ("/lifecycle/preStop", "`preStop` hook"),
];

pub(crate) fn check(context: &ContainerContext) {
    // An operator might add ports to its custom resource's pods.
    let is_plain = |object: &Object| object.is_builtin() || object.is_deployment_config();
    if !is_plain(context.object)
        || names(context.node).any(|name| placeholder::is_placeholder(&name.text()))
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
                    numeric(context, port, what, handler.get("tcpSocket").is_some());
                }
            }
        }
    }
}

/// Reports an undeclared port number. It works, because declarations are informational.
fn numeric(context: &ContainerContext, port: Node, what: &str, is_tcp: bool) -> Option<()> {
    let number = port.as_i64()?;
    let ports = context.node.items_at("ports");
    let mut ports = ports.filter(|port| !is_datagram(*port));
    if ports.any(|declared| may_be(declared, number)) {
        return None;
    }
    let container = context.name();
    if let Some(listening) = listens_elsewhere(context, number, is_tcp) {
        let message = format!(
            "{what} of container `{container}` uses port {number}, but it listens on {}",
            listening.text()
        );
        context
            .report(port, message)
            .case("mismatched")
            .likely()
            .label(listening, "declared here");
        return Some(());
    }
    let message = format!("{what} of container `{container}` uses the undeclared port {number}");
    context.report(port, message).case("numeric");
    Some(())
}

/// Whether a port uses a protocol that probes do not support.
fn is_datagram(port: Node) -> bool {
    let protocol = port.text_at("protocol");
    protocol.is_some_and(|protocol| matches!(&*protocol, "UDP" | "SCTP"))
}

fn may_be(declared: Node, number: i64) -> bool {
    declared
        .get("containerPort")
        .is_some_and(|own| own.as_i64().is_none_or(|own| own == number))
}

/// Returns the name of a named port. A quoted number is invalid and is not treated as a name.
fn port_name(port: Node) -> Option<String> {
    let Scalar::Str(name) = port.scalar() else {
        return None;
    };
    let is_name =
        name.bytes().any(|byte| byte.is_ascii_alphabetic()) && !placeholder::is_placeholder(&name);
    is_name.then(|| name.into_owned())
}

/// The names of a container's ports.
fn names(container: Node<'_>) -> impl Iterator<Item = Node<'_>> {
    let ports = container.items_at("ports");
    ports.filter_map(|port| port.get("name"))
}

fn violation(context: &ContainerContext, port: Node, name: &str, what: &str) {
    let container = context.name();
    if let Some((other, node)) = elsewhere(context, name) {
        let message =
            format!("{what} of container `{container}` uses port `{name}` of container `{other}`");
        context
            .report(port, message)
            .case("named")
            .label(node, "declared in another container");
    } else {
        let message =
            format!("{what} of container `{container}` uses the undeclared port `{name}`");
        context
            .report(port, message)
            .case("named")
            .label_each(names(context.node), "declared port");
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

/// The only declared port, if the probed number is a typo of it or the arguments confirm it. Many programs have an undeclared port
/// for health checks, usually next to the declared one. A TCP probe has no use for such a port.
fn listens_elsewhere<'t>(
    context: &ContainerContext<'_, 't>,
    probed: i64,
    is_tcp: bool,
) -> Option<Node<'t>> {
    let ports = context.node.get("ports").filter(|ports| ports.len() == 1)?;
    let port = ports.items().next()?;
    let declared = port.get("containerPort")?;
    let is_set = |number: i64| {
        let settings = context.node.each_of(["args", "command", "env"]);
        let mut numbers = settings.flat_map(|node| node.raw().split(|c: char| !c.is_ascii_digit()));
        numbers.any(|digits| digits.parse() == Ok(number))
    };
    let digits = |number: i64| {
        let mut digits = number.to_string().into_bytes();
        digits.sort_unstable();
        digits
    };
    let number = declared.as_i64()?;
    let is_main = port
        .text_at("name")
        .is_none_or(|name| matches!(&*name, "http" | "web"));
    let is_wrong = digits(number) == digits(probed)
        || is_main && is_set(number) && (is_tcp || number.abs_diff(probed) > 2);
    let is_alone = context
        .pod
        .containers()
        .all(|other| other.kind == ContainerKind::Init || other.node.id() == context.node.id());
    (is_wrong && is_alone && number != probed && !is_set(probed)).then_some(declared)
}
