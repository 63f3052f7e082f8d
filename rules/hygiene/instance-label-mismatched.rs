//! Workloads whose instance label does not match their name.

use seaworthy_base::value::placeholder;
use seaworthy_engine::WorkloadContext;

pub(crate) fn check(context: &WorkloadContext) -> Option<()> {
    let object = context.object;
    let labels = context.node.at("/metadata/labels")?;
    let node = labels.get("app.kubernetes.io/instance")?;
    let instance = node.text();
    let is_known =
        !placeholder::is_placeholder(&instance) && !placeholder::is_placeholder(&object.name);
    let is_right = if context.params.is_set("equal") {
        object.name == instance
    } else {
        object.name.starts_with(&*instance)
    };
    // A name that is truncated to 63 characters can be shorter than the release name.
    if is_known && !object.name.is_empty() && !is_right && !instance.starts_with(&*object.name) {
        let message = format!("{object} is labeled as part of the instance `{instance}`");
        context.report(node, message);
    }
    Some(())
}
