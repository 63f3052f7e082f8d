//! Services that are reachable only from nodes with one of their pods.

use crate::rule::ObjectContext;

/// Maximum number of workloads per Service, to bound the work on hostile input.
const MAX_COMPARED: usize = 64;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let policy = context.node.at("/spec/internalTrafficPolicy");
    let node = policy.filter(|policy| policy.text() == "Local")?;
    let edges = context
        .graph()
        .workloads_of(context.index)
        .take(MAX_COMPARED);
    let selected: Vec<_> = edges
        .filter_map(|edge| Some((edge, context.workload(edge.to.object)?)))
        .filter(|(_, workload)| workload.is_long_running())
        .collect();
    // Explicit placement, or affinity to the clients, is intentional.
    let is_on_all = selected.iter().any(|(_, workload)| {
        workload.object.kind == "DaemonSet"
            || workload.object.kind == "Pod"
            || workload.pod.spec.at("/affinity/podAffinity").is_some()
    });
    let (edge, workload) = selected.first().filter(|_| !is_on_all)?;
    let what = workload.object.to_string();
    let object = context.object;
    let message = format!("{object} drops traffic from nodes without a pod of {what}");
    context.report(node, message).label(
        (workload.index, edge.to.node),
        format!("the pods of {what}"),
    );
    Some(())
}
