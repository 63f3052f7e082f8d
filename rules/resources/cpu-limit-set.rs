//! Limits that slow a container down on an idle node.

use seaworthy_engine::ContainerContext;

use super::amount::amount;

pub(crate) fn check(context: &ContainerContext) -> Option<()> {
    let limit = context.node.at("/resources/limits/cpu").and_then(amount)?;
    // Without a request, the limit is the request.
    let request = context.node.at("/resources/requests/cpu");
    let is_guaranteed = match request {
        None => true,
        Some(request) => amount(request).is_none_or(|request| request.value == limit.value),
    };
    if is_guaranteed && context.params.is_set("allow-guaranteed") {
        return None;
    }
    let message = format!(
        "container `{}` is throttled at `{}` CPU, even on an idle node",
        context.name(),
        limit.text
    );
    context.report(limit.node, message);
    Some(())
}
