//! Pods that a level of the Pod Security Standards forbids.

use seaworthy_engine::{Anchor, WorkloadContext};
use seaworthy_model::Level;

pub(crate) fn check(context: &WorkloadContext) {
    check_level(context, Level::Baseline);
}

pub(super) fn check_level(context: &WorkloadContext, level: Level) {
    for breach in context.pod.violations(level, context.cluster.minor()) {
        let mark = Anchor::of(breach.node, breach.missing);
        let message = format!("{} (violates `{level}`)", breach.what);
        context
            .report(mark, message)
            .case(breach.control)
            .container(breach.container);
    }
}
