//! Workloads that select each other's pods, and Services that mix two workloads.

use seaworthy_base::finding::Severity;
use seaworthy_engine::{ObjectContext, label_in};
use seaworthy_model::{Selector, Workload};
use seaworthy_yaml::Node;

use super::MAX_TARGETS;
use super::alternatives::unless_alternatives;

/// Controllers that keep a number of pods.
const CONTROLLERS: &[&str] = &[
    "DaemonSet",
    "Deployment",
    "ReplicaSet",
    "ReplicationController",
    "Rollout",
    "StatefulSet",
];

pub(crate) fn check(context: &ObjectContext) {
    if context.object.is("", "Service") {
        mixed(context);
    } else if let Some(own) = context.as_workload() {
        mutual(context, own);
    }
}

/// Reports an earlier workload in the namespace whose selector overlaps in both directions.
fn mutual<'t>(context: &ObjectContext<'_, 't>, own: Workload<'_, 't>) -> Option<()> {
    let (node, selector) = selector_of(own)?;
    if own.object.is_controlled() {
        return None;
    }
    let namespace = own.object.namespace.as_deref();
    let chosen = context.graph().chosen(&selector, namespace);
    let mut earlier = chosen
        .take(MAX_TARGETS)
        .filter(|other| other.index < own.index);
    let other = earlier.find(|other| {
        let selector = selector_of(*other);
        let labels = own.pod.labels();
        let label = |key: &str| labels?.get(key).map(Node::text);
        selector.is_some_and(|(_, selector)| selector.matches(label))
            && !is_elsewhere(own, *other)
            && !other.object.is_controlled()
            && !is_same(own, *other)
    })?;
    if super::unmatched::is_open(&selector) {
        return None;
    }
    let what = other.object.to_string();
    let violation = context
        .report(
            node,
            format!("{} and {what} select each other's pods", context.object),
        )
        .case("workload")
        .label(context.name_of(other.index), format!("{what} defined here"));
    let both = (own.index, other.index);
    unless_alternatives(context, both, violation);
    Some(())
}

fn selector_of<'t>(workload: Workload<'_, 't>) -> Option<(Node<'t>, Selector<'t>)> {
    if !CONTROLLERS.contains(&&*workload.object.kind) {
        return None;
    }
    let node = workload.object.root.at("/spec/selector")?;
    let selector = match &*workload.object.kind {
        "ReplicationController" => Selector::from_map(Some(node)),
        _ => Selector::new(Some(node)),
    };
    Some((node, selector.filter(|one| one.keys().next().is_some())?))
}

/// Whether two workloads run on different nodes, like one DaemonSet per operating system.
fn is_elsewhere(one: Workload, other: Workload) -> bool {
    let nodes = |workload: Workload| {
        let selector = workload.pod.spec.get("nodeSelector").map(text_of);
        let affinity = workload.pod.spec.at("/affinity/nodeAffinity").map(text_of);
        (selector, affinity)
    };
    one.object.kind == "DaemonSet" && other.object.kind == "DaemonSet" && nodes(one) != nodes(other)
}

fn text_of(node: Node) -> String {
    node.raw().split_whitespace().collect()
}

/// Whether both define the same object.
fn is_same(one: Workload, other: Workload) -> bool {
    one.object.kind == other.object.kind && one.object.name == other.object.name
}

/// Reports a Service that selects two workloads with different ports.
fn mixed(context: &ObjectContext) -> Option<()> {
    let index = context.index;
    let edges = context.graph().workloads_of(index).take(MAX_TARGETS);
    let mut serving = edges
        .filter_map(|edge| Some((edge, context.workload(edge.to.object)?)))
        .filter(|(_, workload)| workload.is_long_running() && !has_track(*workload));
    let (first_edge, first) = serving.next()?;
    let own = reached(context.node, first);
    let (edge, other) = serving.find(|(_, other)| {
        other.object.name != first.object.name && reached(context.node, *other) != own
    })?;
    let label = |index, node, workload: Workload| {
        let words = format!("the pods of {}", workload.object);
        label_in(context, index, node, words)
    };
    let message = format!(
        "{} selects both `{}` and `{}`, which have different ports",
        context.object, first.object.name, other.object.name
    );
    context
        .report(edge.from.node, message)
        .case("service")
        .severity(Severity::Info)
        .labels([label(first.index, first_edge.to.node, first)])
        .labels([label(other.index, edge.to.node, other)]);
    Some(())
}

/// Returns which Service ports the workload declares, or all if it declares no ports.
///
/// A named port reaches only pods that declare it.
fn reached(service: Node, workload: Workload) -> Vec<bool> {
    let containers = workload.pod.containers();
    let declared = containers.filter_map(|container| container.node.get("ports"));
    let declared: Vec<_> = declared.flat_map(Node::items).collect();
    let ports = service.items_at("/spec/ports");
    let targets = ports.filter_map(|port| port.get("targetPort").or_else(|| port.get("port")));
    let is_declared = |target: Node| {
        let mut own = declared
            .iter()
            .flat_map(|port| [port.get("name"), port.get("containerPort")]);
        let is_name = target.as_i64().is_none();
        is_name
            || declared.is_empty()
            || own.any(|own| own.is_some_and(|own| own.text() == target.text()))
    };
    targets.map(is_declared).collect()
}

/// Whether its pods are one of two versions that serve side by side.
fn has_track(workload: Workload) -> bool {
    let labels = workload.pod.labels();
    let is_version = |key: &&str| labels.is_some_and(|labels| labels.get(key).is_some());
    ["track", "version", "release-track"].iter().any(is_version)
}
