//! ConfigMaps whose changes do not restart the pods that read them.

use rustc_hash::FxHashSet;
use seaworthy_engine::WorkloadContext;
use seaworthy_yaml::Node;

use super::rollout::{is_fixed, is_rolled_out};

pub(crate) fn check(context: &WorkloadContext) {
    let object = context.object;
    let is_bare = context.object.is("", "Pod");
    if is_bare || !context.workload.is_long_running() || is_rolled_out(context.workload) {
        return;
    }
    let graph = context.graph();
    let namespace = context.object.namespace.as_deref();
    let mut reported = FxHashSet::default();
    for name in context.pod.containers().flat_map(|it| read_once(it.node)) {
        let text = name.text();
        let Some((index, _)) = graph.named(("", "ConfigMap"), namespace, &text).next() else {
            continue;
        };
        if is_fixed(context, "ConfigMap", namespace, &text) || !reported.insert(index) {
            continue;
        }
        let message = format!("{object} is not restarted when ConfigMap `{text}` changes");
        let end = graph.name_of(index);
        context
            .report(name, message)
            .label((index, end.node), "ConfigMap defined here");
    }
}

/// Returns a container's ConfigMap references in `env` and `envFrom`.
fn read_once(container: Node<'_>) -> impl Iterator<Item = Node<'_>> {
    let list = |name: &str| container.get(name).into_iter().flat_map(Node::items);
    let all = list("envFrom").filter_map(|from| from.at("/configMapRef/name"));
    let single = list("env").filter_map(|variable| variable.at("/valueFrom/configMapKeyRef/name"));
    all.chain(single)
}
