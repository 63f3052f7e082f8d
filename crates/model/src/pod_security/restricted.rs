//! The additional controls of the `restricted` level.

use super::{PodChecker, SecurityField, baseline, owner_name};
use crate::Container;

/// The allowed volume types.
const VOLUMES: &[&str] = &[
    "configMap",
    "csi",
    "downwardAPI",
    "emptyDir",
    "ephemeral",
    "image",
    "persistentVolumeClaim",
    "projected",
    "secret",
];

pub(super) fn volumes(checker: &mut PodChecker) {
    for volume in checker.pod.volumes() {
        if VOLUMES.iter().any(|kind| volume.get(kind).is_some()) {
            continue;
        }
        // One without a source is an `emptyDir`.
        let mut sources = volume.entries().filter(|source| !source.is_null());
        let Some(source) = sources.find(|it| it.key_text().as_deref() != Some("name")) else {
            continue;
        };
        let name = volume.text_or_empty("name");
        let kind = source.key_text().unwrap_or_default();
        checker.forbid(
            None,
            source,
            format!("volume `{name}` has the type `{kind}`"),
        );
    }
}

pub(super) fn privilege_escalation(checker: &mut PodChecker) {
    if checker.is_for_windows() {
        return;
    }
    const FIELD: &str = "securityContext/allowPrivilegeEscalation";
    for container in checker.pod.containers() {
        let what = || format!("{container} allows privilege escalation");
        match container
            .node
            .at("/securityContext/allowPrivilegeEscalation")
        {
            None => checker.miss(container, FIELD, what()),
            Some(node) if node.as_bool() != Some(false) => {
                checker.forbid(Some(container), node, what());
            }
            Some(_) => {}
        }
    }
}

pub(super) fn run_as_non_root(checker: &mut PodChecker) {
    if checker.has_own_users() {
        return;
    }
    let settings = checker.settings("/runAsNonRoot");
    for (container, node) in &settings {
        if node.as_bool() == Some(false) {
            checker.forbid(
                *container,
                *node,
                format!("{} sets `runAsNonRoot: false`", owner_name(*container)),
            );
        }
    }
    for container in without_setting(checker, &settings) {
        let what = format!("{container} lacks `runAsNonRoot`");
        checker.miss(container, "securityContext/runAsNonRoot", what);
    }
}

/// Returns the containers for which neither they nor the pod set the field.
fn without_setting<'t>(
    checker: &PodChecker<'_, 't>,
    settings: &[SecurityField<'t>],
) -> Vec<Container<'t>> {
    if settings.iter().any(|(container, _)| container.is_none()) {
        return Vec::new();
    }
    let speaks = |id| {
        settings
            .iter()
            .any(|(it, _)| it.is_some_and(|it| it.node.id() == id))
    };
    let containers = checker.pod.containers();
    containers.filter(|it| !speaks(it.node.id())).collect()
}

pub(super) fn run_as_user(checker: &mut PodChecker) {
    if checker.has_own_users() {
        return;
    }
    for (container, node) in checker.settings("/runAsUser") {
        if node.as_i64() == Some(0) {
            checker.forbid(
                container,
                node,
                format!("{} runs as root", owner_name(container)),
            );
        }
    }
}

pub(super) fn seccomp(checker: &mut PodChecker) {
    if checker.is_for_windows() {
        return;
    }
    baseline::profiles(checker, "/seccompProfile", "seccomp");
    for container in without_setting(checker, &checker.settings("/seccompProfile")) {
        let what = format!("{container} has no seccomp profile");
        checker.miss(container, "securityContext/seccompProfile", what);
    }
}

pub(super) fn capabilities(checker: &mut PodChecker) {
    if checker.is_for_windows() {
        return;
    }
    for container in checker.pod.containers() {
        let what = format!("{container} does not drop all capabilities");
        match container.node.at("/securityContext/capabilities/drop") {
            None => checker.miss(container, "securityContext/capabilities/drop", what),
            Some(dropped) if !dropped.items().any(|name| name.text() == "ALL") => {
                checker.forbid(Some(container), dropped, what);
            }
            Some(_) => {}
        }
    }
    baseline::added(checker, &["NET_BIND_SERVICE"]);
}
