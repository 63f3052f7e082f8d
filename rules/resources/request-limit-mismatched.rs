//! Requests that differ from their limits.

use seaworthy_engine::ContainerContext;

use super::amount::amount;

pub(crate) fn check(context: &ContainerContext) {
    for resource in context.params.strings("resources") {
        compare(context, resource);
    }
}

fn compare(context: &ContainerContext, resource: &str) -> Option<()> {
    let resources = context.node.get("resources")?;
    let of = |list| resources.get(list).and_then(|list| list.get(resource));
    let (request, limit) = (amount(of("requests")?)?, of("limits"));
    let limit = match limit {
        Some(limit) => Some(amount(limit)?),
        None if resource == "ephemeral-storage" => return None,
        None => None,
    };
    if limit
        .as_ref()
        .is_some_and(|limit| limit.value == request.value)
    {
        return None;
    }
    let most = limit.as_ref().map_or_else(
        || "no limit".to_owned(),
        |limit| format!("a limit of `{}`", limit.text),
    );
    let message = format!(
        "container `{}` requests `{}` of {resource} but has {most}",
        context.name(),
        request.text
    );
    let label = limit.map(|limit| context.label(limit.node, "limit set here"));
    context
        .report(request.node, message)
        .case(resource)
        .labels(label);
    Some(())
}
