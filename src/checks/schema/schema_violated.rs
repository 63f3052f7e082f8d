//! Values that the API server cannot read, and fields that it wants.

use super::api;
use crate::rule::{Anchor, ObjectContext};
use crate::schema::Problem;

pub(crate) fn check(context: &ObjectContext) {
    super::user_schema::violated(context);
    for fault in context.faults(context.index) {
        let path = api::path(context.object.root, fault.node);
        let owner = if path.is_empty() {
            &context.object.kind
        } else {
            path.as_str()
        };
        let (mark, message) = match &fault.problem {
            Problem::Unreadable(words) => (Anchor::Value(fault.node), format!("`{owner}` {words}")),
            Problem::Unquoted(what) => {
                let message = format!("`{owner}` is a string, and this is {what}");
                (Anchor::Value(fault.node), message)
            }
            // A patch may bring it.
            Problem::Missing(_) if context.graph().is_patched_at(context.index) => continue,
            Problem::Missing(field) => {
                let parent = fault.node;
                let message = format!("`{owner}` needs the field `{field}`");
                (Anchor::missing(parent, field), message)
            }
            Problem::Unknown(_) | Problem::Dropped(_) | Problem::Blank(_) | Problem::NotJudged => {
                continue;
            }
        };
        context
            .report(mark, message)
            .fix(super::correction::fix(context, fault));
    }
}
