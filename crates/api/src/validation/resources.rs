//! Resource quantities: `ValidateContainerResourceRequirements` of `pkg/apis/core/validation`.

use seaworthy_base::value::{Grammar, Quantity};
use seaworthy_yaml::Node;

use super::constraint::amount;
use super::read::{entries, list, map, text};
use super::validator::Validator;

/// A function that returns the error for an invalid resource name.
pub(super) type NameRule = fn(&str) -> Option<&'static str>;

const STANDARD: &[&str] = &[
    "configmaps",
    "cpu",
    "ephemeral-storage",
    "limits.cpu",
    "limits.ephemeral-storage",
    "limits.memory",
    "memory",
    "persistentvolumeclaims",
    "pods",
    "replicationcontrollers",
    "requests.cpu",
    "requests.ephemeral-storage",
    "requests.memory",
    "requests.storage",
    "resourcequotas",
    "secrets",
    "services",
    "services.loadbalancers",
    "services.nodeports",
    "storage",
];

const WHOLE: &[&str] = &[
    "configmaps",
    "persistentvolumeclaims",
    "pods",
    "replicationcontrollers",
    "resourcequotas",
    "secrets",
    "services",
    "services.loadbalancers",
    "services.nodeports",
];

pub(super) fn is_huge_page(name: &str) -> bool {
    name.starts_with("hugepages-")
}

/// `IsStandardResourceName`.
pub(super) fn is_standard(name: &str) -> bool {
    STANDARD.contains(&name) || is_huge_page(name) || name.starts_with("requests.hugepages-")
}

/// `IsNativeResource`.
fn is_native(name: &str) -> bool {
    !name.contains('/') || name.contains("kubernetes.io/")
}

/// `IsExtendedResourceName`.
fn is_extended(name: &str) -> bool {
    // The API server also validates the name with `requests.` before it, because a quota uses that form.
    !is_native(name)
        && !name.starts_with("requests.")
        && Grammar::Qualified
            .fault(&format!("requests.{name}"))
            .is_none()
}

/// `IsOvercommitAllowed`.
pub(super) fn may_overcommit(name: &str) -> bool {
    is_native(name) && !is_huge_page(name)
}

/// `validateResourceName`: standard or fully qualified.
pub(super) fn any_name(name: &str) -> Option<&'static str> {
    if Grammar::Qualified.fault(name).is_some() {
        return Some(
            "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character",
        );
    }
    let is_known = name.contains('/') || is_standard(name);
    (!is_known).then_some("must be a standard resource type or fully qualified")
}

/// `validateContainerResourceName`.
pub(super) fn container_name(name: &str) -> Option<&'static str> {
    any_name(name).or_else(|| {
        if !name.contains('/') {
            let is_standard =
                matches!(name, "cpu" | "memory" | "ephemeral-storage") || is_huge_page(name);
            return (!is_standard).then_some("must be a standard resource for containers");
        }
        (!is_native(name) && !is_extended(name))
            .then_some("doesn't follow extended resource name standard")
    })
}

/// `validatePodResourceName`.
fn pod_name(name: &str) -> Option<&'static str> {
    let is_supported = matches!(name, "cpu" | "memory") || is_huge_page(name);
    (!is_supported).then_some("supported values are `cpu`, `memory` and huge pages")
}

/// Validates the names and values of a map of quantities.
pub(super) fn amounts<'t>(validator: &mut Validator<'t>, amounts: Node<'t>, rule: NameRule) {
    for value in entries(amounts) {
        let Some(name) = value.key_text() else {
            continue;
        };
        if let Some(why) = rule(&name) {
            validator.invalid_key(value, why);
        }
        if let Some(amount) = amount(value) {
            self::value(validator, &name, value, amount);
        }
    }
}

/// `ValidateResourceQuantityValue` and `validateResourceQuantityHugePageValue`.
pub(super) fn value<'t>(
    validator: &mut Validator<'t>,
    name: &str,
    node: Node<'t>,
    amount: Quantity,
) {
    if amount.sign().is_lt() {
        validator.invalid(node, "must be greater than or equal to 0");
    }
    // The API server converts to thousandths, which overflows for large 64-bit integers.
    let is_large =
        amount > Quantity::from_units(i64::MAX / 1000) && amount < Quantity::from_units(i64::MAX);
    let is_countable = amount.is_whole() && !is_large;
    if (WHOLE.contains(&name) || is_extended(name)) && !is_countable {
        validator.invalid(node, "must be an integer");
    }
    if let Some(size) = name.strip_prefix("hugepages-") {
        let divides = Quantity::parse(size).is_some_and(|size| amount.is_multiple_of(size));
        if !divides {
            validator.invalid(node, format!("is not positive integer multiple of {name}"));
        }
    }
}

/// Compares requests and limits. A request defaults to its limit.
pub(super) fn requirements<'t>(validator: &mut Validator<'t>, required: Node<'t>, rule: NameRule) {
    let (limits, requests) = (required.get("limits"), required.get("requests"));
    for side in [limits, requests].into_iter().flatten() {
        amounts(validator, side, rule);
    }
    let has_name = |is_it: fn(&str) -> bool| {
        [limits, requests].into_iter().flatten().any(|side| {
            side.entries_and_nulls()
                .any(|value| is_it(&value.key_text().unwrap_or_default()))
        })
    };
    if has_name(is_huge_page) && !has_name(|name| matches!(name, "cpu" | "memory")) {
        validator.forbidden(required, "HugePages require cpu or memory");
    }
    for (name, value) in map(required, "requests") {
        let (Some(request), limit) = (
            amount(value),
            limits.and_then(|limits| limits.get_written(&name)),
        ) else {
            continue;
        };
        match limit.map(amount) {
            None if !may_overcommit(&name) => match limits {
                Some(limits) => validator.required(
                    limits,
                    name.clone().into_owned(),
                    "limit must be set for non overcommitable resources",
                ),
                None => validator.required(
                    required,
                    "limits",
                    "limit must be set for non overcommitable resources",
                ),
            },
            Some(Some(limit)) if request != limit && !may_overcommit(&name) => {
                validator.invalid(value, format!("must be equal to {name} limit"));
            }
            Some(Some(limit)) if request > limit => {
                validator.invalid(value, format!("must be less than or equal to {name} limit"))
            }
            _ => {}
        }
    }
}

/// `validateResourceClaimNames`: the pod must declare the claims of its containers.
pub(super) fn claims<'t>(validator: &mut Validator<'t>, required: Node<'t>, of_pod: &[String]) {
    let mut seen: Vec<(String, String)> = Vec::new();
    for claim in list(required, "claims") {
        let key = (
            text(claim, "name").into_owned(),
            text(claim, "request").into_owned(),
        );
        let Some(name) = claim.get("name").filter(|_| !key.0.is_empty()) else {
            validator.required(claim, "name", "");
            continue;
        };
        if !key.1.is_empty() {
            validator.grammar(claim, "request", Grammar::Label);
        }
        let repeats = |(other, request): &(String, String)| {
            *other == key.0 && (request.is_empty() || key.1.is_empty() || *request == key.1)
        };
        if seen.iter().any(repeats) {
            validator.duplicate(name);
        }
        if !of_pod.contains(&key.0) {
            validator.not_found(name, "must be one of the names in pod.spec.resourceClaims");
        }
        seen.push(key);
    }
}

/// Resources of the pod itself: `validatePodResources`.
pub(super) fn pod_level<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    let Some(required) = spec.get("resources") else {
        return;
    };
    validator.forbid(
        required,
        "claims",
        "claims may not be set for Resources at pod-level",
    );
    requirements(validator, required, pod_name);
    for (name, value) in map(required, "requests") {
        let sum = list(spec, "containers").filter_map(|container| {
            let of = container.get("resources")?;
            let side = of.get("requests").and_then(|side| side.get_written(&name));
            amount(side.or_else(|| of.get("limits")?.get_written(&name))?)
        });
        let sum = sum.fold(Quantity::from_units(0), |sum, amount| sum + amount);
        if amount(value).is_some_and(|amount| amount < sum) {
            validator.invalid(
                value,
                "must be greater than or equal to aggregate container requests",
            );
        }
    }
    for (name, value) in map(required, "limits") {
        for container in list(spec, "containers") {
            let limit = container
                .get("resources")
                .and_then(|of| of.get("limits")?.get_written(&name));
            if let Some(limit) = limit
                && amount(limit)
                    .zip(amount(value))
                    .is_some_and(|(own, of_pod)| own > of_pod)
            {
                validator.invalid(
                    limit,
                    format!("must be less than or equal to pod limits of {name}"),
                );
            }
        }
    }
}
