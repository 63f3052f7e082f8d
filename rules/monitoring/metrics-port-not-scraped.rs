//! Metrics ports that are not scraped.

use rustc_hash::FxHashSet;
use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::{ObjectSet, Workload, WorkloadRole};

use super::monitors::{GROUP, Targets, monitors};

/// Scrapers that use annotations or their own configuration.
const OWN_RULES: &[WorkloadRole] = &[WorkloadRole::TelemetryAgent];

/// Operator kinds that define scrape targets.
const MONITORS: &[(&str, &str)] = &[
    (GROUP, "ServiceMonitor"),
    (GROUP, "PodMonitor"),
    (GROUP, "ScrapeConfig"),
    ("operator.victoriametrics.com", "VMServiceScrape"),
    ("operator.victoriametrics.com", "VMPodScrape"),
];

pub(crate) fn check(context: &SetContext) {
    let graph = context.graph();
    let has = |kind: &(&str, &str)| graph.of_kind(*kind, None).next().is_some();
    let has_operator = has(&(GROUP, "Prometheus")) || has(&(GROUP, "PrometheusAgent"));
    if !has_operator && !MONITORS.iter().any(has) || scrapes_otherwise(context) {
        return;
    }
    let covered = covered(context);
    for workload in context
        .workloads()
        .filter(|workload| workload.is_long_running())
    {
        let Some((what, mark)) = offered(workload) else {
            continue;
        };
        if covered.contains(&workload.index) {
            continue;
        }
        let message = match what {
            MetricsEvidence::Port(name) => format!(
                "metrics port `{name}` of {} is not scraped",
                workload.object
            ),
            MetricsEvidence::Annotation => format!(
                "the Prometheus operator ignores the scrape annotation of {}",
                workload.object
            ),
        };
        let case = match mark {
            Anchor::Key(_) => "annotation",
            _ => "port",
        };
        context
            .report((workload.index, mark), message)
            .case(case)
            .likely();
    }
}

/// Whether the set has scrape rules that are not read here: an agent, plain Prometheus, a ScrapeConfig or
/// VictoriaMetrics.
fn scrapes_otherwise(set: &ObjectSet) -> bool {
    let graph = set.graph();
    let mut plain = graph.with_role(WorkloadRole::Prometheus);
    let unread = &MONITORS[2..];
    OWN_RULES
        .iter()
        .any(|role| graph.with_role(*role).next().is_some())
        || plain.any(|index| set.objects[index].group() != GROUP)
        || unread
            .iter()
            .any(|kind| graph.of_kind(*kind, None).next().is_some())
        || set.objects.iter().any(|object| {
            let more = object.root.at("/spec/additionalScrapeConfigs");
            object.group() == GROUP && more.is_some()
        })
}

/// Returns the workloads that a monitor selects, directly or through a Service.
fn covered(set: &ObjectSet) -> FxHashSet<usize> {
    let targets = Targets::of(set);
    let mut covered = FxHashSet::default();
    for monitor in monitors(set) {
        for index in targets.selected(&monitor) {
            match set.workload(index) {
                Some(_) => {
                    covered.insert(index);
                }
                None => covered.extend(set.graph().workloads_of(index).map(|edge| edge.to.object)),
            }
        }
    }
    covered
}

/// The evidence that a workload exposes metrics.
enum MetricsEvidence {
    Port(String),
    Annotation,
}

/// Names of metrics ports.
const PORTS: &[&str] = &[
    "metrics",
    "http-metrics",
    "https-metrics",
    "prom",
    "prometheus",
];

fn offered<'t>(workload: Workload<'_, 't>) -> Option<(MetricsEvidence, Anchor<'static, 't>)> {
    let containers = workload.pod.containers();
    let ports = containers.flat_map(|container| container.node.items_at("ports"));
    let mut names = ports.filter_map(|port| port.get("name"));
    let by_name = names.find(|name| {
        let name = name.text();
        PORTS.contains(&&*name) || name.ends_with("-metrics")
    });
    if let Some(name) = by_name {
        let offer = MetricsEvidence::Port(name.text().into_owned());
        return Some((offer, Anchor::Value(name)));
    }
    let annotations = workload.pod.annotations()?;
    let scrape = annotations.get("prometheus.io/scrape")?;
    (scrape.text() == "true").then_some((MetricsEvidence::Annotation, Anchor::Key(scrape)))
}
