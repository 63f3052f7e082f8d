//! Pods that two disruption budgets protect: the eviction API refuses to choose.

use rustc_hash::FxHashSet;

use crate::rule::SetContext;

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
            // One of no namespace may be that of another overlay, which is never applied beside this one.
            let are_together = one.namespace == other.namespace && !one.is_rendered_again(other);
            if !are_together || !said.insert((first.from.object, second.from.object)) {
                continue;
            }
            let message = format!(
                "the pods of {} `{}` are in budgets `{}` and `{}`, and cannot be evicted",
                workload.object.kind, workload.object.name, one.name, other.name
            );
            context
                .report(second.from, message)
                .label(first.from, "also in here")
                .label((workload.index, second.to.node), "these pods");
        }
    }
}
