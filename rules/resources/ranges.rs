//! Checks the order of bounds in LimitRanges and VerticalPodAutoscalers.

use seaworthy_engine::ObjectContext;
use seaworthy_yaml::Node;

use super::amount::{amount_under, amounts};

/// Pairs of LimitRange fields in which the first must not exceed the second.
const ORDERED: &[(&str, &str)] = &[
    ("min", "max"),
    ("min", "defaultRequest"),
    ("min", "default"),
    ("defaultRequest", "default"),
    ("defaultRequest", "max"),
    ("default", "max"),
];

pub(super) fn limit_range(context: &ObjectContext) {
    for limit in context.node.items_at("/spec/limits") {
        for (low, high) in ORDERED {
            in_order(context, limit, (low, high));
        }
    }
}

pub(super) fn autoscaler(context: &ObjectContext) {
    let policies = context
        .node
        .items_at("/spec/resourcePolicy/containerPolicies");
    for policy in policies {
        in_order(context, policy, ("minAllowed", "maxAllowed"));
    }
}

fn in_order(context: &ObjectContext, fields: Node, (low, high): (&str, &str)) {
    for (name, lower) in amounts(fields.get(low)) {
        let upper = fields.get(high).and_then(|high| amount_under(high, &name));
        let Some(upper) = upper.filter(|upper| lower.value > upper.value) else {
            continue;
        };
        let message = format!(
            "{} sets {name} `{low}` to `{}`, above `{high}: {}`",
            context.object, lower.text, upper.text
        );
        context
            .report(lower.node, message)
            .case("range")
            .label(upper.node, format!("`{high}`"));
    }
}
