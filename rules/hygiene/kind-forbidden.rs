//! Kinds that the parameters forbid.

use seaworthy_engine::ObjectContext;

use super::key_pattern::is_of_kind;

pub(crate) fn check(context: &ObjectContext) {
    let object = context.object;
    let mut forbidden = context.params.strings("forbidden");
    if forbidden.any(|pattern| is_of_kind(object, pattern)) {
        let node = context.node.get("kind").unwrap_or(context.node);
        let message = format!("{object} (`{}`) has a forbidden kind", object.api_version);
        context.report(node, message);
    }
}
