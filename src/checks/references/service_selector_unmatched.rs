//! Services that send requests to nobody.

use super::unmatched::unmatched;
use crate::finding::Violation;
use crate::manifest::{Object, Selector};
use crate::rule::{Anchor, Subject, of_case};
use crate::yaml::Node;

pub(super) fn check(subject: &Subject<'_, '_>, out: &mut Vec<Violation>) {
    let Some((index, _)) = subject.object else {
        return;
    };
    let spec = subject.node.get("spec");
    let is_alias = spec
        .and_then(|spec| spec.get("type"))
        .is_some_and(|kind| kind.text() == "ExternalName");
    let node = spec.and_then(|spec| spec.get("selector"));
    let (Some(node), Some(selector)) = (node, Selector::of_map(node)) else {
        let is_empty = node.is_none_or(Node::is_empty) && !is_alias;
        out.extend(is_empty.then(|| unserved(subject)).flatten());
        return;
    };
    let is_selecting = || subject.set.graph().workloads_of(index).next().is_some();
    if !is_alias && !is_of_system_pods(node) && !is_selecting() {
        out.extend(unmatched(subject, node, Some(node), &selector));
    }
}

/// A Service without a selector, whose endpoints somebody has to write, and that are not in the set.
fn unserved(subject: &Subject<'_, '_>) -> Option<Violation> {
    let (_, service) = subject.object?;
    let graph = subject.set.graph();
    let namespace = service.namespace.as_deref();
    let mut written = graph.named(("", "Endpoints"), namespace, &service.name);
    let mut slices = graph.of_kind(("discovery.k8s.io", "EndpointSlice"), namespace);
    let is_of_it = |slice: &Object<'_>| {
        let name = slice
            .root
            .at("/metadata/labels")
            .and_then(|it| it.get(SERVICE));
        name.is_some_and(|name| name.text() == service.name)
    };
    if written.next().is_some() || slices.any(|(_, slice)| is_of_it(slice)) {
        return None;
    }
    let mark = Anchor::Missing {
        parent: subject.node.get("spec").unwrap_or(subject.node),
        field: "selector",
    };
    let message = "Service has no selector, and its endpoints are in none of the files";
    Some(of_case("no-selector", subject.violation(mark, message)))
}

/// The label that says whose endpoints a slice holds.
const SERVICE: &str = "kubernetes.io/service-name";

/// Labels of pods that the cluster itself brings.
fn is_of_system_pods(selector: Node<'_>) -> bool {
    ["k8s-app", "component"]
        .iter()
        .filter_map(|key| selector.get(key))
        .any(|value| value.text().starts_with("kube-") || value.text() == "etcd")
}
