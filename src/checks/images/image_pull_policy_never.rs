//! Containers with `imagePullPolicy: Never`.

use crate::rule::ContainerContext;
use crate::yaml::Node;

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
    let mut roots = context
        .documents
        .iter()
        .filter_map(|(_, document)| document.root());
    roots.any(|root| {
        let enabled = root.at("/machine/features/imageCache/localEnabled");
        enabled.and_then(Node::as_bool) == Some(true)
    })
}
