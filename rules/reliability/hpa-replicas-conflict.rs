//! Autoscaled workloads that set `replicas`.

use seaworthy_engine::{Anchor, ObjectContext};

use super::scale;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let workload = context.as_workload()?;
    let node = scale::replicas(workload).flatten()?;
    // Skip placeholders, and cluster exports, which always have the field.
    let replicas = node.as_i64().filter(|_| !workload.object.is_live())?;
    let autoscaler = scale::horizontal_autoscalers(context, workload).next()?;
    let (kind, name) = (&autoscaler.object.kind, &autoscaler.object.name);
    // KEDA scales up from zero.
    if replicas == 0 && kind == "ScaledObject" {
        return None;
    }
    if autoscaler.most().and_then(|most| most.as_i64()) == Some(replicas)
        && autoscaler
            .least()
            .is_some_and(|(least, _)| least == replicas)
    {
        return None;
    }
    let (case, message) = if replicas == 0 {
        let message = format!("{kind} `{name}` is inactive while `replicas` is 0");
        ("zero", message)
    } else {
        let message = format!(
            "each apply resets `{}` to `replicas: {replicas}` despite {kind} `{name}`",
            context.name()
        );
        ("number", message)
    };
    let target = Anchor::Value(autoscaler.target.name);
    context
        .report(node, message)
        .case(case)
        .label((autoscaler.index, target), "autoscaler target set here");
    Some(())
}
