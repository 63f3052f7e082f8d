//! Containers without a `preStop` hook.

use seaworthy_engine::{Anchor, ContainerContext};
use seaworthy_model::graph::Edge;

use super::readiness_probe_missing::has_services;

pub(crate) fn check(context: &ContainerContext) {
    if context.node.at("/lifecycle/preStop").is_some() {
        return;
    }
    let edge = context.graph().services_of(context.workload).next();
    if edge.is_none() && has_services(context, context.workload) {
        return;
    }
    let parent = context.node.get("lifecycle").unwrap_or(context.node);
    let mark = Anchor::missing(parent, "preStop");
    let name = context.name();
    match edge {
        Some(Edge { from, .. }) => {
            let service = &context.objects[from.object].name;
            let words = format!("selected by Service `{service}`");
            let message =
                format!("container `{name}` receives Service traffic but has no `preStop` hook");
            context
                .report(mark, message)
                .label((from.object, Anchor::Key(from.node)), words)
        }
        None => {
            let message = format!("container `{name}` has no `preStop` hook");
            context.report(mark, message).case("service-unknown")
        }
    };
}
