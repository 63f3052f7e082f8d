//! The additional controls of the `restricted` level.

use super::{Judged, Setting, baseline, speaker};
use crate::manifest::Container;
use crate::yaml::Node;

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

pub(super) fn volumes(judged: &mut Judged) {
    for volume in judged.pod.volumes() {
        if VOLUMES.iter().any(|kind| volume.get(kind).is_some()) {
            continue;
        }
        // One without a source is an `emptyDir`.
        let mut sources = volume.entries().filter(|source| !source.is_null());
        let Some(source) = sources.find(|it| it.key_text().as_deref() != Some("name")) else {
            continue;
        };
        let name = volume.get("name").map(Node::text).unwrap_or_default();
        let kind = source.key_text().unwrap_or_default();
        judged.forbid(
            None,
            source,
            format!("volume `{name}` has the type `{kind}`"),
        );
    }
}

pub(super) fn privilege_escalation(judged: &mut Judged) {
    if judged.is_for_windows() {
        return;
    }
    const FIELD: &str = "securityContext/allowPrivilegeEscalation";
    for container in judged.pod.containers() {
        let what = || format!("{container} allows privilege escalation");
        match container
            .node
            .at("/securityContext/allowPrivilegeEscalation")
        {
            None => judged.miss(container, FIELD, what()),
            Some(node) if node.as_bool() != Some(false) => {
                judged.forbid(Some(container), node, what());
            }
            Some(_) => {}
        }
    }
}

pub(super) fn run_as_non_root(judged: &mut Judged) {
    if judged.has_own_users() {
        return;
    }
    let settings = judged.settings("/runAsNonRoot");
    for (container, node) in &settings {
        if node.as_bool() == Some(false) {
            judged.forbid(
                *container,
                *node,
                format!("{} sets `runAsNonRoot: false`", speaker(*container)),
            );
        }
    }
    for container in silent(judged, &settings) {
        let what = format!("{container} lacks `runAsNonRoot`");
        judged.miss(container, "securityContext/runAsNonRoot", what);
    }
}

/// Returns the containers for which neither they nor the pod set the field.
fn silent<'t>(judged: &Judged<'_, 't>, settings: &[Setting<'t>]) -> Vec<Container<'t>> {
    if settings.iter().any(|(container, _)| container.is_none()) {
        return Vec::new();
    }
    let speaks = |id| {
        settings
            .iter()
            .any(|(it, _)| it.is_some_and(|it| it.node.id() == id))
    };
    let containers = judged.pod.containers();
    containers.filter(|it| !speaks(it.node.id())).collect()
}

pub(super) fn run_as_user(judged: &mut Judged) {
    if judged.has_own_users() {
        return;
    }
    for (container, node) in judged.settings("/runAsUser") {
        if node.as_i64() == Some(0) {
            judged.forbid(
                container,
                node,
                format!("{} runs as root", speaker(container)),
            );
        }
    }
}

pub(super) fn seccomp(judged: &mut Judged) {
    if judged.is_for_windows() {
        return;
    }
    baseline::profiles(judged, "/seccompProfile", "seccomp");
    let settings = judged.settings("/seccompProfile");
    for container in silent(judged, &settings) {
        let what = format!("{container} has no seccomp profile");
        judged.miss(container, "securityContext/seccompProfile", what);
    }
}

pub(super) fn capabilities(judged: &mut Judged) {
    if judged.is_for_windows() {
        return;
    }
    for container in judged.pod.containers() {
        let what = format!("{container} does not drop all capabilities");
        match container.node.at("/securityContext/capabilities/drop") {
            None => judged.miss(container, "securityContext/capabilities/drop", what),
            Some(dropped) if !dropped.items().any(|name| name.text() == "ALL") => {
                judged.forbid(Some(container), dropped, what);
            }
            Some(_) => {}
        }
    }
    baseline::added(judged, &["NET_BIND_SERVICE"]);
}
