//! Containers without an image.

use seaworthy_engine::{Anchor, ContainerContext};
use seaworthy_yaml::Node;

pub(crate) fn check(context: &ContainerContext) {
    let image = context.node.get("image");
    if !image.map(Node::text).unwrap_or_default().trim().is_empty() || is_filled_in(context) {
        return;
    }
    let mark = image.map_or(Anchor::missing(context.node, "image"), Anchor::Value);
    let message = format!("container `{}` has no image", context.name());
    context.report(mark, message);
}

/// Whether an operator or OpenShift sets the image. OpenShift uses a space as the placeholder.
pub(super) fn is_filled_in(context: &ContainerContext) -> bool {
    let triggers = context.object.annotation("image.openshift.io/triggers");
    !context.object.is_builtin() || triggers.is_some()
}
