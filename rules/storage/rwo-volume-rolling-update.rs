//! Rolling updates that conflict with a single-node volume.

use seaworthy_base::value::placeholder;
use seaworthy_engine::{Anchor, SetContext, ViolationBuilder};
use seaworthy_model::defaults;
use seaworthy_model::graph::ClaimUse;
use seaworthy_yaml::Node;

use super::one_node::{is_database, is_on_file_server, is_on_one_node, one_node_modes};

pub(crate) fn check(context: &SetContext) {
    let mut last = None;
    for used in context.graph().claim_uses() {
        // Report each workload once.
        if last == Some(used.user) {
            continue;
        }
        if violation(context, used).is_some() {
            last = Some(used.user);
        }
    }
}

fn violation<'c, 't>(
    context: &'c SetContext<'_, 't>,
    used: &ClaimUse<'t>,
) -> Option<ViolationBuilder<'c>> {
    let object = context.objects.get(used.user)?;
    if !object.is("apps", "Deployment") {
        return None;
    }
    let spec = object.root.get("spec")?;
    if defaults::REPLICAS.of(spec) != Some(1) {
        return None;
    }
    let mark = surge(spec)?;
    let claim = used.claim?;
    let modes = one_node_modes(claim)?;
    let name = claim.edge?.from.node;
    let workload = context.workload(used.user)?;
    // `rwo-volume-multi-replica` reports workloads with several pods.
    let mut scalers = context.graph().autoscalers_of(workload);
    if scalers.any(|scaler| scaler.most().is_some()) {
        return None;
    }
    let is_on_one_node =
        is_on_one_node(context, workload, used) || is_on_file_server(context, used);
    let is_minor = is_on_one_node && !is_database(context.graph(), used.user);
    let what = match is_on_one_node {
        true => "lets two pods write to",
        false => "can hang while the old pod holds",
    };
    let message = format!(
        "a rolling update of `{}` {what} claim `{}`",
        object.name,
        name.text()
    );
    Some(
        context
            .report((used.user, mark), message)
            .case(if is_on_one_node {
                "two-writers"
            } else {
                "hangs"
            })
            .likely()
            .info_if(is_minor)
            .label((used.user, name), "claim used here")
            .label((claim.object, modes), "only one node can mount"),
    )
}

/// Returns the field that lets the new pod start before the old one stops, if known.
fn surge(spec: Node<'_>) -> Option<Anchor<'static, '_>> {
    let Some(strategy) = spec.get("strategy") else {
        return Some(Anchor::missing(spec, "strategy"));
    };
    let kind = strategy.get("type");
    if kind.is_some_and(|kind| kind.text() != "RollingUpdate") {
        return None;
    }
    // The old pod stops at once if it can be unavailable. A percentage is rounded down.
    let unavailable = strategy.at("/rollingUpdate/maxUnavailable");
    if unavailable.is_some_and(|count| count.as_i64() >= Some(1) || count.text() == "100%") {
        return None;
    }
    match strategy.at("/rollingUpdate/maxSurge") {
        Some(surge) => {
            let text = surge.text();
            let is_none = text
                .trim_end_matches('%')
                .trim_start_matches('0')
                .is_empty();
            (!is_none && !placeholder::is_placeholder(&text)).then_some(Anchor::Value(surge))
        }
        // The default of 25 % is one pod.
        None => Some(kind.map_or(Anchor::Key(strategy), Anchor::Value)),
    }
}
