//! Values of a release that name a claim, ConfigMap or Secret with a typo, or without the hash that kustomize adds.

use seaworthy_base::value::placeholder;
use seaworthy_engine::ObjectContext;
use seaworthy_model::ChartRelease;
use seaworthy_model::graph::ObjectRef;
use seaworthy_model::without_hash;
use seaworthy_yaml::{Kind, Node};

use crate::references::MAX_TARGETS;
use crate::references::missing::{missing, mistyped};

pub(super) fn check(context: &ObjectContext) -> Option<()> {
    let object = context.object;
    let values = ChartRelease::of(object)?.values?;
    let mut targets = object
        .root
        .each_of(["/spec/targetNamespace", "/spec/destination/namespace"]);
    let namespace = targets.next().map(Node::text).or(object.namespace.clone());
    for (kind, parent, node) in references(values).into_iter().take(MAX_TARGETS) {
        let name = node.text();
        let wanted = ObjectRef::new(("", kind), namespace.as_deref(), &name);
        let renamed = context.graph().renamed(context.index, wanted);
        if context.is_rendered(object)
            && renamed.is_some_and(|index| without_hash(&context.objects[index].name).is_some())
        {
            missing(context, context.index, node, wanted);
        } else if parent.get("namespace").is_none()
            && !parent.is_true("optional")
            && !placeholder::is_placeholder(&name)
            && let Some(found) = mistyped(context, node, wanted)
        {
            found.case("values");
        }
    }
    Some(())
}

/// Returns each string that names an object, after the kind and the parent of the string.
fn references(values: Node<'_>) -> Vec<(&'static str, Node<'_>, Node<'_>)> {
    let (mut pending, mut found) = (vec![values], Vec::new());
    while let Some(parent) = pending.pop() {
        let children = parent.entries_written().chain(parent.items());
        for child in children.filter(|_| parent.alias().is_none()) {
            if child.kind() != Kind::Scalar {
                pending.push(child);
            } else if child.is_str() {
                found.extend(kind_of(parent, child).map(|kind| (kind, parent, child)));
            }
        }
    }
    found
}

/// The kind that a value names, as in `existingSecret: x`, `secrets: [x]`, `configMapRef: {name: x}` or `{type: secret, name: x}`.
fn kind_of(parent: Node<'_>, value: Node<'_>) -> Option<&'static str> {
    let word = match value.key_text() {
        Some(key) if key != "name" => key,
        _ => match parent.each_of(["type", "kind"]).next() {
            Some(kind) => kind.text(),
            None => parent.key_text()?,
        },
    };
    // The key of an annotation has a prefix, and a `secretKey` is a key in the Secret.
    let word = word.to_ascii_lowercase();
    let is_other = word.contains('/') || word.ends_with("key");
    let mut kinds = [
        ("configmap", "ConfigMap"),
        ("secret", "Secret"),
        ("existingclaim", "PersistentVolumeClaim"),
        ("claimname", "PersistentVolumeClaim"),
    ]
    .into_iter();
    kinds.find_map(|(part, kind)| (word.contains(part) && !is_other).then_some(kind))
}
