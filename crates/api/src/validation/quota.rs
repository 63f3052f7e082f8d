//! Quotas and ranges of resources: `ValidateLimitRange`, `ValidateResourceQuota`.

use std::borrow::Cow;

use rustc_hash::FxHashSet;
use seaworthy_base::value::{Grammar, Quantity, placeholder};
use seaworthy_yaml::Node;

use super::constraint::amount;
use super::read::{has, is_filled, known, list, map, text};
use super::resources::{self, NameRule};
use super::validator::Validator;

/// `ValidateLimitRange`.
pub(super) fn limit_range<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    let mut types = FxHashSet::default();
    for item in list(spec, "limits") {
        let Some(kind) = known(item, "type") else {
            continue;
        };
        match item.get("type") {
            Some(node) if !types.insert(kind.clone()) => validator.duplicate(node),
            Some(node) => {
                let is_known = kind.contains('/')
                    || matches!(&*kind, "Pod" | "Container" | "PersistentVolumeClaim");
                if let Some(why) = Grammar::Qualified.fault(&kind) {
                    validator.invalid(node, why);
                } else if !is_known {
                    validator.invalid(node, "must be a standard limit type or fully qualified");
                }
            }
            None => validator.required(item, "type", ""),
        }
        limit(validator, item, &kind);
    }
}

const SIDES: [&str; 5] = [
    "max",
    "min",
    "default",
    "defaultRequest",
    "maxLimitRequestRatio",
];

fn limit<'t>(validator: &mut Validator<'t>, item: Node<'t>, kind: &str) {
    let rule: NameRule = match kind {
        "Pod" | "Container" => resources::container_name,
        _ => resources::any_name,
    };
    for side in SIDES {
        if kind == "Pod" && side.starts_with("default") {
            if map(item, side).next().is_some() {
                validator.forbid(item, side, "may not be specified when `type` is 'Pod'");
            }
            continue;
        }
        for (name, value) in map(item, side) {
            if let Some(why) = rule(&name) {
                validator.invalid_key(value, why);
            }
        }
    }
    let names_storage = |side: &str| map(item, side).any(|(name, _)| name == "storage");
    if kind == "PersistentVolumeClaim" && !names_storage("min") && !names_storage("max") {
        validator.invalid(
            item,
            "either minimum or maximum storage value is required, but neither was provided",
        );
    }
    let names: FxHashSet<Cow<'t, str>> = SIDES
        .iter()
        .flat_map(|side| map(item, side))
        .map(|(name, _)| name)
        .collect();
    let mut names: Vec<_> = names.into_iter().collect();
    names.sort_unstable();
    for name in names {
        check_resource_order(validator, item, kind, &name);
    }
}

/// A quantity and its node. A default has the node that it was derived from.
type QuantityAt<'t> = Option<(Quantity, Node<'t>)>;

/// Checks the order of one resource's quantities, after the defaults of `SetDefaults_LimitRangeItem`.
fn check_resource_order<'t>(validator: &mut Validator<'t>, item: Node<'t>, kind: &str, name: &str) {
    let written = |side: &str| -> QuantityAt<'t> {
        let (_, value) = map(item, side).find(|(key, _)| *key == name)?;
        Some((amount(value)?, value))
    };
    let (least, most, ratio) = (
        written("min"),
        written("max"),
        written("maxLimitRequestRatio"),
    );
    let (mut default, mut request) = (None, None);
    match kind {
        "Container" => {
            default = written("default").or(most);
            request = written("defaultRequest").or(default).or(least);
        }
        "Pod" => {}
        _ => (default, request) = (written("default"), written("defaultRequest")),
    }
    let mut above =
        |low: QuantityAt<'t>, high: QuantityAt<'t>, place: QuantityAt<'t>, why: &'static str| {
            if let (Some((low, _)), Some((high, _)), Some((_, node))) = (low, high, place)
                && low > high
            {
                validator.invalid(node, why);
            }
        };
    above(least, most, least, "min value is greater than max value");
    above(
        least,
        request,
        request,
        "min value is greater than default request value",
    );
    above(
        request,
        most,
        request,
        "default request value is greater than max value",
    );
    above(
        request,
        default,
        request,
        "default request value is greater than default limit value",
    );
    above(
        least,
        default,
        default,
        "min value is greater than default value",
    );
    above(
        default,
        most,
        default,
        "default value is greater than max value",
    );
    if let Some((ratio, node)) = ratio {
        let greatest = most
            .zip(least)
            .and_then(|((most, _), (least, _))| most.divided_by(least));
        let one = Quantity::from_units(1);
        if ratio < one {
            validator.invalid(node, "ratio is less than 1");
        } else if greatest
            .is_some_and(|greatest| ratio.divided_by(one).is_some_and(|ratio| ratio > greatest))
        {
            validator.invalid(node, "ratio is greater than max/min");
        }
    }
    if let (Some((default, _)), Some((request, node))) = (default, request)
        && default != request
        && !resources::may_overcommit(name)
    {
        validator.invalid(node, "default value must equal to defaultRequest value");
    }
}

/// `IsStandardQuotaResourceName`, which excludes plain `storage`.
fn is_standard(name: &str) -> bool {
    resources::is_standard(name) && name != "storage"
}

/// `ValidateResourceQuotaResourceName`.
fn quota_name(name: &str) -> Option<&'static str> {
    resources::any_name(name).or_else(|| {
        (!name.contains('/') && !is_standard(name))
            .then_some("must be a standard resource for quota")
    })
}

/// `ValidateResourceQuotaSpec`.
pub(super) fn resource_quota<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    for (name, value) in map(spec, "hard") {
        if let Some(why) = quota_name(&name) {
            validator.invalid_key(value, why);
        }
        if let Some(amount) = amount(value) {
            resources::value(
                validator,
                name.strip_prefix("hugepages-").map_or(&*name, |_| "memory"),
                value,
                amount,
            );
        }
    }
    let scopes: Vec<_> = list(spec, "scopes").collect();
    for scope in &scopes {
        self::scope(validator, spec, *scope);
    }
    conflicts(validator, &scopes);
    let requirements = || spec.items_at("/scopeSelector/matchExpressions");
    for requirement in requirements() {
        selector(validator, spec, requirement);
    }
    let named: Vec<_> = requirements()
        .filter_map(|requirement| requirement.get("scopeName"))
        .collect();
    conflicts(validator, &named);
}

const COMPUTE: &[&str] = &[
    "cpu",
    "limits.cpu",
    "limits.memory",
    "memory",
    "pods",
    "requests.cpu",
    "requests.memory",
];

/// Validates a scope against the limited resources: `IsResourceQuotaScopeValidForResource`.
fn scope<'t>(validator: &mut Validator<'t>, spec: Node<'t>, scope: Node<'t>) {
    let text = scope.text();
    let limited: &[&str] = match &*text {
        "Terminating"
        | "NotTerminating"
        | "NotBestEffort"
        | "PriorityClass"
        | "CrossNamespacePodAffinity" => COMPUTE,
        "BestEffort" => &["pods"],
        "VolumeAttributesClass" => &["persistentvolumeclaims", "requests.storage"],
        _ => {
            validator.invalid(scope, "unsupported scope");
            return;
        }
    };
    if map(spec, "hard").any(|(name, _)| is_standard(&name) && !limited.contains(&&*name)) {
        validator.invalid(scope, "unsupported scope applied to resource");
    }
}

fn conflicts<'t>(validator: &mut Validator<'t>, scopes: &[Node<'t>]) {
    for (one, other) in [
        ("BestEffort", "NotBestEffort"),
        ("Terminating", "NotTerminating"),
    ] {
        let find = |wanted: &str| scopes.iter().find(|scope| scope.text() == wanted);
        if let (Some(_), Some(second)) = (find(one), find(other)) {
            validator.invalid(*second, "conflicting scopes");
        }
    }
}

fn selector<'t>(validator: &mut Validator<'t>, spec: Node<'t>, requirement: Node<'t>) {
    match requirement.get("scopeName") {
        Some(name) => scope(validator, spec, name),
        None => validator.required(requirement, "scopeName", "unsupported scope"),
    }
    let (operator, name) = (
        text(requirement, "operator"),
        text(requirement, "scopeName"),
    );
    if placeholder::is_placeholder(&operator) {
        return;
    }
    let place = requirement.get("operator").unwrap_or(requirement);
    let is_plain = matches!(
        &*name,
        "BestEffort"
            | "NotBestEffort"
            | "Terminating"
            | "NotTerminating"
            | "CrossNamespacePodAffinity"
    );
    if is_plain && operator != "Exists" {
        validator.invalid(place, "must be 'Exists' for this scope");
    }
    match &*operator {
        "In" | "NotIn" if !is_filled(requirement, "values") => {
            validator.required(
                requirement,
                "values",
                "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector",
            );
        }
        "Exists" | "DoesNotExist" if is_filled(requirement, "values") => {
            validator.forbid(
                requirement,
                "values",
                "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector",
            );
        }
        "In" | "NotIn" | "Exists" | "DoesNotExist" => {}
        _ if has(requirement, "operator") => {
            validator.invalid(place, "not a valid selector operator")
        }
        _ => validator.required(requirement, "operator", ""),
    }
}
