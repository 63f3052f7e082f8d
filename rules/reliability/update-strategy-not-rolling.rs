//! Workloads whose pods are replaced all at once, or only by hand.

use seaworthy_engine::ObjectContext;

use super::claims::has_single_node_claim;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let spec = context.node.get("spec")?;
    let is_deployment = matches!(&*context.object.kind, "Deployment" | "DeploymentConfig");
    let field = if is_deployment {
        "strategy"
    } else {
        "updateStrategy"
    };
    let strategy = spec.get(field)?;
    let name = context.name();
    let kind = strategy.get("type");
    let share = strategy.at("/rollingUpdate/maxUnavailable");
    let (case, node, message) = match (kind, share) {
        (Some(kind), _) if kind.text() == "Recreate" => {
            let message = format!("updating `{name}` stops all its pods before it starts new ones");
            ("recreate", kind, message)
        }
        (Some(kind), _) if kind.text() == "OnDelete" => {
            let message = format!("updating `{name}` has no effect until its pods are deleted");
            ("on-delete", kind, message)
        }
        (_, Some(share)) if share.text() == "100%" => {
            let message = format!("updating `{name}` can stop all its pods at the same time");
            ("all-unavailable", share, message)
        }
        _ => return None,
    };
    // With a single-node volume, the old pod must stop first.
    let has_single_node_claim =
        |workload| is_deployment && has_single_node_claim(context, workload);
    let is_out = context.params.is_set("behind-service-only") && !is_served(context);
    if is_out || context.as_workload().is_some_and(has_single_node_claim) {
        return None;
    }
    context.report(node, message).case(case);
    Some(())
}

/// Whether a Service of the set sends requests to the pods.
fn is_served(context: &ObjectContext) -> bool {
    let services = context
        .as_workload()
        .map(|workload| context.graph().services_of(workload).next().is_some());
    services == Some(true)
}
