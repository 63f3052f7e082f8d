//! Deployments with too few replicas.

use seaworthy_base::finding::Confidence;
use seaworthy_engine::{Anchor, ObjectContext, label_in};

use super::claims::has_single_node_claim;
use super::scale::{horizontal_autoscalers, scale};

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let workload = context.as_workload()?;
    let least = context.params.number("min")?;
    let is_single = |pods: i64| (1..least).contains(&pods);
    let scale = scale(context, workload).filter(|scale| is_single(scale.least))?;
    let is_out = horizontal_autoscalers(context, workload).next().is_some()
        || has_single_node_claim(context, workload)
        || workload.is_hook()
        || workload.object.is_controlled();
    if is_out {
        return None;
    }
    let service = context.graph().services_of(workload).next();
    let mark = match scale.end {
        Some(end) => Anchor::Value(end.node),
        None => Anchor::missing(context.node.get("spec").unwrap_or(context.node), "replicas"),
    };
    let pods = match scale.least {
        1 => "1 replica".to_owned(),
        more => format!("{more} replicas"),
    };
    let label = service.map(|edge| {
        let name = &context.objects[edge.from.object].name;
        let mark = Anchor::Key(edge.from.node);
        label_in(
            context,
            edge.from.object,
            mark,
            format!("selected by Service `{name}`"),
        )
    });
    let case = match &label {
        _ if workload.object.kind == "StatefulSet" => Some("stateful-set"),
        Some(_) => None,
        None => Some("unserved"),
    };
    let message = format!("{} has {pods}, fewer than {least}", context.object);
    context
        .report(mark, message)
        .case(case)
        .confidence(match scale.end {
            Some(_) => Confidence::Certain,
            // An autoscaler outside the set might set the count.
            None => Confidence::Likely,
        })
        .labels(label);
    Some(())
}
