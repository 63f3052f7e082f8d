//! Containers: `validateContainerCommon` of `pkg/apis/core/validation`, and the rules for each container type.

use std::borrow::Cow;

use rustc_hash::FxHashSet;
use seaworthy_base::value::Grammar;
use seaworthy_yaml::{Node, Scalar};

use super::read::{has, is_filled, known, list, text};
use super::resources;
use super::validator::Validator;
use super::volume::Volumes;

/// The pod data that container validation needs.
pub(super) struct Pod<'t> {
    pub(super) spec: Node<'t>,
    pub(super) grace_period: i64,
    pub(super) volumes: Volumes<'t>,
    /// Names of its resource claims.
    pub(super) claims: Vec<String>,
    pub(super) has_host_users: bool,
    pub(super) restart_policy: Cow<'t, str>,
}

/// The list that a container is in.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ContainerList {
    Regular,
    Init,
    Ephemeral,
}

const INIT: &str = "may not be set for init containers without restartPolicy=Always";

/// Validates a container of any type.
pub(super) fn container<'t>(validator: &mut Validator<'t>, container: Node<'t>) {
    let mut names = FxHashSet::default();
    for name in list(container, "ports").filter_map(|port| port.get("name")) {
        if !name.text().is_empty() && !names.insert(name.text()) {
            validator.duplicate(name);
        }
    }
    for variable in list(container, "env") {
        if is_filled(variable, "value")
            && let Some(from) = variable.get("valueFrom")
        {
            validator.forbidden(from, "may not be specified when `value` is not empty");
        }
    }
    let mut policies = FxHashSet::default();
    for policy in list(container, "resizePolicy").filter_map(|policy| policy.get("resourceName")) {
        if !policies.insert(policy.text()) {
            validator.duplicate(policy);
        }
    }
}

/// Checks the restrictions of the container's type and pod.
pub(super) fn in_pod<'t>(
    validator: &mut Validator<'t>,
    container: Node<'t>,
    role: ContainerList,
    pod: &Pod<'t>,
) {
    mounts(validator, container, pod);
    devices(validator, container, pod);
    if let Some(required) = container.get("resources") {
        resources::requirements(validator, required, resources::container_name);
        resources::claims(validator, required, &pod.claims);
    }
    if text(container, "restartPolicy").is_empty()
        && let Some(policy) = container.get("restartPolicy")
        && role == ContainerList::Init
    {
        validator.unsupported(policy, &["Always"]);
    }
    let is_sidecar = known(container, "restartPolicy").is_none_or(|policy| policy == "Always");
    if role == ContainerList::Ephemeral {
        ephemeral(validator, container, pod);
    } else if role == ContainerList::Init && !is_sidecar {
        for field in [
            "lifecycle",
            "livenessProbe",
            "readinessProbe",
            "startupProbe",
        ] {
            validator.forbid(container, field, INIT);
        }
    } else {
        probes_and_hooks(validator, container, pod);
    }
    if &*pod.restart_policy == "Never" {
        for policy in
            list(container, "resizePolicy").filter_map(|policy| policy.get("restartPolicy"))
        {
            if policy.text() != "NotRequired" {
                validator.invalid(
                    policy,
                    "must be 'NotRequired' when `restartPolicy` is 'Never'",
                );
            }
        }
    }
    if pod.has_host_users
        && let Some(mount) = container.at("/securityContext/procMount")
        && mount.text() == "Unmasked"
    {
        validator.invalid(mount, "`hostUsers` must be false to use `Unmasked`");
    }
}

/// `validateEphemeralContainers`.
fn ephemeral<'t>(validator: &mut Validator<'t>, container: Node<'t>, pod: &Pod<'t>) {
    const WHY: &str = "cannot be set for an Ephemeral Container";
    for field in [
        "lifecycle",
        "livenessProbe",
        "readinessProbe",
        "startupProbe",
        "ports",
        "resources",
        "restartPolicy",
        "resizePolicy",
    ] {
        if is_filled(container, field) {
            validator.forbid(container, field, WHY);
        }
    }
    for mount in list(container, "volumeMounts") {
        for field in ["subPath", "subPathExpr"] {
            if is_filled(mount, field) {
                validator.forbid(mount, field, WHY);
            }
        }
    }
    let mut others = ["containers", "initContainers"]
        .into_iter()
        .flat_map(|field| list(pod.spec, field));
    if let Some(target) = container.non_empty("targetContainerName")
        && !others.any(|other| text(other, "name") == target.text())
    {
        validator.not_found(target, "no container of the pod has this name");
    }
}

/// Reports duplicate host ports.
pub(super) fn host_ports<'t>(
    validator: &mut Validator<'t>,
    container: Node<'t>,
    seen: &mut FxHashSet<(Cow<'t, str>, Cow<'t, str>, i64)>,
) {
    let is_host = flag_of_host(validator, container);
    for port in list(container, "ports") {
        let own = if is_host {
            port.int_at("containerPort")
        } else {
            None
        };
        let Some(number) = port
            .int_at("hostPort")
            .filter(|number| *number != 0)
            .or(own)
        else {
            continue;
        };
        let protocol = match text(port, "protocol") {
            empty if empty.is_empty() => "TCP".into(),
            protocol => protocol,
        };
        if !seen.insert((protocol, text(port, "hostIP"), number)) {
            validator.duplicate(
                port.get("hostPort")
                    .or_else(|| port.get("containerPort"))
                    .unwrap_or(port),
            );
        }
    }
}

/// Returns whether the pod uses the host network, in which `hostPort` equals `containerPort`.
fn flag_of_host<'t>(validator: &Validator<'t>, container: Node<'t>) -> bool {
    let specs = [
        "/spec",
        "/spec/template/spec",
        "/template/spec",
        "/spec/jobTemplate/spec/template/spec",
    ];
    let spec = specs
        .iter()
        .filter_map(|pointer| validator.root.at(pointer))
        .find(|spec| spec.contains(container.id()) && has(*spec, "containers"));
    spec.is_some_and(|spec| spec.is_true("hostNetwork"))
}

fn mounts<'t>(validator: &mut Validator<'t>, container: Node<'t>, pod: &Pod<'t>) {
    let is_privileged = container
        .get("securityContext")
        .is_some_and(|context| context.is_true("privileged"));
    let mut paths = FxHashSet::default();
    for mount in list(container, "volumeMounts") {
        if let Some(name) = mount.non_empty("name")
            && pod.volumes.source(&name.text()).is_none()
        {
            validator.not_found(name, "no volume of the pod has this name");
        }
        if let Some(path) = mount.non_empty("mountPath")
            && !paths.insert(path.text())
        {
            validator.invalid(path, "must be unique");
        }
        if is_filled(mount, "subPath") && is_filled(mount, "subPathExpr") {
            validator.forbid(
                mount,
                "subPathExpr",
                "subPathExpr and subPath are mutually exclusive",
            );
        }
        let propagation = text(mount, "mountPropagation");
        if propagation == "Bidirectional" && !is_privileged {
            validator.forbid(
                mount,
                "mountPropagation",
                "Bidirectional mount propagation is available only to privileged containers",
            );
        }
        if matches!(&*text(mount, "recursiveReadOnly"), "Enabled" | "IfPossible") {
            if !mount.is_true("readOnly") {
                validator.forbid(
                    mount,
                    "recursiveReadOnly",
                    "may only be specified when readOnly is true",
                );
            }
            if !matches!(&*propagation, "" | "None") {
                validator.forbid(
                    mount,
                    "recursiveReadOnly",
                    "may only be specified when mountPropagation is None or not specified",
                );
            }
        }
    }
}

fn devices<'t>(validator: &mut Validator<'t>, container: Node<'t>, pod: &Pod<'t>) {
    let mounted = |field: &str, wanted: &str| {
        list(container, "volumeMounts")
            .any(|mount| !wanted.is_empty() && text(mount, field) == wanted)
    };
    let (mut names, mut paths) = (FxHashSet::default(), FxHashSet::default());
    for device in list(container, "volumeDevices") {
        if let Some(name) = device.non_empty("name") {
            let text = name.text();
            match pod.volumes.source(&text) {
                None => validator.not_found(name, "no volume of the pod has this name"),
                Some(is_claim) if !is_claim => {
                    validator.invalid(name, "can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode");
                }
                Some(_) if mounted("name", &text) => {
                    validator.invalid(name, "must not already exist in volumeMounts")
                }
                Some(_) => {}
            }
            if !names.insert(text) {
                validator.invalid(name, "must be unique");
            }
        }
        if let Some(path) = device.non_empty("devicePath") {
            if mounted("mountPath", &path.text()) {
                validator.invalid(path, "must not already exist as a path in volumeMounts");
            }
            if !paths.insert(path.text()) {
                validator.invalid(path, "must be unique");
            }
        }
    }
}

/// Probes and hooks.
fn probes_and_hooks<'t>(validator: &mut Validator<'t>, container: Node<'t>, pod: &Pod<'t>) {
    for field in ["livenessProbe", "readinessProbe", "startupProbe"] {
        let Some(probe) = container.get(field) else {
            continue;
        };
        handler(
            validator,
            probe,
            &["exec", "httpGet", "tcpSocket", "grpc"],
            pod,
        );
        match (field, probe.get("successThreshold")) {
            ("livenessProbe" | "startupProbe", Some(threshold))
                if !matches!(threshold.as_i64(), Some(0 | 1)) =>
            {
                validator.invalid(threshold, "must be 1");
            }
            _ => {}
        }
        if field == "readinessProbe" {
            validator.forbid(
                probe,
                "terminationGracePeriodSeconds",
                "must not be set for readinessProbes",
            );
        }
    }
    for field in ["postStart", "preStop"] {
        if let Some(hook) = container
            .get("lifecycle")
            .and_then(|lifecycle| lifecycle.get(field))
        {
            handler(
                validator,
                hook,
                &["exec", "httpGet", "tcpSocket", "sleep"],
                pod,
            );
        }
    }
}

/// A probe or hook must have exactly one handler.
fn handler<'t>(
    validator: &mut Validator<'t>,
    node: Node<'t>,
    kinds: &'static [&'static str],
    pod: &Pod<'t>,
) {
    let mut actions = kinds
        .iter()
        .filter_map(|kind| Some((*kind, node.get(kind)?)));
    let Some((kind, action)) = actions.next() else {
        validator.invalid(node, "must specify a handler type");
        return;
    };
    for (_, other) in actions {
        validator.forbidden(other, "may not specify more than 1 handler type");
    }
    match kind {
        "httpGet" | "tcpSocket" => port(validator, action),
        "sleep" => {
            let seconds = action.int_at("seconds").unwrap_or(0);
            if seconds < 0 || seconds > pod.grace_period {
                let limit = pod.grace_period;
                let place = action.get("seconds").unwrap_or(action);
                validator.invalid(
                    place,
                    format!(
                        "must be non-negative and less than terminationGracePeriodSeconds ({limit})"
                    ),
                );
            }
        }
        _ => {}
    }
}

/// Validates a probe's port number or name.
fn port<'t>(validator: &mut Validator<'t>, action: Node<'t>) {
    match action.get("port") {
        None => validator.required(action, "port", "must be between 1 and 65535, inclusive"),
        Some(port) => number_or_name(validator, port),
    }
}

/// `ValidatePortNumOrName`.
pub(super) fn number_or_name<'t>(validator: &mut Validator<'t>, port: Node<'t>) {
    match port.scalar() {
        Scalar::Int(number) if !(1..=65535).contains(&number) => {
            validator.invalid(port, "must be between 1 and 65535, inclusive")
        }
        Scalar::Str(name) => {
            if let Some(why) = Grammar::PortName.fault(&name) {
                validator.invalid(port, why);
            }
        }
        _ => {}
    }
}
