//! Fields that the kind does not have.

use seaworthy_api::FaultKind;
use seaworthy_engine::{Anchor, ObjectContext};

use super::api;

pub(crate) fn check(context: &ObjectContext) {
    for fault in context.faults(context.index) {
        if let FaultKind::Unknown(hint) = &fault.problem {
            let path = api::path(context.object.root, fault.node);
            let message = format!("`{}` has no field `{path}`", context.object.kind);
            let found = context.report(Anchor::Key(fault.node), message);
            // Another release of the operator might have the field.
            if api::mark_built_in(context, found)
                && (hint.is_none() || api::has_former_field(context))
            {
                found.possible();
            }
            found
                .help(hint.clone())
                .fix(super::correction::fix(context, fault));
        }
    }
}
