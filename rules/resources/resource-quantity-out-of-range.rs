//! Requests and limits outside the configured range.

use seaworthy_base::value::Quantity;
use seaworthy_engine::ContainerContext;
use seaworthy_yaml::Node;

use super::amount::{WrittenQuantity, amounts};

pub(crate) fn check(context: &ContainerContext) -> Option<()> {
    let mut bounds = ["min", "max", "max-ratio"].into_iter();
    if !bounds.any(|bound| context.params.is_given(bound)) {
        return None;
    }
    let resources = context.node.get("resources")?;
    for (list, what) in [("requests", "requests"), ("limits", "is limited to")] {
        for (name, amount) in amounts(resources.get(list)) {
            for (bound, case) in [("min", "too-low"), ("max", "too-high")] {
                compare(context, what, &name, &amount, (bound, case));
            }
        }
    }
    for (name, limit) in amounts(resources.get("limits")) {
        ratio(context, resources, &name, &limit);
    }
    Some(())
}

/// Reports an amount beyond the `min` or `max` parameter.
fn compare(
    context: &ContainerContext,
    what: &str,
    resource: &str,
    amount: &WrittenQuantity,
    (bound, case): (&str, &str),
) -> Option<()> {
    let word = context.params.word(bound, resource)?;
    let most = Quantity::parse(&word)?;
    let (is_beyond, than) = match bound {
        "min" => (amount.value < most, "below the minimum"),
        _ => (amount.value > most, "above the maximum"),
    };
    let message = format!(
        "container `{}` {what} `{}` of {resource}, {than} of `{word}`",
        context.name(),
        amount.text
    );
    if is_beyond {
        context.report(amount.node, message).case(case);
    }
    Some(())
}

/// Reports an excessive limit-to-request ratio.
fn ratio<'t>(
    context: &ContainerContext<'_, 't>,
    resources: Node<'t>,
    resource: &str,
    limit: &WrittenQuantity<'t>,
) -> Option<()> {
    let word = context.params.word("max-ratio", resource)?;
    let most = Quantity::parse(&word)?;
    let mut requests = amounts(resources.get("requests"));
    let (_, request) = requests.find(|(name, _)| name == resource)?;
    let message = format!(
        "container `{}` has a {resource} limit of `{}`, more than {word} times its request",
        context.name(),
        limit.text
    );
    if limit.value.is_above(most, request.value) {
        context
            .report(limit.node, message)
            .case("ratio")
            .label(request.node, "request set here");
    }
    Some(())
}
