//! Services that are served on those nodes only that happen to have a pod of them.

use crate::rule::ObjectContext;

/// How many workloads of one Service are looked at: more stand only in a set that was made to be slow.
const MOST_COMPARED: usize = 64;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let policy = context.node.at("/spec/internalTrafficPolicy");
    let node = policy.filter(|policy| policy.text() == "Local")?;
    let edges = context
        .graph()
        .workloads_of(context.index)
        .take(MOST_COMPARED);
    let selected: Vec<_> = edges
        .filter_map(|edge| Some((edge, context.workload(edge.to.object)?)))
        .filter(|(_, workload)| workload.is_long_running())
        .collect();
    // A pod whose node is chosen, or one that is wanted beside its clients, is somebody's design.
    let is_on_all = selected.iter().any(|(_, workload)| {
        workload.object.kind == "DaemonSet"
            || workload.object.kind == "Pod"
            || workload.pod.spec.at("/affinity/podAffinity").is_some()
    });
    let (edge, workload) = selected.first().filter(|_| !is_on_all)?;
    let what = format!("{} `{}`", workload.object.kind, workload.object.name);
    let message = format!("on a node without a pod of {what} nobody answers");
    context.report(node, message).label(
        (workload.index, edge.to.node),
        format!("the pods of {what}"),
    );
    Some(())
}
