//! What is said of an object that lacks a label or an annotation that its users ask for.

use super::wanted::Wanted;
use crate::rule::{Anchor, Diagnostic, ObjectContext};
use crate::yaml::Node;

/// Judges the object, its pod template and the templates of its claims by a list of the parameters.
///
/// `field` is `labels` or `annotations`, `what` the word for one of them.
pub(super) fn check(context: &ObjectContext, field: &'static str, what: &'static str) {
    for wanted in Wanted::all(context.params, "required") {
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
            judge(context, metadata, field, what, wanted);
        }
    }
}

/// A workload that does not say something which is asked for where nobody has set what is required: under no key of which the last part is
/// one of `names`, the first of which is usual.
pub(super) fn unsaid<'c, 't>(
    context: &'c ObjectContext<'_, 't>,
    field: &'static str,
    names: &[&'static str],
    message: &str,
) -> Option<Diagnostic<'c>> {
    context.as_workload()?;
    if !Wanted::all(context.params, "required").is_empty() {
        return None;
    }
    let metadata = context.node.get("metadata");
    let map = metadata.and_then(|metadata| metadata.get(field));
    let mut keys = map.into_iter().flat_map(Node::entries);
    let says = |entry: Node<'_>| {
        let key = entry.key_text().unwrap_or_default();
        let last = key.rsplit('/').next().unwrap_or_default();
        names.contains(&last) && !entry.text().is_empty()
    };
    if keys.any(says) {
        return None;
    }
    Some(context.report(missing(context.node, field, names.first()?), message))
}

/// The nearest place to a label or annotation that is not there.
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

fn judge<'t>(
    context: &ObjectContext<'_, 't>,
    metadata: Node<'t>,
    field: &str,
    what: &str,
    wanted: Wanted<'_>,
) {
    let map = metadata.get(field);
    match wanted.find(map) {
        Some(node) if wanted.takes(&node.text()) => None,
        Some(node) => Some(
            context
                .report(
                    node,
                    format!("{what} `{}` is not `{}`", wanted.key, wanted.value()),
                )
                .case("custom"),
        ),
        None => {
            let mark = match map {
                Some(map) => Anchor::missing(map, wanted.key),
                None => Anchor::missing(metadata, field),
            };
            Some(
                context
                    .report(mark, format!("{what} `{}` is missing", wanted.key))
                    .case("custom"),
            )
        }
    };
}
