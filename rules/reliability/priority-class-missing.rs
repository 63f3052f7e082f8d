//! Pods without a priority class, in sets without a default class.

use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::Object;
use seaworthy_yaml::Node;

pub(crate) fn check(context: &SetContext) {
    if context.objects.iter().any(is_default) {
        return;
    }
    for workload in context.workloads() {
        let class = workload.pod.spec.get("priorityClassName");
        if class.is_some_and(|class| !class.text().is_empty()) {
            continue;
        }
        let mark = Anchor::missing(workload.pod.spec, "priorityClassName");
        let message = format!("{} has no priority class", workload.object);
        context.report((workload.index, mark), message);
    }
}

/// Whether the class is the global default.
fn is_default(object: &Object) -> bool {
    let is_set = |field: Node| field.as_bool() == Some(true);
    object.is("scheduling.k8s.io", "PriorityClass")
        && object.root.get("globalDefault").is_some_and(is_set)
}
