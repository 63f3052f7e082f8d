//! StatefulSets without persistent storage.

use seaworthy_engine::{Anchor, WorkloadContext};
use seaworthy_model::{PodSpec, WorkloadRole};
use seaworthy_yaml::Node;

use super::important_data::DATA_STORE_ROLES;

/// Volume sources whose data is persistent or external.
const PERSISTENT_SOURCES: &[&str] = &[
    "csi",
    "ephemeral",
    "hostPath",
    "iscsi",
    "nfs",
    "persistentVolumeClaim",
];

pub(crate) fn check(context: &WorkloadContext) {
    let (Some(spec), pod) = (context.object.root.get("spec"), context.pod) else {
        return;
    };
    let templates = spec.get("volumeClaimTemplates");
    let lasts = |volume: Node| {
        PERSISTENT_SOURCES
            .iter()
            .any(|source| volume.get(source).is_some())
    };
    if templates.is_some_and(|templates| !templates.is_empty()) || pod.volumes().any(lasts) {
        return;
    }
    let name = &context.object.name;
    let is_cache = name.contains("cache") || name.contains("arbiter") || name.contains("mongos");
    let graph = context.graph();
    let (case, mark, message) = if graph.has_role(context.index, DATA_STORE_ROLES) && !is_cache {
        let what = match graph.has_role(context.index, &[WorkloadRole::Database]) {
            true => "a database",
            false => "a data store",
        };
        let message = format!("StatefulSet `{name}` runs {what} but has no claims");
        ("keeper", missing(spec), message)
    } else if let Some(mount) = data_mount(pod).filter(|_| !is_cache) {
        let message = format!("StatefulSet `{name}` has a data directory on ephemeral storage");
        ("data-directory", Anchor::Value(mount), message)
    } else if pod.volumes().next().is_none() {
        let message = format!("StatefulSet `{name}` has no volumes and could be a Deployment");
        ("no-volumes", missing(spec), message)
    } else {
        return;
    };
    context.report(mark, message).case(case).likely();
}

fn missing(spec: Node<'_>) -> Anchor<'static, '_> {
    Anchor::missing(spec, "volumeClaimTemplates")
}

/// Returns the mount of an `emptyDir` at a typical data path.
fn data_mount<'t>(pod: &PodSpec<'t>) -> Option<Node<'t>> {
    let is_empty = |name: &str| {
        let mut volumes = pod.volumes();
        volumes.any(|volume| {
            let is_it = volume.get("name").is_some_and(|other| other.text() == name);
            is_it && volume.get_written("emptyDir").is_some()
        })
    };
    let mounts = pod
        .containers()
        .flat_map(|container| container.node.items_at("volumeMounts"));
    let mut data = mounts.filter_map(|mount| {
        let path = mount.get("mountPath")?;
        let name = mount.get("name")?.text();
        (is_for_data(&path.text()) && is_empty(&name)).then_some(path)
    });
    data.next()
}

fn is_for_data(path: &str) -> bool {
    let begins = ["/data", "/var/lib/", "/srv", "/bitnami/", "/mnt"];
    let below = |start: &str| path.starts_with(start) && path.contains("/data");
    begins.iter().any(|start| path.starts_with(start)) || below("/opt/") || below("/usr/share/")
}
