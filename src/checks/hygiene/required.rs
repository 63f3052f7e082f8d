//! What is said of an object that lacks a label or an annotation that its users ask for.

use super::wanted::Wanted;
use crate::finding::Violation;
use crate::rule::{Anchor, Subject};
use crate::yaml::Node;

/// Judges the object, its pod template and the templates of its claims by a list of the parameters.
///
/// `field` is `labels` or `annotations`, `what` the word for one of them.
pub(super) fn check(
    subject: &Subject<'_, '_>,
    field: &'static str,
    what: &'static str,
    out: &mut Vec<Violation>,
) {
    let Some((_, object)) = subject.object else {
        return;
    };
    for wanted in Wanted::all(subject.params, "required") {
        if !wanted.is_about(object) {
            continue;
        }
        let own = (!wanted.on_claims)
            .then(|| subject.node.get("metadata"))
            .flatten();
        let template = subject
            .workload
            .filter(|workload| wanted.on_templates && workload.object.kind != "Pod");
        let template = template.map(|workload| workload.pod.metadata.unwrap_or(workload.pod.spec));
        let claims = subject
            .node
            .at("/spec/volumeClaimTemplates")
            .filter(|_| wanted.on_claims);
        let claims = claims.into_iter().flat_map(Node::items);
        let claims = claims.map(|claim| claim.get("metadata").unwrap_or(claim));
        for metadata in own.into_iter().chain(template).chain(claims) {
            out.extend(judge(subject, metadata, field, what, wanted));
        }
    }
}

/// A workload that does not say something which is asked for where nobody has set what is required: under no key of which the last part is
/// one of `names`, the first of which is usual.
pub(super) fn unsaid<'t>(
    subject: &Subject<'_, 't>,
    field: &'static str,
    names: &[&'static str],
    message: &str,
) -> Option<Violation> {
    subject.workload?;
    if !Wanted::all(subject.params, "required").is_empty() {
        return None;
    }
    let metadata = subject.node.get("metadata");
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
    Some(subject.violation(missing(subject.node, field, names.first()?), message))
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
    Anchor::Missing { parent, field }
}

fn judge<'t>(
    subject: &Subject<'_, 't>,
    metadata: Node<'t>,
    field: &str,
    what: &str,
    wanted: Wanted<'_>,
) -> Option<Violation> {
    let map = metadata.get(field);
    let case = Some("custom".into());
    match wanted.find(map) {
        Some(node) if wanted.takes(&node.text()) => None,
        Some(node) => Some(Violation {
            case,
            ..subject.violation(
                Anchor::Value(node),
                format!("{what} `{}` is not `{}`", wanted.key, wanted.value()),
            )
        }),
        None => {
            let mark = match map {
                Some(map) => Anchor::Missing {
                    parent: map,
                    field: wanted.key,
                },
                None => Anchor::Missing {
                    parent: metadata,
                    field,
                },
            };
            Some(Violation {
                case,
                ..subject.violation(mark, format!("{what} `{}` is missing", wanted.key))
            })
        }
    }
}
