//! Pods without a priority class, where no class is everybody's.

use crate::manifest::Object;
use crate::rule::{Anchor, SetContext};
use crate::yaml::Node;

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
        let message = format!("pods of `{}` have no priority class", workload.object.name);
        context.report((workload.index, mark), message);
    }
}

/// A class that pods have which name none.
fn is_default(object: &Object<'_>) -> bool {
    let is_set = |field: Node<'_>| field.as_bool() == Some(true);
    object.is("scheduling.k8s.io", "PriorityClass")
        && object.root.get("globalDefault").is_some_and(is_set)
}
