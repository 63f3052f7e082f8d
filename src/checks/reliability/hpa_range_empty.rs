//! Autoscalers whose bounds leave no room.

use crate::rule::{Anchor, ObjectContext};

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let spec = context.node.get("spec")?;
    let (lower, upper) = (spec.get("minReplicas"), spec.get("maxReplicas"));
    let Some(upper) = upper else {
        let mark = Anchor::missing(spec, "maxReplicas");
        let message = format!("`{}` has no upper bound", context.name());
        context.report(mark, message).case("unbounded");
        return None;
    };
    // The API's default.
    let least = lower.map_or(Some(1), |lower| lower.as_i64())?;
    let most = upper.as_i64()?;
    if most > least {
        return None;
    }
    let name = context.name();
    let (case, message) = if most == least {
        let pods = if most == 1 { "pod" } else { "pods" };
        (
            "equal",
            format!("`{name}` never scales: it has {most} {pods} at least and at most"),
        )
    } else {
        (
            "inverted",
            format!(
                "`{name}` is refused: its upper bound of {most} pods is below its lower bound of {least}"
            ),
        )
    };
    let label = |lower| context.label(lower, "the lower bound");
    context
        .report(upper, message)
        .case(case)
        .labels(lower.map(label));
    Some(())
}
