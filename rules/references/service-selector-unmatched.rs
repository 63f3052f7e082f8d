//! Services that select no pods.

use seaworthy_engine::{Anchor, ObjectContext, ViolationBuilder};
use seaworthy_model::{Object, Selector};
use seaworthy_yaml::Node;

use super::unmatched::unmatched;

pub(crate) fn check(context: &ObjectContext) {
    let spec = context.node.get("spec");
    let is_alias = spec
        .and_then(|spec| spec.get("type"))
        .is_some_and(|kind| kind.text() == "ExternalName");
    let node = spec.and_then(|spec| spec.get("selector"));
    let (Some(node), Some(selector)) = (node, Selector::from_map(node)) else {
        let is_empty = node.is_none_or(Node::is_empty) && !is_alias;
        is_empty.then(|| unserved(context)).flatten();
        return;
    };
    let is_selecting = || context.graph().workloads_of(context.index).next().is_some();
    if !is_alias && !is_of_system_pods(node) && !is_selecting() {
        unmatched(context, node, Some(node), &selector);
    }
}

/// Reports a Service that has neither a selector nor endpoints in the set.
fn unserved<'c>(context: &'c ObjectContext) -> Option<ViolationBuilder<'c>> {
    let object = context.object;
    let service = context.object;
    let graph = context.graph();
    let namespace = service.namespace.as_deref();
    let mut written = graph.named(("", "Endpoints"), namespace, &service.name);
    let mut slices = graph.of_kind(("discovery.k8s.io", "EndpointSlice"), namespace);
    let is_of_it = |slice: &Object| {
        let name = slice
            .root
            .at("/metadata/labels")
            .and_then(|it| it.get(SERVICE));
        name.is_some_and(|name| name.text() == service.name)
    };
    if written.next().is_some() || slices.any(|(_, slice)| is_of_it(slice)) {
        return None;
    }
    let mark = Anchor::missing(context.node.get("spec").unwrap_or(context.node), "selector");
    let message = format!("{object} has no selector and no endpoints in the checked files");
    Some(context.report(mark, message).case("no-selector"))
}

/// The label that links an EndpointSlice to its Service.
const SERVICE: &str = "kubernetes.io/service-name";

/// Whether the selector targets built-in system pods.
fn is_of_system_pods(selector: Node) -> bool {
    selector
        .each_of(["k8s-app", "component"])
        .any(|value| value.text().starts_with("kube-") || value.text() == "etcd")
}
