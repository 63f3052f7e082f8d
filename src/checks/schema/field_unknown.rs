//! Fields that the kind does not have.

use super::api;
use crate::rule::{Anchor, ObjectContext};
use crate::schema::Problem;

pub(crate) fn check(context: &ObjectContext) {
    super::user_schema::unknown(context);
    for fault in context.faults(context.index) {
        if let Problem::Unknown(hint) = &fault.problem {
            let path = api::path(context.object.root, fault.node);
            let message = format!("`{}` has no field `{path}`", context.object.kind);
            context
                .report(Anchor::Key(fault.node), message)
                .help(hint.clone())
                .fix(super::correction::fix(context, fault));
        }
    }
}
