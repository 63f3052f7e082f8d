//! Workloads that say how many pods they have, although an autoscaler decides it.

use super::scale;
use crate::rule::{Anchor, ObjectContext};

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let workload = context.as_workload()?;
    let node = scale::replicas(workload).flatten()?;
    // What is not a number is filled in later; a running object always has the field.
    let replicas = node.as_i64().filter(|_| !workload.object.is_live())?;
    let autoscaler = scale::counting(context, workload).next()?;
    let (kind, name) = (&autoscaler.object.kind, &autoscaler.object.name);
    let (case, message) = if replicas == 0 {
        let message = format!("{kind} `{name}` does nothing as long as `replicas` is 0");
        ("zero", message)
    } else {
        let message = format!(
            "each apply sets the pods of `{}` back to {replicas}, whatever {kind} `{name}` has decided",
            context.name()
        );
        ("number", message)
    };
    let target = Anchor::Value(autoscaler.target.name);
    context
        .report(node, message)
        .case(case)
        .label((autoscaler.index, target), "scaled from here");
    Some(())
}
