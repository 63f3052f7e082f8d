//! Servers that listen only on the loopback address, although a probe or a Service connects to the pod's address.

use seaworthy_base::budget::MAX_COMPARED_EACH;
use seaworthy_engine::{Anchor, ContainerContext};
use seaworthy_yaml::Node;

const LOOPBACK: &[&str] = &["127.0.0.1", "localhost", "::1", "[::1]"];

/// Flags that set the address of a server. So does every flag with the word `bind` or `listen`.
const FLAGS: &[&str] = &[
    "addr",
    "address",
    "host",
    "http-addr",
    "http-address",
    "ip",
    "metrics-addr",
    "server.address",
];

/// A flag with its value, and the argument that has the value.
struct CommandFlag<'t> {
    name: String,
    value: String,
    node: Node<'t>,
}

pub(crate) fn check(context: &ContainerContext) -> Option<()> {
    let mut lists = context.node.each_of(["command", "args"]);
    let has_loopback = lists.any(|list| LOOPBACK.iter().any(|host| list.raw().contains(host)));
    if !has_loopback || context.pod.spec.is_true("hostNetwork") {
        return None;
    }
    let flags = flags(context.node)?;
    let addresses: Vec<_> = flags
        .iter()
        .filter(|flag| is_address(&flag.name))
        .take(MAX_COMPARED_EACH)
        .collect();
    let default_port = flags
        .iter()
        .find(|flag| matches!(&*flag.name, "port" | "server.port"));
    let endpoint = |flag: &CommandFlag| {
        let value = flag.value.rsplit("://").next().unwrap_or_default();
        let (host, port) = match value.rsplit_once(':').filter(|_| value != "::1") {
            Some((host, port)) => (host, port),
            None => (value, &*default_port?.value),
        };
        Some((LOOPBACK.contains(&host), port.parse::<i64>().ok()?))
    };
    for flag in &addresses {
        if let Some((true, port)) = endpoint(flag)
            && !flag.value.contains(',')
            && !addresses
                .iter()
                .any(|other| endpoint(other) == Some((false, port)))
        {
            evaluate(context, flag, port);
        }
    }
    Some(())
}

/// The port must be the container's own: the same flags tell a client where a sidecar listens.
fn evaluate<'t>(
    context: &ContainerContext<'_, 't>,
    flag: &CommandFlag<'t>,
    port: i64,
) -> Option<()> {
    let declared = |container: Node<'t>| {
        container
            .items_at("ports")
            .find(|it| it.int_at("containerPort") == Some(port))
    };
    let mut others = context
        .pod
        .containers()
        .filter(|other| other.node.id() != context.node.id());
    // A proxy can listen on the same port of the pod's address.
    if others.any(|other| declared(other.node).is_some()) {
        return None;
    }
    let own = declared(context.node);
    if own.is_none() && context.pod.running_containers().count() > 1 {
        return None;
    }
    let is_port = |node: &Node| {
        node.as_i64() == Some(port) || own.is_some_and(|own| own.has_text("name", &node.text()))
    };
    let probes = context
        .node
        .each_of(["startupProbe", "readinessProbe", "livenessProbe"]);
    let handlers = probes.flat_map(|probe| probe.each_of(["httpGet", "tcpSocket", "grpc"]));
    let mut probed = handlers
        .filter(|it| it.get("host").is_none())
        .filter_map(|it| it.get("port"));
    let by_service = || {
        context
            .graph()
            .services_of(context.workload)
            .find_map(|edge| {
                let ports = context.objects[edge.from.object]
                    .root
                    .items_at("/spec/ports");
                let mut targets = ports.filter_map(|it| it.get("targetPort").or(it.get("port")));
                Some((edge.from.object, targets.find(is_port)?, "Service"))
            })
    };
    let by_probe = probed
        .find(is_port)
        .map(|node| (context.index, node, "probe"));
    let (index, node, client) = by_probe.or_else(by_service)?;
    let message = format!(
        "{} listens only on `{}`, so its {client} cannot reach it",
        context.container, flag.value
    );
    context
        .report(Anchor::text_in(flag.node, &flag.value), message)
        .label((index, node), "connects to the pod's address");
    Some(())
}

fn is_address(flag: &str) -> bool {
    FLAGS.contains(&flag)
        || flag
            .split(['-', '_', '.'])
            .any(|word| matches!(word, "bind" | "listen"))
}

/// The flags of the container's program; `None` for a script with several commands, which can include clients.
fn flags(container: Node<'_>) -> Option<Vec<CommandFlag<'_>>> {
    let (mut flags, mut open) = (Vec::new(), None);
    for node in container.each_of(["command", "args"]).flat_map(Node::items) {
        let text = node.text();
        if text.trim().contains(['\n', ';', '&', '|']) {
            return None;
        }
        for word in text.split_whitespace() {
            let name = word
                .strip_prefix('-')
                .map(|name| name.trim_start_matches('-'));
            let (name, value) = match (
                name.map(|name| name.split_once('=').ok_or(name)),
                open.take(),
            ) {
                (Some(Ok((name, value))), _) => (name.to_owned(), value),
                (Some(Err(name)), _) => {
                    open = Some(name.to_owned());
                    continue;
                }
                (None, Some(name)) => (name, word),
                (None, None) => continue,
            };
            flags.push(CommandFlag {
                name,
                value: value.to_owned(),
                node,
            });
        }
    }
    Some(flags)
}
