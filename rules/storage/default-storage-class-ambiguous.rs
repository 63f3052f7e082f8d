//! Clusters with two default StorageClasses, or none.

use seaworthy_engine::{Anchor, SetContext};

pub(crate) fn check(context: &SetContext) {
    let graph = context.graph();
    let mark = |index: usize| {
        let mut entries = context.objects[index]
            .root
            .entries_at("/metadata/annotations");
        let entry = entries.find(|entry| {
            let key = entry.key_text();
            key.is_some_and(|key| key.ends_with("is-default-class"))
        });
        entry.unwrap_or(context.objects[index].root)
    };
    match graph.default_classes() {
        // The cluster's provider might supply a default.
        [] if context.graph().is_complete()
            && context.cluster.managed.is_none()
            && !graph.is_patched() =>
        {
            without_default(context);
        }
        [first, rest @ ..] => {
            for &index in rest.iter() {
                let (one, other) = (&context.objects[*first].name, &context.objects[index].name);
                let words = format!("`{one}` marked as default here");
                let message =
                    format!("StorageClasses `{one}` and `{other}` are both marked as the default");
                context
                    .report((index, mark(index)), message)
                    .case("two-defaults")
                    .label((*first, mark(*first)), words);
            }
        }
        [] => {}
    }
}

/// Reports classless claims in a complete set.
fn without_default(context: &SetContext) {
    let mut objects = context.objects.iter();
    if !objects.any(|object| object.is("storage.k8s.io", "StorageClass")) {
        return;
    }
    for (index, object) in context.indexed() {
        let is_claim = object.is("", "PersistentVolumeClaim");
        let Some(spec) = object.root.get("spec").filter(|_| is_claim) else {
            continue;
        };
        // An empty class name requests a static volume.
        if spec.get("storageClassName").is_some() || spec.get("volumeName").is_some() {
            continue;
        }
        let mark = Anchor::missing(spec, "storageClassName");
        let message = format!(
            "claim `{}` has no class, and cluster `{}` has no default class",
            object.name, context.cluster.name
        );
        context
            .report((index, mark), message)
            .case("no-default")
            .likely();
    }
}
