//! Metrics that are stored only in the monitored cluster.

use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::ClusterRole;
use seaworthy_yaml::Node;

use super::monitors::GROUP;
use super::releases::releases;

/// Fields that export metrics, in a `Prometheus` or the chart's `prometheusSpec`.
pub(super) const EXPORTS: &[&str] = &["remoteWrite", "thanos", "additionalRemoteWrite"];

const MESSAGE: &str = "stores metrics only in the cluster that it monitors";

pub(crate) fn check(context: &SetContext) {
    use ClusterRole::{Monitoring, Tools};
    let is_monitoring_cluster = matches!(context.cluster.role, Some(Monitoring | Tools));
    if is_monitoring_cluster {
        return;
    }
    let missing = |parent| Anchor::missing(parent, "remoteWrite");
    for (index, object) in context.indexed() {
        let spec = object
            .root
            .get("spec")
            .filter(|_| object.is(GROUP, "Prometheus") && !context.graph().is_patched_at(index));
        if let Some(spec) = spec.filter(|spec| !exports(*spec)) {
            let message = format!("{} {MESSAGE}", context.objects[index]);
            context
                .report((index, missing(spec)), message)
                .case("resource");
        }
    }
    for release in releases(context)
        .filter(|release| !release.has_more && !context.graph().is_patched_at(release.object))
    {
        let spec = release.values.at("/prometheus/prometheusSpec");
        let enabled = release.values.at("/prometheus/enabled");
        let is_off = enabled.is_some_and(|enabled| enabled.as_bool() != Some(true));
        if is_off || spec.is_some_and(exports) {
            continue;
        }
        let parent = spec
            .or_else(|| release.values.get("prometheus"))
            .unwrap_or(release.values);
        let message = format!("{} {MESSAGE}", context.objects[release.object]);
        context
            .report((release.object, missing(parent)), message)
            .case("release")
            .likely();
    }
}

/// Whether metrics are exported.
pub(super) fn exports(spec: Node) -> bool {
    EXPORTS.iter().any(|field| spec.is_filled(field))
}
