//! Devices and resource claims: `pkg/apis/resource/validation`.

use rustc_hash::FxHashMap;
use seaworthy_base::value::Grammar;
use seaworthy_yaml::{Kind, Node};

use super::read::{has, is_filled, list, map, text};
use super::validator::{Hook, Validator};
use super::volume::driver_name;
use crate::table::is_gate_enabled;

/// Returns the validation function for a definition of this group.
pub(super) fn hook(definition: &str) -> Option<Hook> {
    Some(match definition {
        "DeviceClaim" => claim,
        "DeviceRequest" => request,
        "ExactDeviceRequest" | "DeviceSubRequest" => allocation_mode,
        "DeviceConstraint" => constraint,
        "DeviceToleration" => toleration,
        "OpaqueDeviceConfiguration" => opaque,
        "ResourceClaimTemplateSpec" => super::storage::claim_template,
        "ResourceSliceSpec" => slice,
        "ResourcePool" => pool,
        "Device" => device,
        "CELDeviceSelector" => super::expressions::selector,
        _ => return None,
    })
}

fn claim<'t>(validator: &mut Validator<'t>, claim: Node<'t>) {
    let mut names: FxHashMap<String, Vec<String>> = FxHashMap::default();
    for request in list(claim, "requests") {
        let below =
            list(request, "firstAvailable").map(|request| text(request, "name").into_owned());
        names.insert(text(request, "name").into_owned(), below.collect());
    }
    let references = list(claim, "constraints")
        .chain(list(claim, "config"))
        .flat_map(|node| list(node, "requests"));
    for reference in references {
        let text = reference.text();
        let (name, below) = text
            .split_once('/')
            .map_or((&*text, None), |(name, below)| (name, Some(below)));
        let is_known = names
            .get(name)
            .is_some_and(|known| below.is_none_or(|below| known.iter().any(|name| name == below)));
        if let Some(why) = text.split('/').find_map(|part| Grammar::Label.fault(part)) {
            validator.invalid(reference, why);
        } else if !is_known {
            validator.invalid(reference, "must be the name of a request in the claim or the name of a request and a subrequest separated by '/'");
        }
    }
}

fn request<'t>(validator: &mut Validator<'t>, request: Node<'t>) {
    if has(request, "deviceClassName") {
        // Before `v1beta2`, the fields of `exactly` were directly in the request.
        allocation_mode(validator, request);
        return;
    }
    match (
        has(request, "exactly"),
        is_filled(request, "firstAvailable"),
    ) {
        (true, true) => validator.forbid(
            request,
            "firstAvailable",
            "exactly one of `exactly` or `firstAvailable` is required, but multiple fields are set",
        ),
        (false, false) => validator.invalid(
            request,
            "exactly one of `exactly` or `firstAvailable` is required",
        ),
        _ => {}
    }
    let mut names = rustc_hash::FxHashSet::default();
    for name in list(request, "firstAvailable").filter_map(|request| request.get("name")) {
        if !names.insert(name.text()) {
            validator.duplicate(name);
        }
    }
}

/// `validateDeviceAllocationMode`.
fn allocation_mode<'t>(validator: &mut Validator<'t>, request: Node<'t>) {
    let count = request.int_at("count").unwrap_or(0);
    match &*text(request, "allocationMode") {
        "All" if count != 0 => validator.forbid(
            request,
            "count",
            "must not be specified when allocationMode is 'All'",
        ),
        "" | "ExactCount" if count < 0 => {
            validator.forbid(request, "count", "must be greater than zero")
        }
        _ => {}
    }
}

fn constraint<'t>(validator: &mut Validator<'t>, constraint: Node<'t>) {
    let Some(attribute) = constraint
        .get("matchAttribute")
        .or_else(|| constraint.get("distinctAttribute"))
    else {
        validator.required(constraint, "matchAttribute", "");
        return;
    };
    let text = attribute.text();
    match text.split_once('/') {
        _ if text.is_empty() => validator.required(constraint, "matchAttribute", "name required"),
        None => {
            let why = identifier(&text).unwrap_or_else(|| "must include a domain".into());
            validator.invalid(attribute, why);
        }
        // The API server does not validate names with more slashes.
        Some((_, name)) if name.contains('/') => {}
        Some((domain, name)) => {
            if let Some(why) = Grammar::Subdomain
                .fault(&domain.to_lowercase())
                .or_else(|| identifier(name))
            {
                validator.invalid(attribute, why);
            } else if domain.len() > 63 {
                validator.invalid(attribute, "may not be more than 63 bytes");
            }
        }
    }
}

/// `validateCIdentifier`.
fn identifier(text: &str) -> Option<std::borrow::Cow<'static, str>> {
    let long = (text.len() > 32).then(|| "may not be more than 32 bytes".into());
    Grammar::Identifier.fault(text).or(long)
}

fn toleration<'t>(validator: &mut Validator<'t>, toleration: Node<'t>) {
    match &*text(toleration, "operator") {
        "Exists" if is_filled(toleration, "value") => {
            validator.forbid(toleration, "value", "must be empty for operator `Exists`")
        }
        "" | "Equal" if is_filled(toleration, "value") => {
            validator.grammar(toleration, "value", Grammar::LabelValue)
        }
        _ => {}
    }
}

fn opaque<'t>(validator: &mut Validator<'t>, config: Node<'t>) {
    if let Some(driver) = config.non_empty("driver") {
        driver_name(validator, driver);
    }
    if let Some(parameters) = config
        .get("parameters")
        .filter(|parameters| parameters.kind() != Kind::Mapping)
    {
        validator.invalid(parameters, "must be a valid JSON object");
    }
}

fn slice<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    if let Some(driver) = spec.non_empty("driver") {
        driver_name(validator, driver);
    }
    const PLACES: [&str; 4] = [
        "nodeName",
        "nodeSelector",
        "allNodes",
        "perDeviceNodeSelection",
    ];
    for place in PLACES
        .into_iter()
        .skip(2)
        .filter_map(|field| spec.get(field))
    {
        if place.as_bool() == Some(false) {
            validator.invalid(place, "must be either unset or set to true");
        }
    }
    let there: Vec<_> = PLACES
        .into_iter()
        .filter(|field| is_filled(spec, field))
        .filter_map(|field| spec.get(field))
        .collect();
    match there.as_slice() {
        [] => validator.invalid(spec, "exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required"),
        [_, others @ ..] => {
            for other in others {
                validator.forbidden(*other, "exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required, but multiple fields are set");
            }
        }
    }
    counters(validator, spec);
}

/// The shared counters that devices consume must exist.
fn counters<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    let sets: FxHashMap<_, Vec<_>> = list(spec, "sharedCounters")
        .map(|set| {
            (
                text(set, "name"),
                map(set, "counters").map(|(name, _)| name).collect(),
            )
        })
        .collect();
    for used in list(spec, "devices").flat_map(|device| list(device, "consumesCounters")) {
        let Some(names) = sets.get(&text(used, "counterSet")) else {
            if let Some(set) = used.get("counterSet") {
                validator.invalid(
                    set,
                    "must reference a counterSet defined in the ResourceSlice sharedCounters",
                );
            }
            continue;
        };
        for (_, value) in map(used, "counters").filter(|(name, _)| !names.contains(name)) {
            validator.invalid_key(
                value,
                "must reference a counter defined in the ResourceSlice sharedCounters",
            );
        }
    }
    let sets = list(spec, "sharedCounters")
        .chain(list(spec, "devices").flat_map(|device| list(device, "consumesCounters")));
    for (name, value) in sets.flat_map(|set| map(set, "counters")) {
        if let Some(why) = Grammar::Label.fault(&name) {
            validator.invalid_key(value, why);
        }
    }
}

fn pool<'t>(validator: &mut Validator<'t>, pool: Node<'t>) {
    if let Some(name) = pool.non_empty("name")
        && let Some(why) = name
            .text()
            .split('/')
            .find_map(|part| Grammar::Subdomain.fault(part))
    {
        validator.invalid(name, why);
    }
}

fn device<'t>(validator: &mut Validator<'t>, device: Node<'t>) {
    let inner = device.get("basic").unwrap_or(device);
    if map(inner, "attributes").count() + map(inner, "capacity").count() > 32 {
        validator.invalid(
            device,
            "the total number of attributes and capacities must not exceed 32",
        );
    }
    for (name, value) in map(inner, "attributes").chain(map(inner, "capacity")) {
        let (domain, id) = name
            .split_once('/')
            .map_or((None, &*name), |(domain, id)| (Some(domain), id));
        let of_domain = domain.and_then(|domain| Grammar::Subdomain.fault(&domain.to_lowercase()));
        if let Some(why) = of_domain.or_else(|| identifier(id)) {
            validator.invalid_key(value, why);
        }
    }
    for (_, value) in map(inner, "attributes") {
        if let Some(version) = value
            .get("version")
            .filter(|version| !is_semver(&version.text()))
        {
            validator.invalid(
                version,
                "must be a string compatible with semver.org spec 2.0.0",
            );
        }
        if value.is_null() {
            validator.invalid(value, "exactly one value must be specified");
        }
    }
    // The two fields require each other. Both are dropped while their gate is disabled.
    for (one, other) in [
        ("bindingConditions", "bindingFailureConditions"),
        ("bindingFailureConditions", "bindingConditions"),
    ] {
        let is_kept = is_gate_enabled("DRADeviceBindingConditions", validator.minor);
        if is_kept && is_filled(inner, one) && !is_filled(inner, other) {
            validator.required(inner, other, format!("it is required to use {one}"));
        }
    }
    let is_own = validator
        .root
        .get("spec")
        .is_some_and(|spec| spec.is_true("perDeviceNodeSelection"));
    let places = inner.each_of(["nodeName", "nodeSelector", "allNodes"]);
    for place in places.filter(|_| !is_own) {
        validator.forbidden(
            place,
            "can only be set if `perDeviceNodeSelection` is set to true in the ResourceSlice spec",
        );
    }
}

/// `1.2.3-rc.1+build`.
fn is_semver(text: &str) -> bool {
    let (text, build) = text
        .split_once('+')
        .map_or((text, None), |(text, build)| (text, Some(build)));
    let (core, pre) = text
        .split_once('-')
        .map_or((text, None), |(core, pre)| (core, Some(pre)));
    let is_number = |part: &str| {
        !part.is_empty()
            && part.bytes().all(|b| b.is_ascii_digit())
            && (part == "0" || !part.starts_with('0'))
    };
    let is_word = |part: &str| {
        !part.is_empty() && part.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-')
    };
    let is_pre = |part: &str| {
        is_word(part) && (is_number(part) || !part.bytes().all(|b| b.is_ascii_digit()))
    };
    core.split('.').count() == 3
        && core.split('.').all(is_number)
        && pre.is_none_or(|pre| pre.split('.').all(is_pre))
        && build.is_none_or(|build| build.split('.').all(is_word))
}
