//! Ports, port names and container names that a pod has twice.

use std::borrow::Cow;

use rustc_hash::FxHashMap;

use crate::finding::Violation;
use crate::manifest::{Container, Role, Workload};
use crate::rule::{Anchor, Subject};
use crate::value::placeholder;
use crate::yaml::Node;

/// The first port of each name.
type Names<'t> = FxHashMap<Cow<'t, str>, Node<'t>>;

/// The first port of each number and protocol, with its container.
type Numbers<'t> = FxHashMap<(i64, Cow<'t, str>), (Node<'t>, Cow<'t, str>)>;

pub(super) fn check(subject: &Subject<'_, '_>, out: &mut Vec<Violation>) {
    let Some(workload) = subject.workload else {
        return;
    };
    let mut containers = FxHashMap::default();
    let mut names = Names::default();
    let mut numbers = Numbers::default();
    for container in workload.pod.containers() {
        if let Some(node) = container.node.get("name").filter(is_known)
            && let Some(earlier) = containers.insert(node.text(), node)
        {
            let message = format!("two containers of the pod are called `{}`", node.text());
            out.push(violation(subject, "container-name", node, earlier, message));
            continue;
        }
        // What runs before the others is gone when they listen.
        let listens = matches!(container.role, Role::Regular | Role::Sidecar);
        let mut own = Names::default();
        let ports = container.node.get("ports");
        for port in ports.into_iter().flat_map(Node::items) {
            if let Some(violation) = name(subject, container, port, &mut own) {
                out.push(violation);
            } else if listens {
                out.extend(name_across(subject, workload, container, port, &mut names));
            }
            if listens {
                out.extend(number(subject, container, port, &mut numbers));
            }
        }
    }
}

fn is_known(node: &Node<'_>) -> bool {
    !placeholder::is_unknown(&node.text())
}

/// A name that an earlier port of the same container has.
fn name<'t>(
    subject: &Subject<'_, 't>,
    container: Container<'t>,
    port: Node<'t>,
    own: &mut Names<'t>,
) -> Option<Violation> {
    let node = port.get("name").filter(is_known)?;
    let name = node.text();
    let Some(earlier) = own.get(&name) else {
        own.insert(name, node);
        return None;
    };
    let message = format!(
        "two ports of container `{}` are called `{name}`",
        container.name()
    );
    Some(Violation {
        container: Some(container.name().into_owned()),
        ..violation(subject, "name", node, *earlier, message)
    })
}

/// A name that a port of another container has, where a Service asks for it.
fn name_across<'t>(
    subject: &Subject<'_, 't>,
    workload: Workload<'_, 't>,
    container: Container<'t>,
    port: Node<'t>,
    names: &mut Names<'t>,
) -> Option<Violation> {
    let node = port.get("name").filter(is_known)?;
    let name = node.text();
    let Some(earlier) = names.get(&name) else {
        names.insert(name, node);
        return None;
    };
    if !is_asked_for(subject, workload, &name) {
        return None;
    }
    let message = format!(
        "ports of two containers are called `{name}`, and a Service that asks for it gets the first"
    );
    Some(Violation {
        container: Some(container.name().into_owned()),
        ..violation(subject, "name-across", node, *earlier, message)
    })
}

/// Whether a Service that selects the pod goes to a port by this name.
fn is_asked_for<'t>(subject: &Subject<'_, 't>, workload: Workload<'_, 't>, name: &str) -> bool {
    let set = subject.set;
    let services = set.graph().services_of(workload);
    let mut ports = services
        .filter_map(|edge| set.objects[edge.from.object].root.at("/spec/ports"))
        .flat_map(Node::items);
    ports.any(|port| {
        port.get("targetPort")
            .is_some_and(|target| target.text() == name)
    })
}

fn number<'t>(
    subject: &Subject<'_, 't>,
    container: Container<'t>,
    port: Node<'t>,
    numbers: &mut Numbers<'t>,
) -> Option<Violation> {
    let node = port.get("containerPort")?;
    let protocol = port.get("protocol").map_or("TCP".into(), Node::text);
    let key = (node.as_i64()?, protocol);
    let Some((earlier, owner)) = numbers.get(&key) else {
        numbers.insert(key, (node, container.name()));
        return None;
    };
    if *owner == container.name() {
        return None;
    }
    let message = format!("two containers listen on port `{}` of the pod", key.0);
    let label = subject.label(
        Anchor::Value(*earlier),
        format!("container `{owner}` has it already"),
    );
    Some(Violation {
        case: Some("number".into()),
        container: Some(container.name().into_owned()),
        labels: vec![label],
        ..subject.violation(Anchor::Value(node), message)
    })
}

fn violation<'t>(
    subject: &Subject<'_, 't>,
    case: &str,
    node: Node<'t>,
    earlier: Node<'t>,
    message: String,
) -> Violation {
    Violation {
        case: Some(case.into()),
        labels: vec![subject.label(Anchor::Value(earlier), "of this name already")],
        ..subject.violation(Anchor::Value(node), message)
    }
}
