//! Requests and limits outside of what a platform allows.

use super::amount::{Amount, amounts};
use crate::rule::ContainerContext;
use crate::value::Quantity;
use crate::yaml::Node;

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

/// An amount beyond a bound, of which the parameter of the same name tells.
fn compare<'t>(
    context: &ContainerContext<'_, 't>,
    what: &str,
    resource: &str,
    amount: &Amount<'t>,
    (bound, case): (&str, &str),
) -> Option<()> {
    let word = context.params.word(bound, resource)?;
    let most = Quantity::parse(&word)?;
    let (is_beyond, than) = match bound {
        "min" => (amount.value < most, "less than the least allowed"),
        _ => (amount.value > most, "more than the most allowed"),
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

/// A limit that is too many times the request.
fn ratio<'t>(
    context: &ContainerContext<'_, 't>,
    resources: Node<'t>,
    resource: &str,
    limit: &Amount<'t>,
) -> Option<()> {
    let word = context.params.word("max-ratio", resource)?;
    let most = Quantity::parse(&word)?;
    let mut requests = amounts(resources.get("requests"));
    let (_, request) = requests.find(|(name, _)| name == resource)?;
    let message = format!(
        "the limit of container `{}` is `{}` of {resource}, more than {word} times its request",
        context.name(),
        limit.text
    );
    if limit.value.is_above(most, request.value) {
        context
            .report(limit.node, message)
            .case("ratio")
            .label(request.node, "the request");
    }
    Some(())
}
