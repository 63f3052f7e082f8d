//! Shared checks for required labels and annotations.

use seaworthy_engine::{Anchor, ObjectContext, ViolationBuilder};
use seaworthy_yaml::Node;

use super::key_pattern::KeyPattern;

/// Checks the object and its pod and claim templates against the parameters.
///
/// `field` is `labels` or `annotations`, and `what` is its singular.
pub(super) fn check(context: &ObjectContext, field: &'static str, what: &'static str) {
    for wanted in KeyPattern::all(context.params, "required") {
        if !wanted.is_about(context.object) {
            continue;
        }
        let own = (!wanted.on_claims)
            .then(|| context.node.get("metadata"))
            .flatten();
        let template = context
            .as_workload()
            .filter(|workload| wanted.on_templates && workload.object.kind != "Pod");
        let template = template.map(|workload| workload.pod.metadata.unwrap_or(workload.pod.spec));
        let claims = context
            .node
            .at("/spec/volumeClaimTemplates")
            .filter(|_| wanted.on_claims);
        let claims = claims.into_iter().flat_map(Node::items);
        let claims = claims.map(|claim| claim.get("metadata").unwrap_or(claim));
        for metadata in own.into_iter().chain(template).chain(claims) {
            evaluate(context, metadata, field, what, wanted);
        }
    }
}

/// If no requirements are configured, reports a workload without a key that ends in one of `names`. The first name is
/// the usual one.
pub(super) fn check_default_key<'c>(
    context: &'c ObjectContext,
    field: &'static str,
    names: &[&'static str],
    message: &str,
) -> Option<ViolationBuilder<'c>> {
    context.as_workload()?;
    if !KeyPattern::all(context.params, "required").is_empty() {
        return None;
    }
    let metadata = context.node.get("metadata");
    let map = metadata.and_then(|metadata| metadata.get(field));
    let mut keys = map.into_iter().flat_map(Node::entries);
    let says = |entry: Node| {
        let key = entry.key_text().unwrap_or_default();
        let last = key.rsplit('/').next().unwrap_or_default();
        names.contains(&last) && !entry.text().is_empty()
    };
    if keys.any(says) {
        return None;
    }
    Some(context.report(
        missing(context.node, field, names.first()?),
        format!("{} {message}", context.object),
    ))
}

/// Returns the closest location to a missing label or annotation.
pub(super) fn missing<'f, 't>(
    object: Node<'t>,
    field: &'static str,
    name: &'f str,
) -> Anchor<'f, 't> {
    let metadata = object.get("metadata");
    let map = metadata.and_then(|metadata| metadata.get(field));
    let (parent, field) = match (map, metadata) {
        (Some(map), _) => (map, name),
        (None, Some(metadata)) => (metadata, field),
        (None, None) => (object, "metadata"),
    };
    Anchor::missing(parent, field)
}

fn evaluate<'t>(
    context: &ObjectContext<'_, 't>,
    metadata: Node<'t>,
    field: &str,
    what: &str,
    wanted: KeyPattern,
) {
    let map = metadata.get(field);
    match wanted.find(map) {
        Some(node) if wanted.takes(&node.text()) => None,
        Some(node) => Some(
            context
                .report(
                    node,
                    format!(
                        "{what} `{}` of {} does not match `{}`",
                        wanted.key,
                        context.object,
                        wanted.value()
                    ),
                )
                .case("custom"),
        ),
        None => {
            let mark = match map {
                Some(map) => Anchor::missing(map, wanted.key),
                None => Anchor::missing(metadata, field),
            };
            let message = format!("{} has no `{}` {what}", context.object, wanted.key);
            Some(context.report(mark, message).case("custom"))
        }
    };
}
