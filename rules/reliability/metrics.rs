//! Reads the utilization metrics of an autoscaler.

use std::borrow::Cow;

use seaworthy_engine::Anchor;
use seaworthy_model::graph::{Autoscaler, Axis};
use seaworthy_yaml::Node;

/// A metric that is computed as usage divided by request.
pub(super) struct Metric<'t> {
    /// `cpu`, `memory`.
    pub(super) resource: Cow<'t, str>,
    /// The measured container; `None` means all.
    pub(super) container: Option<Cow<'t, str>>,
    /// Its location.
    pub(super) mark: Anchor<'static, 't>,
}

/// Reads the utilization metrics of an autoscaler.
pub(super) fn metrics<'t>(autoscaler: &Autoscaler<'_, 't>) -> Vec<Metric<'t>> {
    let Some(spec) = autoscaler.object.root.get("spec") else {
        return Vec::new();
    };
    match autoscaler.axis {
        Axis::Horizontal => hpa_metrics(spec, &autoscaler.object.api_version),
        Axis::Keda => spec.items_at("triggers").filter_map(read_trigger).collect(),
        Axis::Vertical => Vec::new(),
    }
}

fn hpa_metrics<'t>(spec: Node<'t>, version: &str) -> Vec<Metric<'t>> {
    // `SetDefaults_HorizontalPodAutoscaler`: an autoscaler without a metric scales by 80 % of the requested CPU.
    let (field, by_default) = match version {
        "autoscaling/v1" => (
            "targetCPUUtilizationPercentage",
            spec.get("targetCPUUtilizationPercentage").is_none(),
        ),
        _ => ("metrics", spec.items_at("metrics").next().is_none()),
    };
    let written = spec.get(field);
    match written {
        None if by_default => vec![Metric {
            resource: "cpu".into(),
            container: None,
            mark: Anchor::Missing {
                parent: spec,
                field,
            },
        }],
        Some(field) if version == "autoscaling/v1" => vec![Metric {
            resource: "cpu".into(),
            container: None,
            mark: Anchor::Key(field),
        }],
        _ => spec.items_at("metrics").filter_map(read_metric).collect(),
    }
}

/// An item of `metrics`, of all versions from `v2beta1` on.
fn read_metric(metric: Node<'_>) -> Option<Metric<'_>> {
    let source = match &*metric.get("type")?.text() {
        "Resource" => metric.get("resource")?,
        "ContainerResource" => metric.get("containerResource")?,
        _ => return None,
    };
    let is_share = source.at("/target/averageUtilization").is_some()
        || source.get("targetAverageUtilization").is_some();
    let name = source.get("name").filter(|_| is_share)?;
    Some(Metric {
        resource: name.text(),
        container: source.text_at("container"),
        mark: Anchor::Value(name),
    })
}

/// A trigger of KEDA: <https://keda.sh/docs/latest/scalers/cpu/>.
fn read_trigger(trigger: Node<'_>) -> Option<Metric<'_>> {
    let kind = trigger.get("type")?;
    let metric = trigger
        .get("metricType")
        .or_else(|| trigger.at("/metadata/type"))?;
    let is_share = metric.text() == "Utilization";
    let resource = kind.text();
    (is_share && matches!(&*resource, "cpu" | "memory")).then(|| Metric {
        resource,
        container: trigger.text_at("/metadata/containerName"),
        mark: Anchor::Value(kind),
    })
}
