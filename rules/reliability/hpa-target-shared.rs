//! Workloads with two conflicting autoscalers.

use seaworthy_base::finding::Severity;
use seaworthy_engine::{Anchor, ObjectContext, ViolationBuilder};
use seaworthy_model::graph::{Autoscaler, Axis};
use seaworthy_yaml::Node;

use super::metrics::{self, Metric};

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let graph = context.graph();
    let own = graph.autoscaler(context.index)?;
    let is_before = |rival: &Autoscaler| rival.index < context.index;
    match own.axis {
        Axis::Vertical => {
            let mut rivals = graph.with_same_target(&own);
            rivals.find_map(|rival| vertical(context, &own, &rival))
        }
        _ => {
            let mut rivals = graph.with_same_target(&own).filter(is_before);
            let rival = rivals.find(|rival| rival.axis != Axis::Vertical);
            rival.and_then(|rival| horizontal(context, &own, &rival))
        }
    };
    Some(())
}

/// Reports two autoscalers that both set the replica count.
fn horizontal<'c>(
    context: &'c ObjectContext,
    own: &Autoscaler,
    rival: &Autoscaler,
) -> Option<ViolationBuilder<'c>> {
    // KEDA can adopt an existing autoscaler: <https://keda.sh/docs/latest/concepts/scaling-deployments/>.
    let takes_over = |one: &Autoscaler| {
        let annotation = "scaledobject.keda.sh/transfer-hpa-ownership";
        one.object.annotation(annotation).as_deref() == Some("true")
    };
    let is_alternative = own.object.is_rendered_again(rival.object);
    if is_alternative || takes_over(own) || takes_over(rival) {
        return None;
    }
    let message = format!(
        "autoscalers `{}` and `{}` both scale {} `{}`",
        own.object.name,
        rival.object.name,
        own.target.kind,
        own.target.name.text()
    );
    Some(violation(context, own, rival, message).case("horizontal"))
}

/// Reports a vertical autoscaler that changes the request on which a horizontal one scales.
fn vertical<'c, 't>(
    context: &'c ObjectContext<'_, 't>,
    own: &Autoscaler<'_, 't>,
    rival: &Autoscaler<'_, 't>,
) -> Option<ViolationBuilder<'c>> {
    let spec = own.object.root.get("spec")?;
    if spec.has_text("/updatePolicy/updateMode", "Off") || rival.axis == Axis::Vertical {
        return None;
    }
    let metrics = metrics::metrics(rival);
    let both = metrics
        .iter()
        .find(|metric| controls(spec, &metric.resource))?;
    let Metric { resource, .. } = both;
    let message = format!(
        "autoscaler `{}` changes the {resource} request that {} uses",
        own.object.name, rival.object
    );
    Some(
        violation(context, own, rival, message)
            .case("vertical")
            .severity(Severity::Warning),
    )
}

/// Whether the recommendations for any container change its request of the resource.
///
/// The defaults are those of <https://github.com/kubernetes/autoscaler/tree/master/vertical-pod-autoscaler>.
fn controls(spec: Node, resource: &str) -> bool {
    let mut policies = spec
        .items_at("/resourcePolicy/containerPolicies")
        .peekable();
    let controls = |policy: Node| {
        let is_off = policy.has_text("mode", "Off");
        let listed = policy.get("controlledResources");
        let is_listed = listed.is_none_or(|listed| listed.items().any(|it| it.text() == resource));
        !is_off && is_listed
    };
    // For containers without a policy, both resources are controlled.
    policies.peek().is_none() || policies.any(controls)
}

fn violation<'c>(
    context: &'c ObjectContext,
    own: &Autoscaler,
    rival: &Autoscaler,
    message: String,
) -> ViolationBuilder<'c> {
    let first = Anchor::Value(rival.target.name);
    context
        .report(own.target.name, message)
        .label((rival.index, first), "also scaled here")
}
