//! Ceph clusters without monitoring.

use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::{ChartRelease, WorkloadRole};
use seaworthy_yaml::Node;

use super::rook::{RookResource, clusters, values};

pub(crate) fn check(context: &SetContext) {
    let clusters = clusters(context);
    if clusters.is_empty() {
        return;
    }
    let is_watched = context.objects.iter().any(|object| {
        let is_monitor = matches!(
            &*object.kind,
            "ServiceMonitor" | "PodMonitor" | "ScrapeConfig"
        );
        is_monitor && object.root.raw().contains("rook-ceph-mgr")
    });
    let has_prometheus = context
        .objects
        .iter()
        .any(|object| object.group() == "monitoring.coreos.com")
        || context
            .graph()
            .with_role(WorkloadRole::Prometheus)
            .next()
            .is_some();
    for (index, cluster) in clusters {
        let monitoring = values(&context.objects[index])
            .map_or(cluster.spec, |values| values)
            .get("monitoring");
        // Values from other sources might enable it.
        let release = ChartRelease::of(&context.objects[index]);
        let is_open = release.is_some_and(|release| !release.is_whole)
            && monitoring.is_none_or(|monitoring| monitoring.get("enabled").is_none());
        let off = cluster.spec.at("/monitoring/metricsDisabled");
        if let Some(off) = off.filter(|off| off.as_bool() == Some(true)) {
            let message = format!("Ceph cluster `{}` has metrics disabled", cluster.name);
            context.report((index, off), message).case("metrics");
        } else if !is_watched && !is_open {
            unwatched(context, index, &cluster, monitoring, has_prometheus);
        }
    }
}

fn unwatched(
    context: &SetContext,
    index: usize,
    cluster: &RookResource,
    monitoring: Option<Node>,
    has_prometheus: bool,
) {
    let enabled = monitoring.and_then(|monitoring| monitoring.get("enabled"));
    if enabled.is_some_and(|enabled| enabled.as_bool() != Some(false)) {
        return;
    }
    let mark = match monitoring {
        Some(monitoring) => Anchor::field(monitoring, "enabled"),
        None => Anchor::missing(cluster.spec, "monitoring"),
    };
    let message = format!("Ceph cluster `{}` is not monitored", cluster.name);
    context
        .report((index, mark), message)
        .case(if has_prometheus {
            "unwatched"
        } else {
            "no-prometheus"
        })
        .likely();
}
