//! Autoscalers and disruption budgets: `pkg/apis/autoscaling/validation`, `pkg/apis/policy/validation`.

use seaworthy_base::value::placeholder;
use seaworthy_yaml::Node;

use super::read::{has, is_filled, list, text};
use super::resources;
use super::validator::Validator;
use crate::table::is_gate_enabled;

/// `ValidatePodDisruptionBudgetSpec`.
pub(super) fn disruption_budget<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    if has(spec, "minAvailable") {
        validator.forbid(
            spec,
            "maxUnavailable",
            "minAvailable and maxUnavailable cannot be both set",
        );
    }
}

/// `validateHorizontalPodAutoscalerSpec`.
pub(super) fn autoscaler<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    let (least, most) = (spec.int_at("minReplicas"), spec.int_at("maxReplicas"));
    let floor = i64::from(!is_gate_enabled("HPAScaleToZero", validator.minor));
    if let Some(node) = spec.get("minReplicas")
        && least.is_some_and(|least| least < floor)
    {
        validator.invalid(node, format!("must be greater than or equal to {floor}"));
    }
    if let (Some(least), Some(most)) = (least, most)
        && most < least
    {
        validator.forbid(
            spec,
            "maxReplicas",
            "must be greater than or equal to `minReplicas`",
        );
    }
    if let Some(target) = spec.get("scaleTargetRef") {
        api_version(validator, target);
        names_group(validator, target);
    }
    for metric in list(spec, "metrics") {
        self::metric(validator, metric);
    }
    if least == Some(0)
        && !list(spec, "metrics")
            .any(|metric| matches!(&*text(metric, "type"), "Object" | "External"))
    {
        validator.forbid(spec, "minReplicas", "must specify at least one Object or External metric to support scaling to zero replicas");
    }
    for rules in ["scaleUp", "scaleDown"]
        .into_iter()
        .filter_map(|side| spec.get("behavior")?.get(side))
    {
        if rules.get("policies").is_some_and(Node::is_empty) {
            validator.required(rules, "policies", "must specify at least one policy");
        }
    }
}

/// `ValidateAPIVersion`: at most a group and a version.
fn api_version<'t>(validator: &mut Validator<'t>, reference: Node<'t>) {
    if let Some(version) = reference.get("apiVersion")
        && version.text().matches('/').count() > 1
    {
        validator.invalid(version, "unexpected GroupVersion string");
    }
}

/// A scale target needs an API group, unless it is a ReplicationController. A metric's object does not.
fn names_group<'t>(validator: &mut Validator<'t>, reference: Node<'t>) {
    let version = text(reference, "apiVersion");
    let is_core = text(reference, "kind") == "ReplicationController";
    let group = version.split_once('/').map_or("", |(group, _)| group);
    if group.is_empty() && !placeholder::is_placeholder(&version) && !is_core {
        match reference.get("apiVersion") {
            Some(version) => validator.invalid(version, "apiVersion must specify API group"),
            None => {
                validator.required(reference, "apiVersion", "apiVersion must specify API group")
            }
        }
    }
}

/// The field of each type of metric.
const METRICS: &[(&str, &str)] = &[
    ("ContainerResource", "containerResource"),
    ("External", "external"),
    ("Object", "object"),
    ("Pods", "pods"),
    ("Resource", "resource"),
];

fn metric<'t>(validator: &mut Validator<'t>, metric: Node<'t>) {
    let kind = text(metric, "type");
    if placeholder::is_placeholder(&kind) {
        return;
    }
    let Some((_, own)) = METRICS.iter().find(|(name, _)| *name == kind) else {
        validator.one_of(
            metric,
            "type",
            &[
                "ContainerResource",
                "External",
                "Object",
                "Pods",
                "Resource",
            ],
        );
        return;
    };
    for (_, other) in METRICS.iter().filter(|(_, field)| field != own) {
        validator.forbid(metric, other, "must populate the given metric source only");
    }
    match metric.get(own) {
        None => validator.required(
            metric,
            *own,
            "must populate information for the given metric source",
        ),
        Some(source) => self::source(validator, own, source),
    }
}

/// Checks the target fields that each metric source requires.
fn source<'t>(validator: &mut Validator<'t>, kind: &str, source: Node<'t>) {
    if kind == "containerResource"
        && let Some(name) = source.get("name")
        && let Some(why) =
            resources::container_name(&name.text()).filter(|_| !name.text().is_empty())
    {
        validator.invalid(name, why);
    }
    if let Some(described) = source.get("describedObject") {
        api_version(validator, described);
    }
    let Some(target) = source.get("target").filter(|_| !has(source, "metricName")) else {
        return;
    };
    let there = |field: &str| is_filled(target, field) || has(target, field);
    let needs: &[&str] = match kind {
        "object" | "external" => &["value", "averageValue"],
        "pods" => &["averageValue"],
        _ => &["averageUtilization", "averageValue"],
    };
    if !needs.iter().any(|field| there(field)) {
        validator.required(
            target,
            needs.first().copied().unwrap_or_default(),
            "must set a target",
        );
    }
    // The API server accepts both `value` and `averageValue` for an Object metric.
    if kind != "object" && needs.iter().filter(|field| there(field)).count() > 1 {
        validator.forbid(target, "averageValue", "may not set both targets");
    }
}
