//! Probes with overly strict or inconsistent timing.

use seaworthy_engine::{Anchor, ContainerContext, ViolationBuilder};
use seaworthy_model::defaults;
use seaworthy_yaml::Node;

use super::probe::{PROBES, failure_seconds};

/// Minimum seconds of failure before a restart.
const MIN_FAILURE_SECONDS: i64 = 10;

pub(crate) fn check(context: &ContainerContext) -> Option<()> {
    for probe in context.node.each_of(PROBES).filter(|it| has_handler(*it)) {
        slow(context, probe);
    }
    let liveness = context
        .node
        .get("livenessProbe")
        .filter(|it| has_handler(*it))?;
    single_failure(context, liveness)
        .or_else(|| check_liveness_timing(context, liveness))
        .or_else(|| before_readiness(context, liveness));
    Some(())
}

/// Whether the probe has a handler. Without one, it is invalid or disabled by a chart.
fn has_handler(probe: Node) -> bool {
    probe.has_any(&["httpGet", "tcpSocket", "grpc", "exec"])
}

fn slow<'t>(context: &ContainerContext<'_, 't>, probe: Node<'t>) -> Option<()> {
    let field = probe.get("timeoutSeconds")?;
    let (timeout, period) = (field.as_i64()?, defaults::PERIOD.of(probe)?);
    if timeout <= period {
        return None;
    }
    let message = format!(
        "container `{}` has a probe timeout of {timeout} seconds, above its period of {period}",
        context.name()
    );
    let label = |node| context.label(node, format!("runs every {period} seconds"));
    context
        .report(field, message)
        .case("timeout-exceeds-period")
        .labels(probe.get("periodSeconds").map(label));
    Some(())
}

fn single_failure<'c>(
    context: &'c ContainerContext,
    liveness: Node,
) -> Option<ViolationBuilder<'c>> {
    let threshold = liveness.get("failureThreshold")?;
    if threshold.as_i64()? != 1 {
        return None;
    }
    let name = context.name();
    let message = format!("container `{name}` is restarted after a single failed probe");
    Some(context.report(threshold, message).case("single-failure"))
}

fn check_liveness_timing<'c>(
    context: &'c ContainerContext,
    liveness: Node,
) -> Option<ViolationBuilder<'c>> {
    let seconds =
        failure_seconds(liveness).filter(|seconds| (1..MIN_FAILURE_SECONDS).contains(seconds))?;
    let name = context.name();
    let message =
        format!("container `{name}` is restarted after only {seconds} seconds of failed probes");
    Some(
        context
            .report(Anchor::Key(liveness), message)
            .case("impatient"),
    )
}

fn before_readiness<'c>(
    context: &'c ContainerContext,
    liveness: Node,
) -> Option<ViolationBuilder<'c>> {
    let readiness = context
        .node
        .get("readinessProbe")
        .filter(|it| has_handler(*it))?;
    let (seconds, longer) = (failure_seconds(liveness)?, failure_seconds(readiness)?);
    if seconds >= longer || context.node.get("startupProbe").is_some() {
        return None;
    }
    let message = format!(
        "container `{}` is restarted after {seconds} seconds, before it is marked unready",
        context.name()
    );
    Some(
        context
            .report(Anchor::Key(liveness), message)
            .case("liveness-before-readiness")
            .label(
                Anchor::Key(readiness),
                format!("fails after {longer} seconds"),
            ),
    )
}
