//! Services that select the pods of a Job or hook.

use std::borrow::Cow;

use seaworthy_engine::ObjectContext;
use seaworthy_model::Workload;
use seaworthy_yaml::Node;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let selected = context.graph().selected_by(context.index);
    if !selected
        .iter()
        .any(|(_, workload)| workload.is_long_running())
    {
        return None;
    }
    let finite = selected
        .iter()
        .find(|(_, workload)| runs_to_completion(*workload));
    let (edge, workload) = finite?;
    // These hooks run before or after the release gets traffic.
    let is_outside = workload
        .object
        .annotation("helm.sh/hook")
        .is_some_and(|hooks| {
            hooks
                .split(',')
                .all(|hook| matches!(hook.trim(), "pre-install" | "pre-delete" | "post-delete"))
        });
    let is_reached = !workload.is_helm_test()
        && !is_outside
        && !workload.object.root.is_true("/spec/suspend")
        && has_a_port(context.node, *workload);
    let what = workload.object.to_string();
    let message = if is_reached {
        format!(
            "{} also sends traffic to the pods of {what}",
            context.object
        )
    } else {
        format!("{} also selects the pods of {what}", context.object)
    };
    context
        .report(edge.from.node, message)
        .case(if is_reached { "reached" } else { "selected" })
        .info_if(!is_reached)
        .label((workload.index, edge.to.node), "pod labels set here");
    Some(())
}

/// Whether the workload is a Job or a release hook.
fn runs_to_completion(workload: Workload) -> bool {
    matches!(&*workload.object.kind, "Job" | "CronJob") || workload.is_hook()
}

/// Whether the Service sends traffic to these pods. A numeric port always does.
fn has_a_port(service: Node, workload: Workload) -> bool {
    let ports = service.items_at("/spec/ports");
    let mut targets = ports.filter_map(|port| port.get("targetPort").or_else(|| port.get("port")));
    let names: Vec<Cow<'_, str>> = workload
        .pod
        .containers()
        .flat_map(|container| container.node.items_at("ports"))
        .filter_map(|port| port.text_at("name"))
        .collect();
    targets.any(|target| target.as_i64().is_some() || names.contains(&target.text()))
}
