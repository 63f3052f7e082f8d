//! Objects whose controllers overwrite the same Secret.

use std::borrow::Cow;

use rustc_hash::FxHashMap;
use seaworthy_base::value::placeholder;
use seaworthy_engine::SetContext;
use seaworthy_model::Object;
use seaworthy_yaml::Node;

pub(crate) fn check(context: &SetContext) {
    let mut first = FxHashMap::default();
    for (index, object) in context.indexed() {
        let Some((node, secret)) = written_by(object) else {
            continue;
        };
        if placeholder::is_placeholder(&secret) || secret.contains("$(") || secret.is_empty() {
            continue;
        }
        let key = (&object.kind, &object.namespace, secret.clone());
        let (other, place) = *first.entry(key).or_insert((index, node));
        let earlier = &context.objects[other];
        // `resource-duplicate` reports duplicate objects.
        if other == index || earlier.name == object.name {
            continue;
        }
        let (kind, name) = (&object.kind, &earlier.name);
        let message = format!("Secret `{secret}` is also written by {kind} `{name}`");
        context
            .report((index, node), message)
            .label((other, place), "also written here");
    }
}

/// Returns the node and name of the Secret that an object's controller writes.
fn written_by<'t>(object: &Object<'t>) -> Option<(Node<'t>, Cow<'t, str>)> {
    let root = object.root;
    match (object.group(), &*object.kind) {
        ("cert-manager.io", "Certificate") => {
            let node = root.at("/spec/secretName")?;
            Some((node, node.text()))
        }
        ("external-secrets.io", "ExternalSecret") => {
            let policy = root.text_at("/spec/target/creationPolicy");
            // These policies merge into a Secret or do not write it.
            if matches!(policy.as_deref(), Some("Merge" | "None")) {
                return None;
            }
            let node = root.at("/spec/target/name").or(root.at("/metadata/name"))?;
            Some((node, node.text()))
        }
        _ => None,
    }
}
