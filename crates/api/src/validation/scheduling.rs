//! Scheduling: affinity, tolerations, topology spread, taints, runtime classes and priority classes.

use rustc_hash::FxHashSet;
use seaworthy_base::value::Grammar;
use seaworthy_yaml::Node;

use super::read::{has, is_filled, list, map, text};
use super::resources;
use super::validator::Validator;

/// `ValidateNodeSelector`: values are validated in required selectors, but not in preferences.
pub(super) fn node_selector<'t>(validator: &mut Validator<'t>, selector: Node<'t>) {
    let terms = list(selector, "nodeSelectorTerms");
    for value in terms
        .flat_map(|term| list(term, "matchExpressions"))
        .flat_map(|requirement| list(requirement, "values"))
    {
        if let Some(why) = value
            .as_str()
            .and_then(|text| Grammar::LabelValue.fault(&text))
        {
            validator.invalid(value, why);
        }
    }
}

/// `ValidateNodeSelectorTerm`.
pub(super) fn node_selector_term<'t>(validator: &mut Validator<'t>, term: Node<'t>) {
    for requirement in list(term, "matchExpressions") {
        validator.grammar(requirement, "key", Grammar::Qualified);
        let count = list(requirement, "values").count();
        match &*text(requirement, "operator") {
            "In" | "NotIn" if count == 0 => validator.required(
                requirement,
                "values",
                "must be specified when `operator` is 'In' or 'NotIn'",
            ),
            "Exists" | "DoesNotExist" if count > 0 => {
                validator.forbid(
                    requirement,
                    "values",
                    "may not be specified when `operator` is 'Exists' or 'DoesNotExist'",
                );
            }
            "Gt" | "Lt" if count != 1 => validator.required(
                requirement,
                "values",
                "must be specified single value when `operator` is 'Lt' or 'Gt'",
            ),
            "In" | "NotIn" | "Exists" | "DoesNotExist" | "Gt" | "Lt" => {}
            _ => wrong_operator(validator, requirement),
        }
    }
    for requirement in list(term, "matchFields") {
        match &*text(requirement, "operator") {
            "In" | "NotIn" if list(requirement, "values").count() != 1 => {
                validator.required(requirement, "values", "must be only one value when `operator` is 'In' or 'NotIn' for node field selector");
            }
            "In" | "NotIn" => {}
            _ => wrong_operator(validator, requirement),
        }
        if text(requirement, "key") == "metadata.name" {
            for value in list(requirement, "values") {
                if let Some(why) = Grammar::Subdomain.fault(&value.text()) {
                    validator.invalid(value, why);
                }
            }
        } else {
            match requirement.get("key") {
                Some(key) => validator.invalid(key, "not a valid field selector key"),
                None => validator.required(requirement, "key", ""),
            }
        }
    }
}

fn wrong_operator<'t>(validator: &mut Validator<'t>, requirement: Node<'t>) {
    match requirement.get("operator") {
        Some(operator) => validator.invalid(operator, "not a valid selector operator"),
        None => validator.required(requirement, "operator", ""),
    }
}

/// `validatePodAffinityTerm`: `matchLabelKeys` needs a selector, and must not repeat its keys.
pub(super) fn pod_affinity_term<'t>(validator: &mut Validator<'t>, term: Node<'t>) {
    label_keys(validator, term);
    for key in list(term, "matchLabelKeys") {
        if list(term, "mismatchLabelKeys").any(|other| other.text() == key.text()) {
            validator.invalid(key, "exists in both matchLabelKeys and mismatchLabelKeys");
        }
    }
}

fn label_keys<'t>(validator: &mut Validator<'t>, node: Node<'t>) {
    let selector = node.get("labelSelector");
    for field in ["matchLabelKeys", "mismatchLabelKeys"] {
        if selector.is_none() && is_filled(node, field) {
            validator.forbid(
                node,
                field,
                "must not be specified when labelSelector is not set",
            );
        }
    }
    let Some(selector) = selector else {
        return;
    };
    for key in list(node, "matchLabelKeys") {
        let is_key = |expression: &Node<'t>| text(*expression, "key") == key.text();
        let named = list(selector, "matchExpressions").filter(is_key).count()
            + map(selector, "matchLabels")
                .filter(|(name, _)| *name == key.text())
                .count();
        if named > 1 {
            validator.invalid(key, "exists in both matchLabelKeys and labelSelector");
        }
    }
}

/// `validateTopologySpreadConstraints` for one constraint. Duplicates are checked with the pod.
pub(super) fn spread_constraint<'t>(validator: &mut Validator<'t>, constraint: Node<'t>) {
    label_keys(validator, constraint);
    if has(constraint, "minDomains") && text(constraint, "whenUnsatisfiable") != "DoNotSchedule" {
        validator.forbid(
            constraint,
            "minDomains",
            "can only use minDomains if whenUnsatisfiable=DoNotSchedule",
        );
    }
}

/// `ValidateSpreadConstraintNotRepeat`.
pub(super) fn spread_constraints<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    let mut seen = FxHashSet::default();
    for constraint in list(spec, "topologySpreadConstraints") {
        if !seen.insert((
            text(constraint, "topologyKey"),
            text(constraint, "whenUnsatisfiable"),
        )) {
            validator.duplicate(constraint);
        }
    }
}

/// `ValidateTolerations`.
pub(super) fn toleration<'t>(validator: &mut Validator<'t>, toleration: Node<'t>) {
    let operator = text(toleration, "operator");
    if !is_filled(toleration, "key") && operator != "Exists" {
        place(
            validator,
            toleration,
            "operator",
            "operator must be Exists when `key` is empty, which means \"match all values and all keys\"",
        );
    }
    if has(toleration, "tolerationSeconds") && text(toleration, "effect") != "NoExecute" {
        place(
            validator,
            toleration,
            "effect",
            "effect must be 'NoExecute' when `tolerationSeconds` is set",
        );
    }
    match &*operator {
        "" | "Equal" => {
            if let Some(value) = toleration.get("value")
                && let Some(why) = value
                    .as_str()
                    .and_then(|text| Grammar::LabelValue.fault(&text))
            {
                validator.invalid(value, why);
            }
        }
        "Exists" if is_filled(toleration, "value") => validator.forbid(
            toleration,
            "value",
            "must be empty when `operator` is 'Exists'",
        ),
        "Gt" | "Lt" if validator.minor < 35 => place(
            validator,
            toleration,
            "operator",
            "supported values: \"Equal\", \"Exists\"",
        ),
        _ => {}
    }
}

fn place<'t>(
    validator: &mut Validator<'t>,
    parent: Node<'t>,
    field: &'static str,
    why: &'static str,
) {
    match parent.get(field) {
        Some(value) => validator.invalid(value, why),
        None => validator.required(parent, field, why),
    }
}

/// `ValidateTopologySelectorTerm`.
pub(super) fn topology_selector_term<'t>(validator: &mut Validator<'t>, term: Node<'t>) {
    let mut keys = FxHashSet::default();
    for key in list(term, "matchLabelExpressions").filter_map(|expression| expression.get("key")) {
        if !keys.insert(key.text()) {
            validator.duplicate(key);
        }
    }
}

/// The annotations of a node: `ValidateNodeSpecificAnnotations`.
pub(super) fn node_annotations<'t>(validator: &mut Validator<'t>, root: Node<'t>) {
    for (key, value) in root
        .get("metadata")
        .into_iter()
        .flat_map(|metadata| map(metadata, "annotations"))
    {
        let start = match &*key {
            "scheduler.alpha.kubernetes.io/preferAvoidPods" => '{',
            "scheduler.alpha.kubernetes.io/taints" => '[',
            _ => continue,
        };
        let text = value.text();
        if !text.is_empty() && !text.trim_start().starts_with(start) {
            validator.invalid(value, "is not valid JSON for this field");
        }
    }
}

/// `validateNodeTaints`, and the networks of the node's pods.
pub(super) fn node<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    let mut seen = FxHashSet::default();
    for taint in list(spec, "taints") {
        validator.grammar(taint, "key", Grammar::Qualified);
        if is_filled(taint, "value") {
            validator.grammar(taint, "value", Grammar::LabelValue);
        }
        if !is_filled(taint, "effect") {
            validator.required(taint, "effect", "");
        }
        if !seen.insert((text(taint, "key"), text(taint, "effect"))) {
            validator.duplicate(taint);
        }
    }
    // `podCIDR` wins over a list that begins with another.
    let (first, one) = (list(spec, "podCIDRs").next(), spec.non_empty("podCIDR"));
    let networks: Vec<_> = match (one, first) {
        (Some(one), first) if first.is_none_or(|first| first.text() != one.text()) => vec![one],
        _ => list(spec, "podCIDRs").collect(),
    };
    let mut of_four = Vec::new();
    for network in &networks {
        match seaworthy_base::value::ip::parse_network(&network.text()) {
            Some((address, _)) => of_four.push(address.is_ipv4()),
            None => validator.invalid(
                *network,
                "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)",
            ),
        }
    }
    let repeats = of_four
        .iter()
        .enumerate()
        .any(|(at, family)| of_four.iter().skip(at + 1).any(|other| other == family));
    if repeats && let Some(networks) = spec.get("podCIDRs") {
        validator.invalid(
            networks,
            "may specify no more than one CIDR for each IP family",
        );
    }
}

/// `ValidateRuntimeClass`.
pub(super) fn runtime_class<'t>(validator: &mut Validator<'t>, root: Node<'t>) {
    if let Some(fixed) = root.at("/overhead/podFixed") {
        resources::amounts(validator, fixed, resources::container_name);
    }
    let mut seen = FxHashSet::default();
    for toleration in root.items_at("/scheduling/tolerations") {
        let key = ["key", "operator", "value", "effect"].map(|field| text(toleration, field));
        if !seen.insert(key) {
            validator.duplicate(toleration);
        }
    }
}

/// `ValidatePriorityClass`.
pub(super) fn priority_class<'t>(validator: &mut Validator<'t>, root: Node<'t>) {
    let Some(metadata) = root.get("metadata") else {
        return;
    };
    let (name, value) = (text(metadata, "name"), root.int_at("value").unwrap_or(0));
    let is_known = matches!(
        (&*name, value),
        ("system-cluster-critical", 2_000_000_000) | ("system-node-critical", 2_000_001_000)
    );
    if name.starts_with("system-") {
        if !is_known || root.is_true("globalDefault") {
            validator.forbid(
                metadata,
                "name",
                "priority class names with 'system-' prefix are reserved for system use only",
            );
        }
    } else if value > 1_000_000_000 {
        validator.forbid(
            root,
            "value",
            "maximum allowed value of a user defined priority is 1000000000",
        );
    }
}
