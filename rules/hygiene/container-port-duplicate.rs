//! Ports, port names and container names that a pod has twice.

use std::borrow::Cow;

use rustc_hash::FxHashMap;
use seaworthy_base::value::placeholder;
use seaworthy_engine::{ViolationBuilder, WorkloadContext};
use seaworthy_model::{Container, ContainerKind, defaults};
use seaworthy_yaml::Node;

/// The first port of each name.
type PortsByName<'t> = FxHashMap<Cow<'t, str>, Node<'t>>;

/// The first port of each number and protocol, with its container.
type Numbers<'t> = FxHashMap<(i64, Cow<'t, str>), (Node<'t>, Cow<'t, str>)>;

pub(crate) fn check(context: &WorkloadContext) {
    let mut containers = FxHashMap::default();
    let mut names = PortsByName::default();
    let mut numbers = Numbers::default();
    let object = context.object;
    for container in context.pod.containers() {
        if let Some(node) = container.node.get("name").filter(is_known)
            && let Some(earlier) = containers.insert(node.text(), node)
        {
            let text = node.text();
            let message = format!("{object} has two containers named `{text}`");
            violation(context, "container-name", node, earlier, message);
            continue;
        }
        // Init containers exit before the others listen.
        let listens = matches!(
            container.kind,
            ContainerKind::Regular | ContainerKind::Sidecar
        );
        let mut own = PortsByName::default();
        for port in container.node.items_at("ports") {
            if name(context, container, port, &mut own).is_none() && listens {
                name_across(context, container, port, &mut names);
            }
            if listens {
                number(context, container, port, &mut numbers);
            }
        }
    }
}

fn is_known(node: &Node) -> bool {
    !placeholder::is_placeholder(&node.text())
}

/// A name that an earlier port of the same container has.
fn name<'c, 't>(
    context: &'c WorkloadContext<'_, 't>,
    container: Container<'t>,
    port: Node<'t>,
    own: &mut PortsByName<'t>,
) -> Option<ViolationBuilder<'c>> {
    let node = port.get("name").filter(is_known)?;
    let name = node.text();
    let Some(earlier) = own.get(&name) else {
        own.insert(name, node);
        return None;
    };
    let message = format!(
        "container `{}` has two ports named `{name}`",
        container.name()
    );
    Some(violation(context, "name", node, *earlier, message).container(container))
}

/// Reports a port name that two containers use, if a Service targets it.
fn name_across<'t>(
    context: &WorkloadContext<'_, 't>,
    container: Container<'t>,
    port: Node<'t>,
    names: &mut PortsByName<'t>,
) -> Option<()> {
    let node = port.get("name").filter(is_known)?;
    let name = node.text();
    let Some(earlier) = names.get(&name) else {
        names.insert(name, node);
        return None;
    };
    if !is_targeted(context, &name) {
        return None;
    }
    let object = context.object;
    let message =
        format!("{object} has two ports named `{name}`, and a Service uses only the first");
    violation(context, "name-across", node, *earlier, message).container(container);
    Some(())
}

/// Whether a Service that selects the pod targets this port name.
fn is_targeted(context: &WorkloadContext, name: &str) -> bool {
    let services = context.graph().services_of(context.workload);
    let mut ports = services
        .filter_map(|edge| context.objects[edge.from.object].root.at("/spec/ports"))
        .flat_map(Node::items);
    ports.any(|port| {
        port.get("targetPort")
            .is_some_and(|target| target.text() == name)
    })
}

fn number<'t>(
    context: &WorkloadContext<'_, 't>,
    container: Container<'t>,
    port: Node<'t>,
    numbers: &mut Numbers<'t>,
) -> Option<()> {
    let node = port.get("containerPort")?;
    let protocol = port
        .get("protocol")
        .map_or(defaults::PROTOCOL.into(), Node::text);
    let key = (node.as_i64()?, protocol);
    let Some((earlier, owner)) = numbers.get(&key) else {
        numbers.insert(key, (node, container.name()));
        return None;
    };
    if *owner == container.name() {
        return None;
    }
    let (object, key) = (context.object, &key.0);
    let message = format!("two containers of {object} declare port `{key}`");
    context
        .report(node, message)
        .case("number")
        .container(container)
        .label(*earlier, format!("already used by container `{owner}`"));
    Some(())
}

fn violation<'c>(
    context: &'c WorkloadContext,
    case: &str,
    node: Node,
    earlier: Node,
    message: String,
) -> ViolationBuilder<'c> {
    context
        .report(node, message)
        .case(case)
        .label(earlier, "name first used here")
}
