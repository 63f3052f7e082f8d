//! Unrendered releases of monitoring charts.

use seaworthy_model::ObjectSet;
use seaworthy_yaml::Node;

/// A release of kube-prometheus-stack.
#[derive(Clone, Copy, Debug)]
pub(super) struct StackRelease<'t> {
    /// Its index in the set.
    pub(super) object: usize,
    /// Its values.
    pub(super) values: Node<'t>,
    /// Whether more values come from elsewhere.
    pub(super) has_more: bool,
}

/// The chart that installs Prometheus and Alertmanager.
const CHART: &str = "kube-prometheus-stack";

/// The VictoriaMetrics equivalent, which configures Alertmanager under the same key.
const VICTORIA: &str = "victoria-metrics-k8s-stack";

/// The releases of a set that have values.
pub(super) fn releases<'s, 't>(
    set: &'s ObjectSet<'t>,
) -> impl Iterator<Item = StackRelease<'t>> + use<'s, 't> {
    chart_releases(set, &[CHART])
}

/// Returns the releases that can configure Alertmanager.
pub(super) fn alerting_releases<'s, 't>(
    set: &'s ObjectSet<'t>,
) -> impl Iterator<Item = StackRelease<'t>> + use<'s, 't> {
    chart_releases(set, &[CHART, VICTORIA])
}

fn chart_releases<'s, 't>(
    set: &'s ObjectSet<'t>,
    charts: &'static [&'static str],
) -> impl Iterator<Item = StackRelease<'t>> + use<'s, 't> {
    let objects = set.indexed();
    objects.filter_map(|(object, one)| {
        let release = seaworthy_model::ChartRelease::of(one);
        let release = release.filter(|release| charts.contains(&&*release.chart))?;
        Some(StackRelease {
            object,
            values: release.values?,
            has_more: !release.is_whole,
        })
    })
}
