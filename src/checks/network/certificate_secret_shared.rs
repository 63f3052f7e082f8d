//! Two objects whose controllers write one Secret, and undo each other's work.

use std::borrow::Cow;

use rustc_hash::FxHashMap;

use crate::manifest::Object;
use crate::rule::SetContext;
use crate::value::placeholder;
use crate::yaml::Node;

pub(crate) fn check(context: &SetContext) {
    let mut first = FxHashMap::default();
    for (index, object) in context.objects.iter().enumerate() {
        let Some((node, secret)) = written_by(object) else {
            continue;
        };
        if placeholder::is_unknown(&secret) || secret.contains("$(") || secret.is_empty() {
            continue;
        }
        let key = (&object.kind, &object.namespace, secret.clone());
        let (other, place) = *first.entry(key).or_insert((index, node));
        let earlier = &context.objects[other];
        // The same object, written twice, is another rule's.
        if other == index || earlier.name == object.name {
            continue;
        }
        let message = format!(
            "Secret `{secret}` is written by {} `{}`, too",
            object.kind, earlier.name
        );
        context
            .report((index, node), message)
            .label((other, place), "the other one writes it here");
    }
}

/// The Secret that an object's controller keeps writing, and the place that names it.
fn written_by<'t>(object: &Object<'t>) -> Option<(Node<'t>, Cow<'t, str>)> {
    let root = object.root;
    match (object.group(), &*object.kind) {
        ("cert-manager.io", "Certificate") => {
            let node = root.at("/spec/secretName")?;
            Some((node, node.text()))
        }
        ("external-secrets.io", "ExternalSecret") => {
            let policy = root.text_at("/spec/target/creationPolicy");
            // These add to a Secret, or only look.
            if matches!(policy.as_deref(), Some("Merge" | "None")) {
                return None;
            }
            let node = root.at("/spec/target/name").or(root.at("/metadata/name"))?;
            Some((node, node.text()))
        }
        _ => None,
    }
}
