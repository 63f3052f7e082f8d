//! Values of a release that name a generated ConfigMap or Secret. kustomize does not add the hash there.

use seaworthy_engine::ObjectContext;
use seaworthy_model::ChartRelease;
use seaworthy_model::graph::ObjectRef;
use seaworthy_yaml::{Kind, Node};

use crate::references::missing::{has_hash, missing};

pub(super) fn check(context: &ObjectContext) -> Option<()> {
    let object = context.object;
    ChartRelease::of(object).filter(|_| context.is_rendered(object))?;
    let mut places = object
        .root
        .each_of(["/spec/values", "/spec/source/helm/valuesObject"]);
    let mut targets = object
        .root
        .each_of(["/spec/targetNamespace", "/spec/destination/namespace"]);
    let namespace = targets.next().map(Node::text).or(object.namespace.clone());
    let mut pending = vec![places.next()?];
    while let Some(parent) = pending.pop() {
        let children = parent.entries_written().chain(parent.items());
        for child in children.filter(|_| parent.alias().is_none()) {
            if child.kind() != Kind::Scalar {
                pending.push(child);
            } else if let Some(kind) = kind_of(parent, child) {
                let name = child.text();
                let wanted = ObjectRef::new(("", kind), namespace.as_deref(), &name);
                let renamed = context.graph().renamed(context.index, wanted);
                if renamed.is_some_and(|index| has_hash(&context.objects[index].name)) {
                    missing(context, context.index, child, wanted);
                }
            }
        }
    }
    Some(())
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
    let mut kinds = [("configmap", "ConfigMap"), ("secret", "Secret")].into_iter();
    kinds.find_map(|(part, kind)| (word.contains(part) && !is_other).then_some(kind))
}
