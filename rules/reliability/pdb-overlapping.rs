//! Pods that match two disruption budgets and cannot be evicted.

use rustc_hash::FxHashSet;
use seaworthy_engine::SetContext;

pub(crate) fn check(context: &SetContext) {
    let mut said = FxHashSet::default();
    for workload in context.workloads() {
        let mut budgets = context.graph().budgets_of(workload);
        let Some(first) = budgets.next() else {
            continue;
        };
        for second in budgets {
            let (one, other) = (
                &context.objects[first.from.object],
                &context.objects[second.from.object],
            );
            // A budget without a namespace might belong to another overlay.
            let are_together = one.namespace == other.namespace && !one.is_rendered_again(other);
            if !are_together || !said.insert((first.from.object, second.from.object)) {
                continue;
            }
            let message = format!(
                "{} matches both budgets `{}` and `{}`, so evictions fail",
                workload.object, one.name, other.name
            );
            context
                .report(second.from, message)
                .label(first.from, "also selected here")
                .label((workload.index, second.to.node), "pod labels set here");
        }
    }
}
