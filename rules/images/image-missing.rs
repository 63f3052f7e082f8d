//! Containers without an image.

use seaworthy_engine::{Anchor, ContainerContext};
use seaworthy_model::Object;
use seaworthy_yaml::Node;

pub(crate) fn check(context: &ContainerContext) {
    let image = context.node.get("image");
    if !image.map(Node::text).unwrap_or_default().trim().is_empty() || is_filled_in(context) {
        return;
    }
    let mark = image.map_or(Anchor::missing(context.node, "image"), Anchor::Value);
    let message = format!("container `{}` has no image", context.name());
    let object = context.object;
    let might_be_patched =
        object.is_custom_workload() && object.template.is_none() && context.is_rendered(object);
    let help = "repeat the whole container: patches replace the lists of custom resources";
    context
        .report(mark, message)
        .help(might_be_patched.then_some(help));
}

/// Whether an operator or OpenShift sets the image. OpenShift uses a space as the placeholder.
fn is_filled_in(context: &ContainerContext) -> bool {
    let object = context.object;
    !object.is_builtin() && !object.is_custom_workload() || has_trigger(object)
}

/// Whether OpenShift replaces the images of the object.
pub(super) fn has_trigger(object: &Object) -> bool {
    object.annotation("image.openshift.io/triggers").is_some()
}
