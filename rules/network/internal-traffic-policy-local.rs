//! Services that are reachable only from nodes with one of their pods.

use seaworthy_engine::ObjectContext;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let policy = context.node.at("/spec/internalTrafficPolicy");
    let node = policy.filter(|policy| policy.text() == "Local")?;
    let mut selected = context.graph().selected_by(context.index);
    selected.retain(|(_, workload)| workload.is_long_running());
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
