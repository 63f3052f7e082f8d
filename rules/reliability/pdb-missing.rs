//! Replicated workloads without a disruption budget.

use seaworthy_base::finding::Confidence;
use seaworthy_engine::{ObjectContext, label_in};

use super::scale::scale;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let workload = context.as_workload()?;
    let least = context.params.number("min-replicas")?;
    let graph = context.graph();
    let scale = scale(context, workload)?;
    // Without `replicas`, the count is probably set manually or by an autoscaler elsewhere.
    let is_open = scale.end.is_none() && scale.least > 0;
    if scale.least < least && !is_open {
        return None;
    }
    let is_out = graph.budgets_of(workload).next().is_some()
        || !workload.is_long_running()
        || workload.object.is_controlled();
    if is_out {
        return None;
    }
    let confidence = if is_open {
        Confidence::Possible
    } else if context.graph().is_complete() {
        Confidence::Certain
    } else if graph.has_budgets(workload.object.namespace.as_deref()) {
        Confidence::Likely
    } else {
        Confidence::Possible
    };
    let end = graph.name_of(workload.index);
    let label = scale.end.map(|end| {
        let words = format!("{} pods", scale.least);
        label_in(context, end.object, end.node, words)
    });
    let (kind, name) = (&workload.object.kind, &workload.object.name);
    let (case, message) = if is_open {
        let message = format!("{kind} `{name}` has no PodDisruptionBudget and no replica count");
        (Some("open"), message)
    } else {
        let pods = scale.least;
        let message = format!("{kind} `{name}` has {pods} replicas but no PodDisruptionBudget");
        (None, message)
    };
    context
        .report(end.node, message)
        .case(case)
        .confidence(confidence)
        .labels(label);
    Some(())
}
