//! Autoscalers that need a missing resource request.

use seaworthy_base::finding::Label;
use seaworthy_engine::{Anchor, ObjectContext, label_in};
use seaworthy_model::{Container, ContainerKind, Workload};
use seaworthy_yaml::{Kind, Node};

use super::metrics::{Metric, metrics};

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let autoscaler = context.graph().autoscaler(context.index)?;
    let metrics = metrics(&autoscaler);
    for (workload, _) in context.graph().scaled_by(&autoscaler) {
        // An operator might add requests to its custom resource's pods.
        let is_known = workload.object.is_builtin() || workload.object.is("argoproj.io", "Rollout");
        let of_workload = metrics.iter().filter(|_| is_known);
        for metric in of_workload {
            evaluate(context, workload, metric);
        }
    }
    Some(())
}

fn evaluate<'t>(
    context: &ObjectContext<'_, 't>,
    workload: Workload<'_, 't>,
    metric: &Metric<'t>,
) -> Option<()> {
    let resource = &*metric.resource;
    let of_pod = workload.pod.spec.get("resources");
    let namespace = workload.object.namespace.as_deref();
    if metric.container.is_none() && of_pod.is_some_and(|of_pod| has_request(of_pod, resource))
        || context.default_request(namespace, resource).is_some()
    {
        return None;
    }
    let without = workload.pod.containers().filter(|container| {
        let is_measured = match &metric.container {
            Some(name) => container.name() == *name,
            None => true,
        };
        let resources = container.node.get("resources");
        is_measured
            && matches!(
                container.kind,
                ContainerKind::Regular | ContainerKind::Sidecar
            )
            && resources.is_none_or(|resources| !has_request(resources, resource))
    });
    let without: Vec<Container<'t>> = without.collect();
    let first = without.first()?;
    let label = |container: &Container<'t>| -> Label {
        let parent = container.node.get("resources").unwrap_or(container.node);
        let mark = Anchor::missing(parent, "requests");
        label_in(
            context,
            workload.index,
            mark,
            format!("no {resource} request here"),
        )
    };
    let more = match without.len() {
        1 => String::new(),
        2 => " and 1 other".to_owned(),
        more => format!(" and {} others", more - 1),
    };

    let message = format!(
        "autoscaler `{}` needs a {resource} request in container `{}`{more}",
        context.name(),
        first.name()
    );
    context
        .report(metric.mark, message)
        .labels(without.iter().take(MAX_LABELS).map(label));
    Some(())
}

/// Maximum number of containers to label.
const MAX_LABELS: usize = 5;

/// Whether the resources have a request or a limit, or are defined elsewhere.
fn has_request(resources: Node, resource: &str) -> bool {
    let has = |field: &str| {
        let list = resources.get(field);
        list.is_some_and(|list| is_open(list) || list.get(resource).is_some())
    };
    is_open(resources) || has("requests") || has("limits")
}

/// Whether the node is filled in before it is applied.
fn is_open(node: Node) -> bool {
    node.kind() != Kind::Mapping
}
