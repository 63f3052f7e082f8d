//! Claims that leave their class to a cluster which has two defaults, or none.

use crate::rule::{Anchor, SetContext};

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
        // Who runs the cluster may have put a default there.
        [] if context.cluster.complete
            && context.cluster.managed.is_none()
            && !graph.is_patched() =>
        {
            without_default(context);
        }
        [first, rest @ ..] => {
            for &index in rest.iter() {
                let (one, other) = (&context.objects[*first].name, &context.objects[index].name);
                let words = format!("`{one}` is the default here");
                let message = format!(
                    "`{one}` and `{other}` are both the default class: the newer one is used"
                );
                context
                    .report((index, mark(index)), message)
                    .case("two-defaults")
                    .label((*first, mark(*first)), words);
            }
        }
        [] => {}
    }
}

/// Claims of a set that holds everything, classes included.
fn without_default(context: &SetContext) {
    let mut objects = context.objects.iter();
    if !objects.any(|object| object.is("storage.k8s.io", "StorageClass")) {
        return;
    }
    for (index, object) in context.objects.iter().enumerate() {
        let is_claim = object.is("", "PersistentVolumeClaim");
        let Some(spec) = object.root.get("spec").filter(|_| is_claim) else {
            continue;
        };
        // An empty name asks for a volume that somebody makes.
        if spec.get("storageClassName").is_some() || spec.get("volumeName").is_some() {
            continue;
        }
        let mark = Anchor::missing(spec, "storageClassName");
        let message = format!(
            "claim `{}` names no class, and cluster `{}` has no default one",
            object.name, context.cluster.name
        );
        context
            .report((index, mark), message)
            .case("no-default")
            .likely();
    }
}
