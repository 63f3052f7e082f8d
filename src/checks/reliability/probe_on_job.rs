//! Probes of containers that run to an end.

use crate::rule::{Anchor, ContainerContext};

pub(crate) fn check(context: &ContainerContext) -> Option<()> {
    let name = context.name();
    if let Some(probe) = context.node.get("livenessProbe") {
        let message = format!("container `{name}` may be killed in the middle of its work");
        context.report(Anchor::Key(probe), message).case("liveness");
    }
    // Workers of one job may find each other by a Service.
    let mut services = context.graph().services_of(context.workload);
    let probe = context.node.get("readinessProbe")?;
    if services.next().is_none() {
        let message = format!("nobody asks whether container `{name}` is ready");
        context
            .report(Anchor::Key(probe), message)
            .case("readiness");
    }
    Some(())
}
