//! Probes in Job containers.

use seaworthy_engine::{Anchor, ContainerContext};

pub(crate) fn check(context: &ContainerContext) -> Option<()> {
    let name = context.name();
    if let Some(probe) = context.node.get("livenessProbe") {
        let message =
            format!("container `{name}` has a liveness probe that might interrupt its Job");
        context.report(Anchor::Key(probe), message).case("liveness");
    }
    // A Job's workers might find each other through a Service.
    let mut services = context.graph().services_of(context.workload);
    let probe = context.node.get("readinessProbe")?;
    if services.next().is_none() {
        let message =
            format!("container `{name}` has a readiness probe, but no Service selects its Job");
        context
            .report(Anchor::Key(probe), message)
            .case("readiness");
    }
    Some(())
}
