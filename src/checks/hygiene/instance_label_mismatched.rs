//! Workloads that are labelled as another release's.

use crate::rule::WorkloadContext;
use crate::value::placeholder;

pub(crate) fn check(context: &WorkloadContext) -> Option<()> {
    let object = context.object;
    let labels = context.node.at("/metadata/labels")?;
    let node = labels.get("app.kubernetes.io/instance")?;
    let instance = node.text();
    let is_known = !placeholder::is_unknown(&instance) && !placeholder::is_unknown(&object.name);
    let is_right = if context.params.is_set("equal") {
        object.name == instance
    } else {
        object.name.starts_with(&*instance)
    };
    // A full name that is cut off at 63 characters may end before the release does.
    if is_known && !object.name.is_empty() && !is_right && !instance.starts_with(&*object.name) {
        let message = format!("`{}` is labelled as an object of `{instance}`", object.name);
        context.report(node, message);
    }
    Some(())
}
