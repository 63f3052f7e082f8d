//! Complete clusters without metrics or log collection.

use seaworthy_engine::SetContext;
use seaworthy_model::{ObjectSet, WorkloadRole};
use seaworthy_yaml::Node;

pub(crate) fn check(context: &SetContext) {
    if !context.graph().is_complete() || context.graph().is_patched() {
        return;
    }
    let has = |roles: &[WorkloadRole]| {
        roles
            .iter()
            .any(|role| context.graph().with_role(*role).next().is_some())
    };
    let is_provided = context.cluster.managed.is_some();
    let name = &context.cluster.name;
    let add = |index: usize, case: &str, message: String| {
        let end = context.name_of(index);
        context
            .report((index, end.node), message)
            .case(case)
            .likely();
    };
    // Report at the first object that needs monitoring.
    let first = context
        .workloads()
        .find(|workload| workload.is_long_running())
        .map(|workload| workload.index);
    if let Some(first) = first.filter(|_| !is_provided) {
        use WorkloadRole::{LogCollector, MetricsAgent, Prometheus, TelemetryAgent};
        if !has(&[Prometheus, MetricsAgent, TelemetryAgent]) {
            add(
                first,
                "metrics",
                format!("cluster `{name}` has no metrics collector"),
            );
        }
        if !has(&[LogCollector, TelemetryAgent]) {
            add(
                first,
                "logs",
                format!("cluster `{name}` has no log collector"),
            );
        }
    }
    let scaler = context.objects.iter().position(|object| {
        object.is("autoscaling", "HorizontalPodAutoscaler") && is_by_resources(object.root)
    });
    if let Some(scaler) = scaler
        .filter(|_| !is_provided && !has(&[WorkloadRole::MetricsServer]) && !kops_has_one(context))
    {
        let object = &context.objects[scaler];
        add(
            scaler,
            "metrics-server",
            format!("{object} needs a metrics server in cluster `{name}`"),
        );
    }
}

/// Whether the autoscaler uses CPU or memory metrics.
fn is_by_resources(root: Node) -> bool {
    let metrics = root.items_at("/spec/metrics");
    let mut kinds = metrics.filter_map(|metric| metric.get("type"));
    kinds.any(|kind| matches!(&*kind.text(), "Resource" | "ContainerResource"))
        || root.at("/spec/targetCPUUtilizationPercentage").is_some()
}

/// kops can install a metrics server: <https://kops.sigs.k8s.io/addons/#metrics-server>.
fn kops_has_one(set: &ObjectSet) -> bool {
    set.objects.iter().any(|object| {
        object.is("kops.k8s.io", "Cluster") && object.root.is_true("/spec/metricsServer/enabled")
    })
}
