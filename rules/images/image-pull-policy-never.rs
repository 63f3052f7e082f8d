//! Containers with `imagePullPolicy: Never`.

use seaworthy_engine::ContainerContext;

pub(crate) fn check(context: &ContainerContext) -> Option<()> {
    let policy = context.node.get("imagePullPolicy")?;
    if policy.text() != "Never" || has_image_cache(context) {
        return None;
    }
    let name = context.name();
    let message = format!("container `{name}` starts only on nodes that already have its image");
    context.report(policy, message);
    Some(())
}

/// Whether a machine configuration of Talos in the set gives the nodes an image cache.
fn has_image_cache(context: &ContainerContext) -> bool {
    let mut documents = context.plain_documents();
    documents.any(|(_, root)| root.is_true("/machine/features/imageCache/localEnabled"))
}
