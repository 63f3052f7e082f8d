//! Fields that the API server silently drops.

use seaworthy_api::FaultKind;
use seaworthy_engine::{Anchor, ObjectContext};

use super::api;

pub(crate) fn check(context: &ObjectContext) {
    for fault in context.faults(context.index) {
        if let FaultKind::Dropped(words) = &fault.problem {
            let path = api::path(context.object.root, fault.node);
            let message = format!("`{path}` {words}");
            context.report(Anchor::Key(fault.node), message);
        }
    }
}
