//! Containers without an image.

use crate::rule::{Anchor, ContainerContext};
use crate::yaml::Node;

pub(crate) fn check(context: &ContainerContext) {
    let image = context.node.get("image");
    if !image.map(Node::text).unwrap_or_default().trim().is_empty() || is_filled_in(context) {
        return;
    }
    let mark = image.map_or(Anchor::missing(context.node, "image"), Anchor::Value);
    let message = format!("container `{}` has no image", context.name());
    context.report(mark, message);
}

/// Whether somebody else writes the image: the operator of a custom resource, or OpenShift, which marks the place with a space.
pub(super) fn is_filled_in(context: &ContainerContext) -> bool {
    let triggers = context.object.annotation("image.openshift.io/triggers");
    !context.object.is_builtin() || triggers.is_some()
}
