//! Pods and their templates: `ValidatePodSpec` of `pkg/apis/core/validation`.

use rustc_hash::FxHashSet;
use seaworthy_base::value::Grammar;
use seaworthy_yaml::Node;

use super::container::{self, ContainerList, Pod};
use super::read::{is_filled, known, list, map, text};
use super::validator::Validator;
use super::{meta, resources, scheduling, security, volume};

/// Validates a standalone Pod.
pub(super) fn pod<'t>(validator: &mut Validator<'t>, root: Node<'t>) {
    let Some(spec) = root.get("spec") else {
        return;
    };
    if is_filled(spec, "ephemeralContainers") {
        validator.forbid(spec, "ephemeralContainers", "cannot be set on create");
    }
    if is_filled(spec, "nodeName") && is_filled(spec, "schedulingGates") {
        validator.forbid(
            spec,
            "nodeName",
            "cannot be set until all schedulingGates have been cleared",
        );
    }
    // The API server rejects white space around an image only in a Pod, not in a template.
    for container in list(spec, "containers").chain(list(spec, "initContainers")) {
        let image = text(container, "image");
        if image.trim() != image
            && let Some(image) = container.get("image")
        {
            validator.invalid(image, "must not have leading or trailing whitespace");
        }
    }
    let metadata = root.get("metadata");
    if metadata.is_some_and(|metadata| has_annotation(metadata, "kubernetes.io/config.mirror"))
        && !is_filled(spec, "nodeName")
    {
        validator.required(
            spec,
            "nodeName",
            "must set spec.nodeName if mirror pod annotation is set",
        );
    }
    if let Some(metadata) = metadata {
        annotations(validator, metadata, spec);
    }
}

/// The template of a workload.
pub(super) fn template<'t>(validator: &mut Validator<'t>, template: Node<'t>) {
    let spec = template.get("spec");
    if spec.is_none() {
        validator.required(template, "spec", "");
    }
    if let Some(spec) = spec.filter(|spec| is_filled(*spec, "ephemeralContainers")) {
        validator.forbid(
            spec,
            "ephemeralContainers",
            "ephemeral containers not allowed in pod template",
        );
    }
    if let Some(metadata) = template.get("metadata") {
        meta::annotations(validator, metadata);
        if let Some(spec) = spec {
            annotations(validator, metadata, spec);
        }
    }
}

fn has_annotation(metadata: Node<'_>, name: &str) -> bool {
    map(metadata, "annotations").any(|(key, _)| key == name)
}

/// Validates the annotations that configure a pod.
fn annotations<'t>(validator: &mut Validator<'t>, metadata: Node<'t>, spec: Node<'t>) {
    for (key, value) in map(metadata, "annotations") {
        let text = value.text();
        match &*key {
            "controller.kubernetes.io/pod-deletion-cost" if !is_deletion_cost(&text) => {
                validator.invalid(value, "must be a 32bit integer")
            }
            "scheduler.alpha.kubernetes.io/tolerations"
                if !text.is_empty() && !text.trim_start().starts_with('[') =>
            {
                validator.invalid(value, "must be a list of tolerations as JSON");
            }
            _ => security::annotation(validator, &key, value, spec),
        }
    }
    security::annotations_match(validator, metadata, spec);
}

fn is_deletion_cost(text: &str) -> bool {
    // The API server's `validFirstDigit` rejects `+10` and `008`, although Go can parse them.
    let digits = text.strip_prefix('-').unwrap_or(text);
    let has_good_start = text.starts_with('-') || text == "0" || !text.starts_with(['0', '+']);
    has_good_start && !digits.starts_with('+') && text.parse::<i32>().is_ok()
}

/// Validates the spec of a pod or template.
pub(super) fn spec<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    validator.pods.push(spec);
    // The API server defaults the grace period to 30 seconds, and converts a negative one to 1.
    let pod = Pod {
        grace_period: spec
            .int_at("terminationGracePeriodSeconds")
            .map_or(30, |seconds| if seconds < 0 { 1 } else { seconds }),
        volumes: volume::names(validator, spec),
        claims: list(spec, "resourceClaims")
            .map(|claim| text(claim, "name").into_owned())
            .collect(),
        has_host_users: spec.bool_at("hostUsers").unwrap_or(true),
        restart_policy: text(spec, "restartPolicy"),
        spec,
    };
    // A StatefulSet overwrites both.
    for field in ["hostname", "subdomain"] {
        if validator.kind != "StatefulSet" && is_filled(spec, field) {
            validator.grammar(spec, field, Grammar::Label);
        }
    }
    containers(validator, &pod);
    list_of_claims(validator, spec);
    scheduling::spread_constraints(validator, spec);
    host(validator, &pod);
    dns(validator, spec);
    security::pod(validator, spec);
    if let Some(overhead) = spec.get("overhead") {
        resources::amounts(validator, overhead, resources::container_name);
    }
    resources::pod_level(validator, spec);
}

fn containers<'t>(validator: &mut Validator<'t>, pod: &Pod<'t>) {
    let mut names = FxHashSet::default();
    for (field, role) in [
        ("containers", ContainerList::Regular),
        ("initContainers", ContainerList::Init),
        ("ephemeralContainers", ContainerList::Ephemeral),
    ] {
        let mut host_ports = FxHashSet::default();
        for container in list(pod.spec, field) {
            container::in_pod(validator, container, role, pod);
            if role != ContainerList::Ephemeral {
                container::host_ports(validator, container, &mut host_ports);
            }
            // Init containers run one at a time, so the API server checks the host ports of each one separately.
            if role == ContainerList::Init {
                host_ports.clear();
            }
            if let Some(name) = container.non_empty("name")
                && !names.insert(name.text())
            {
                validator.duplicate(name);
            }
        }
    }
}

/// The API server treats an invalid volume as missing, so its mounts also fail. This must run last.
pub(super) fn lost_volumes(validator: &mut Validator<'_>) {
    if validator.found.is_empty() {
        return;
    }
    for spec in std::mem::take(&mut validator.pods) {
        let volumes: Vec<_> = list(spec, "volumes").collect();
        let mut is_lost = vec![false; volumes.len()];
        for found in &validator.found {
            let id = found.place.node().id();
            let at = volumes.partition_point(|volume| volume.id() <= id);
            let at = at.checked_sub(1).filter(|at| volumes[*at].contains(id));
            if let Some(is_lost) = at.and_then(|at| is_lost.get_mut(at)) {
                *is_lost = true;
            }
        }
        let names = |lost: bool| {
            let volumes = volumes.iter().zip(&is_lost);
            let chosen = volumes.filter(move |(_, is_lost)| **is_lost == lost);
            chosen.map(|(volume, _)| text(*volume, "name")).collect()
        };
        let (lost, sound): (FxHashSet<_>, FxHashSet<_>) = (names(true), names(false));
        let containers = ["containers", "initContainers", "ephemeralContainers"];
        let containers = containers.iter().flat_map(|field| list(spec, field));
        let uses = containers
            .flat_map(|one| list(one, "volumeMounts").chain(list(one, "volumeDevices")))
            .filter_map(|one| one.get("name"))
            .filter(|name| lost.contains(&name.text()) && !sound.contains(&name.text()));
        for name in uses {
            validator.following(|validator| {
                validator.not_found(name, "the volume of this name is refused")
            });
        }
    }
}

fn list_of_claims<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    let mut names = FxHashSet::default();
    for name in list(spec, "resourceClaims").filter_map(|claim| claim.get("name")) {
        if !names.insert(name.text()) {
            validator.duplicate(name);
        }
    }
}

/// Checks the restrictions on pods that share host namespaces.
fn host<'t>(validator: &mut Validator<'t>, pod: &Pod<'t>) {
    let spec = pod.spec;
    if spec.is_true("hostNetwork") {
        // The API server checks this only for `containers`, not for init containers.
        for port in list(spec, "containers").flat_map(|container| list(container, "ports")) {
            let (host, own) = (
                port.int_at("hostPort").unwrap_or(0),
                port.int_at("containerPort"),
            );
            if host != 0
                && own.is_some_and(|own| own != host)
                && let Some(host) = port.get("hostPort")
            {
                validator.invalid(
                    host,
                    "must match `containerPort` when `hostNetwork` is true",
                );
            }
        }
    }
    if spec.is_true("hostPID") && spec.is_true("shareProcessNamespace") {
        validator.forbid(
            spec,
            "shareProcessNamespace",
            "ShareProcessNamespace and HostPID cannot both be enabled",
        );
    }
    if !pod.has_host_users {
        for field in ["hostNetwork", "hostPID", "hostIPC"] {
            if spec.is_true(field) {
                validator.forbid(spec, field, "when `hostUsers` is false");
            }
        }
        for container in list(spec, "containers").chain(list(spec, "initContainers")) {
            if is_filled(container, "volumeDevices") {
                validator.forbid(container, "volumeDevices", "when `hostUsers` is false");
            }
        }
    }
}

fn dns<'t>(validator: &mut Validator<'t>, spec: Node<'t>) {
    let config = spec.get("dnsConfig");
    if known(spec, "dnsPolicy").is_some_and(|policy| policy == "None") {
        match config {
            None => validator.required(
                spec,
                "dnsConfig",
                "must provide `dnsConfig` when `dnsPolicy` is None",
            ),
            Some(config) if !is_filled(config, "nameservers") => {
                validator.required(
                    config,
                    "nameservers",
                    "must provide at least one DNS nameserver when `dnsPolicy` is None",
                );
            }
            Some(_) => {}
        }
    }
    let Some(config) = config else {
        return;
    };
    for search in list(config, "searches") {
        let text = search.as_str().unwrap_or_default();
        let domain = text.strip_suffix('.').unwrap_or(&text);
        if text != "."
            && let Some(why) = Grammar::SearchDomain.fault(domain)
        {
            validator.invalid(search, why);
        }
    }
    let length: usize = list(config, "searches")
        .map(|search| search.text().len() + 1)
        .sum();
    // The API server joins the domains with spaces and allows 2048 characters. This sum counts one space more.
    if length > 2049
        && let Some(searches) = config.get("searches")
    {
        validator.invalid(
            searches,
            "must not have more than 2048 characters (including spaces) in the search list",
        );
    }
}
