//! Volumes that belong to root, in pods that do not run as root.

use rustc_hash::FxHashSet;
use seaworthy_engine::{Anchor, WorkloadContext};
use seaworthy_model::{Container, ContainerKind, PodSpec, Workload};
use seaworthy_yaml::Node;

use super::security_context;

pub(crate) fn check(context: &WorkloadContext) -> Option<()> {
    let pod = context.pod;
    let of_pod = pod.spec.get("securityContext");
    let has_group = of_pod.is_some_and(|security| security.get("fsGroup").is_some());
    if has_group
        || pod
            .containers()
            .any(|container| changes_owner(pod, container))
    {
        return None;
    }
    let volumes = claimed(context.workload);
    let mounting = pod
        .containers()
        .filter(|container| {
            container.kind != ContainerKind::Ephemeral && is_not_root(pod, *container)
        })
        .find_map(|container| Some((container, writable_mount(container, &volumes)?)));
    let (container, name) = mounting?;
    let message = format!(
        "non-root {container} writes to volume `{}` without an `fsGroup`",
        name.text()
    );
    let mark = Anchor::missing(
        of_pod.unwrap_or(pod.spec),
        if of_pod.is_some() {
            "fsGroup"
        } else {
            "securityContext"
        },
    );
    context
        .report(mark, message)
        .container(container)
        .label(name, "mounted here");
    Some(())
}

/// The names of the volumes that are claims.
fn claimed(workload: Workload) -> FxHashSet<String> {
    let volumes = workload.pod.volumes();
    let claims = volumes.filter(|volume| {
        volume.get("persistentVolumeClaim").is_some() || volume.get("ephemeral").is_some()
    });
    let templates = workload.object.root.items_at("/spec/volumeClaimTemplates");
    let names = claims
        .filter_map(|volume| volume.get("name"))
        .chain(templates.filter_map(|template| template.at("/metadata/name")));
    names.map(|name| name.text().into_owned()).collect()
}

/// Returns the name of a volume that the container can write to.
fn writable_mount<'t>(container: Container<'t>, volumes: &FxHashSet<String>) -> Option<Node<'t>> {
    let mounts = container.node.items_at("volumeMounts");
    let mut writable = mounts.filter(|mount| mount.bool_at("readOnly") != Some(true));
    writable.find_map(|mount| {
        mount
            .get("name")
            .filter(|name| volumes.contains(&*name.text()))
    })
}

fn is_not_root(pod: &PodSpec, container: Container) -> bool {
    let user = security_context::effective(pod, container, "/runAsUser").and_then(Node::as_i64);
    let forbids =
        security_context::effective(pod, container, "/runAsNonRoot").and_then(Node::as_bool);
    user.is_some_and(|user| user > 0) || user.is_none() && forbids == Some(true)
}

/// Whether a root init container can change the owner.
fn changes_owner(pod: &PodSpec, container: Container) -> bool {
    let user = security_context::effective(pod, container, "/runAsUser").and_then(Node::as_i64);
    container.kind == ContainerKind::Init
        && (user == Some(0) || user.is_none() && !is_not_root(pod, container))
}
