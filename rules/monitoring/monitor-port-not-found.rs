//! Monitors that refer to a missing port.

use std::borrow::Cow;

use seaworthy_base::value::{near, placeholder};
use seaworthy_engine::SetContext;
use seaworthy_model::ObjectSet;
use seaworthy_yaml::Node;

use super::monitors::{Monitor, ScrapeKind, with_targets};

pub(crate) fn check(context: &SetContext) {
    let Some((monitors, targets)) = with_targets(context) else {
        return;
    };
    for monitor in &monitors {
        let selected = targets.selected(monitor);
        // An empty selector also matches objects outside the set.
        let mut places = selected.iter().copied().chain([monitor.index]);
        let is_patched = places.any(|place| context.graph().is_patched_at(place));
        if is_patched || selected.is_empty() || monitor.selector.equalities().next().is_none() {
            continue;
        }
        for endpoint in monitor.endpoints() {
            evaluate(context, monitor, endpoint, &selected);
        }
    }
}

fn evaluate(
    context: &SetContext,
    monitor: &Monitor,
    endpoint: Node,
    selected: &[usize],
) -> Option<()> {
    let (node, names) = match (monitor.scraped, endpoint.get("port")) {
        (ScrapeKind::Services, Some(port)) => (port, service_ports(context, selected)),
        (ScrapeKind::Pods, Some(port)) => (port, pod_ports(context, selected)?),
        (_, None) => {
            let target = endpoint
                .get("targetPort")
                .filter(|target| target.as_i64().is_none())?;
            let pods = match monitor.scraped {
                ScrapeKind::Services => pods_of(context, selected)?,
                ScrapeKind::Pods => selected.to_vec(),
            };
            (target, pod_ports(context, &pods)?)
        }
    };
    let wanted = node.text();
    let is_unknown = |text: &str| placeholder::is_placeholder(text) || text.contains("$(");
    if is_unknown(&wanted)
        || names.is_empty()
        || names.iter().any(|name| *name == wanted || is_unknown(name))
    {
        return None;
    }
    // A monitor for a whole cluster lists every name that its targets might use.
    let is_scraped = || {
        monitor
            .endpoints()
            .take(16)
            .any(|other| names.contains(&other.text_or_empty("port")))
    };
    if context.objects[monitor.index]
        .root
        .is_true("/spec/namespaceSelector/any")
        && is_scraped()
    {
        return None;
    }
    let first = *selected.first()?;
    let object = &context.objects[first];
    let message = format!("{object} has no port named `{wanted}`, so it is not scraped");
    let near = near::within(&wanted, names.iter().map(|name| &**name), 2);
    let all: Vec<_> = names.iter().map(|name| format!("`{name}`")).collect();
    let help = match near {
        Some(near) => format!("use an existing port: `{near}`"),
        None => format!("use an existing port: {}", all.join(", ")),
    };
    context
        .report((monitor.index, node), message)
        .label(context.name_of(first), "selected by the monitor")
        .help(help);
    Some(())
}

/// Returns the port names of Services.
fn service_ports<'t>(set: &ObjectSet<'t>, services: &[usize]) -> Vec<Cow<'t, str>> {
    let ports = services
        .iter()
        .filter_map(|&index| set.objects[index].root.at("/spec/ports"));
    let mut names: Vec<_> = ports
        .flat_map(Node::items)
        .map(|port| port.text_or_empty("name"))
        .collect();
    names.sort_unstable();
    names.dedup();
    names
}

/// Returns the pods behind Services; `None` if any are outside the set.
fn pods_of(set: &ObjectSet, services: &[usize]) -> Option<Vec<usize>> {
    let mut found = Vec::new();
    for &service in services {
        let before = found.len();
        found.extend(
            set.graph()
                .workloads_of(service)
                .map(|edge| edge.to.object)
                .take(32),
        );
        if found.len() == before {
            return None;
        }
    }
    Some(found)
}

/// Returns the port names of pods; `None` if an operator or injector might add ports.
fn pod_ports<'t>(set: &ObjectSet<'t>, workloads: &[usize]) -> Option<Vec<Cow<'t, str>>> {
    let mut names = Vec::new();
    for &index in workloads {
        let workload = set.workload(index)?;
        if !workload.object.is_builtin() || is_injected(workload.pod.metadata) {
            return None;
        }
        for container in workload.pod.containers() {
            let ports = container.node.items_at("ports");
            names.extend(ports.filter_map(|port| port.text_at("name")));
        }
    }
    names.sort_unstable();
    names.dedup();
    Some(names)
}

/// Meshes add a container with ports of its own.
fn is_injected(metadata: Option<Node>) -> bool {
    let annotations = metadata.and_then(|metadata| metadata.get("annotations"));
    let mut keys = annotations
        .into_iter()
        .flat_map(Node::entries)
        .filter_map(Node::key_text);
    keys.any(|key| key.contains("inject"))
}
