//! Monitoring that does not survive a node failure.

use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::{Object, WorkloadRole};
use seaworthy_yaml::Node;

use super::monitors::GROUP;
use super::releases::{StackRelease, releases};
use crate::reliability::scale::scale;

pub(crate) fn check(context: &SetContext) {
    for (index, object) in context.indexed() {
        if object.group() == GROUP && matches!(&*object.kind, "Prometheus" | "Alertmanager") {
            let is_patched = context.graph().is_patched_at(index);
            check_resource(context, index, object, is_patched);
        }
    }
    for release in releases(context).filter(|release| !release.has_more) {
        check_release(context, &release);
    }
    let mut seen = None;
    for &(index, role) in context.graph().roles() {
        let is_meant = matches!(role, WorkloadRole::Prometheus | WorkloadRole::Alertmanager);
        let workload = context
            .workload(index)
            .filter(|_| is_meant && seen != Some(index));
        seen = Some(index);
        let Some(workload) = workload.filter(|workload| workload.object.is_builtin()) else {
            continue;
        };
        let Some(scale) = scale(context, workload).filter(|scale| scale.least == 1) else {
            continue;
        };
        let written = workload.object.root.at("/spec/replicas");
        let name = context.name_of(index).node;
        let mark = Anchor::Value(written.filter(|_| !scale.is_autoscaled).unwrap_or(name));
        context
            .report((index, mark), single(workload.object))
            .case("single");
    }
}

/// The kube-prometheus-stack components that default to one replica:
/// <https://github.com/prometheus-community/helm-charts>.
const PARTS: &[(&str, &str, &str)] = &[
    ("prometheus", "prometheusSpec", "Prometheus"),
    ("alertmanager", "alertmanagerSpec", "Alertmanager"),
];

fn check_release(context: &SetContext, release: &StackRelease) {
    for (part, spec, what) in PARTS {
        let part = release.values.get(part);
        let enabled = part.and_then(|part| part.get("enabled"));
        if enabled.is_some_and(|enabled| enabled.as_bool() != Some(true)) {
            continue;
        }
        let spec = part.and_then(|part| part.get(spec));
        let replicas = spec.and_then(|spec| spec.get("replicas"));
        if replicas.is_some_and(|replicas| replicas.as_i64() != Some(1)) {
            continue;
        }
        let missing = Anchor::missing(spec.or(part).unwrap_or(release.values), "replicas");
        let mark = replicas.map_or(missing, Anchor::Value);
        let object = &context.objects[release.object];
        let message = format!("{what} of {object} has a single replica");
        context
            .report((release.object, mark), message)
            .case("single")
            .likely();
    }
}

fn single(object: &Object) -> String {
    format!("{object} has a single replica and stops when its node fails")
}

fn check_resource(
    context: &SetContext,
    index: usize,
    object: &Object,
    is_patched: bool,
) -> Option<()> {
    let spec = object.root.get("spec")?;
    let replicas = spec.get("replicas");
    match replicas.map(Node::as_i64) {
        None if is_patched => None,
        // One is the operator's default.
        None | Some(Some(1)) => {
            let mark = replicas.map_or(Anchor::missing(spec, "replicas"), Anchor::Value);
            Some(context.report((index, mark), single(object)).case("single"))
        }
        Some(Some(many)) if many > 1 && !is_patched => {
            let is_spread = spec.has_any(&["affinity", "topologySpreadConstraints"]);
            let message = format!("all {many} replicas of {object} can run on one node");
            let mark = Anchor::missing(spec, "topologySpreadConstraints");
            (!is_spread).then(|| context.report((index, mark), message).case("spread"))
        }
        _ => None,
    };
    Some(())
}
