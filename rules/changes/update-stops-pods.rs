//! Changes that stop all pods of a workload.

use seaworthy_engine::SetContext;
use seaworthy_model::graph::Axis;
use seaworthy_yaml::Node;

pub(crate) fn check(context: &SetContext) -> Option<()> {
    let stopped = |root: Node<'_>| root.int_at("/spec/replicas") == Some(0);
    for update in context
        .change()?
        .updates()
        .iter()
        .filter(|update| !stopped(update.old.node))
    {
        let Some(workload) = context.workload(update.index) else {
            continue;
        };
        let object = workload.object;
        let report =
            |path, message| context.report((update.index, update.new.nearest(path)), message);
        let strategy = "spec.strategy.type";
        if stopped(object.root) {
            // `hpa-replicas-conflict` reports a HorizontalPodAutoscaler, and KEDA scales up from zero.
            if context
                .graph()
                .autoscalers_of(workload)
                .all(|autoscaler| autoscaler.axis == Axis::Vertical)
            {
                report(
                    "spec.replicas",
                    format!("{object} is scaled to 0 and stops"),
                )
                .case("scaled-to-zero");
            }
        } else if update.new.text(strategy) == "Recreate"
            && update.old.text(strategy) != "Recreate"
            && update.refusals.is_empty()
        {
            // A single pod with a volume often cannot roll at all, and `Recreate` is the fix.
            let is_single = object
                .root
                .at("/spec/replicas")
                .is_none_or(|replicas| replicas.as_i64() == Some(1));
            let has_claim = workload
                .pod
                .volumes()
                .any(|volume| volume.get("persistentVolumeClaim").is_some());
            report(
                strategy,
                format!("each rollout of {object} now stops all its pods first"),
            )
            .case("recreate")
            .info_if(is_single && has_claim);
        }
    }
    Some(())
}
