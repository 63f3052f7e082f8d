//! Liveness probes that fail together with the readiness probe.

use std::borrow::Cow;

use seaworthy_engine::{Anchor, ContainerContext};
use seaworthy_yaml::Node;

use super::probe::failure_seconds;

pub(crate) fn check(context: &ContainerContext) -> Option<()> {
    let probe = |name| {
        context
            .node
            .get(name)
            .and_then(|probe| Some((probe, handler(context.node, probe)?)))
    };
    let (liveness, restarts) = probe("livenessProbe")?;
    let (readiness, serves) = probe("readinessProbe")?;
    let (failure_seconds, other) = (failure_seconds(liveness)?, failure_seconds(readiness)?);
    if restarts != serves || failure_seconds > other {
        return None;
    }
    let case = match &restarts {
        Handler::Exec(command) if !is_grpc_client(command) => "exec",
        _ => "http-tcp-grpc",
    };
    let name = context.name();
    let message = format!("container `{name}` uses the same check for liveness and readiness");
    context
        .report(Anchor::Key(liveness), message)
        .case(case)
        .label(Anchor::Key(readiness), "the same check");
    Some(())
}

/// A probe's handler, with defaults and named ports resolved for comparison.
#[derive(PartialEq, Eq)]
enum Handler<'t> {
    Http {
        path: Cow<'t, str>,
        port: Cow<'t, str>,
        scheme: Cow<'t, str>,
        host: Cow<'t, str>,
        headers: Vec<(Cow<'t, str>, Cow<'t, str>)>,
    },
    Tcp {
        port: Cow<'t, str>,
        host: Cow<'t, str>,
    },
    Grpc {
        port: Cow<'t, str>,
        service: Cow<'t, str>,
    },
    Exec(Vec<Cow<'t, str>>),
}

/// Whether the command is the gRPC health client that predates native gRPC probes.
fn is_grpc_client(command: &[Cow<'_, str>]) -> bool {
    let program = command
        .first()
        .map_or("", |program| program.rsplit('/').next().unwrap_or_default());
    program.replace('-', "_").starts_with("grpc_health_probe")
}

fn handler<'t>(container: Node<'t>, probe: Node<'t>) -> Option<Handler<'t>> {
    let text = |of: Node<'t>, key, default| of.get(key).map_or(Cow::Borrowed(default), Node::text);
    if let Some(http) = probe.get("httpGet") {
        let headers = http.items_at("httpHeaders");
        Some(Handler::Http {
            path: text(http, "path", "/"),
            port: port(container, http)?,
            scheme: text(http, "scheme", "HTTP"),
            host: text(http, "host", ""),
            headers: headers
                .map(|header| (text(header, "name", ""), text(header, "value", "")))
                .collect(),
        })
    } else if let Some(tcp) = probe.get("tcpSocket") {
        Some(Handler::Tcp {
            port: port(container, tcp)?,
            host: text(tcp, "host", ""),
        })
    } else if let Some(grpc) = probe.get("grpc") {
        Some(Handler::Grpc {
            port: port(container, grpc)?,
            service: text(grpc, "service", ""),
        })
    } else {
        let command = probe.get("exec")?.get("command")?;
        Some(Handler::Exec(command.items().map(Node::text).collect()))
    }
}

/// The port's number, for a name that the container declares; else the port as written.
fn port<'t>(container: Node<'t>, handler: Node<'t>) -> Option<Cow<'t, str>> {
    let written = handler.get("port")?.text();
    let mut ports = container.items_at("ports");
    let named = ports.find(|port| port.get("name").is_some_and(|name| name.text() == written));
    let number = named
        .and_then(|port| port.get("containerPort"))
        .map(Node::text);
    Some(number.unwrap_or(written))
}
