//! Autoscalers without a range to scale in.

use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_model::defaults;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let spec = context.node.get("spec")?;
    let (lower, upper) = (spec.get("minReplicas"), spec.get("maxReplicas"));
    let Some(upper) = upper else {
        let mark = Anchor::missing(spec, "maxReplicas");
        let message = format!("autoscaler `{}` has no `maxReplicas`", context.name());
        context.report(mark, message).case("unbounded");
        return None;
    };
    // The API's default.
    let least = defaults::MIN_REPLICAS.or(lower)?;
    let most = upper.as_i64()?;
    if most > least {
        return None;
    }
    let name = context.name();
    let (case, message) = if most == least {
        let pods = if most == 1 { "pod" } else { "pods" };
        (
            "equal",
            format!(
                "autoscaler `{name}` never scales: its minimum and maximum are both {most} {pods}"
            ),
        )
    } else {
        (
            "inverted",
            format!("autoscaler `{name}` has a maximum of {most}, below its minimum of {least}"),
        )
    };
    let label = |lower| context.label(lower, "minimum set here");
    context
        .report(upper, message)
        .case(case)
        .labels(lower.map(label));
    Some(())
}
