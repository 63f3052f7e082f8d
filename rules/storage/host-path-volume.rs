//! Data kept in a directory of one node.

use seaworthy_engine::WorkloadContext;

use super::host_path::{self, HostPath, PodPurpose};

/// System directories that hold no application data.
const SYSTEM_PATHS: &[&str] = &[
    "/boot",
    "/dev",
    "/etc",
    "/lib",
    "/opt/cni",
    "/proc",
    "/run",
    "/srv/kubernetes",
    "/sys",
    "/usr",
    "/var/lib/calico",
    "/var/lib/cilium",
    "/var/lib/containerd",
    "/var/lib/docker",
    "/var/lib/etcd",
    "/var/lib/kubelet",
    "/var/lib/longhorn",
    "/var/lib/rook",
    "/var/log",
];

pub(crate) fn check(context: &WorkloadContext) {
    let owner = host_path::owner(context);
    for volume in host_path::of(context) {
        if volume.is_below_any(context.params.strings("shared-paths")) {
            continue;
        }
        let case = case_of(&volume, owner);
        volume.violation(context, case, message(&volume, case));
    }
}

fn case_of(volume: &HostPath, owner: PodPurpose) -> Option<&'static str> {
    let is_system_path = volume.path == "/" || volume.is_below_any(SYSTEM_PATHS.iter().copied());
    let writes_logs = volume.is_writable() && volume.is_below_any(["/var/log"]);
    if is_system_path && !(writes_logs && owner == PodPurpose::Other) {
        return Some(if volume.is_writable() {
            "writable"
        } else {
            "any"
        });
    }
    match (owner, volume.is_writable()) {
        _ if volume.mounts.is_empty() => Some("any"),
        (PodPurpose::DaemonSet, _) => Some("daemon-set"),
        (PodPurpose::StorageDriver, _) => Some("storage-driver"),
        (PodPurpose::Job, true) => Some("job"),
        (PodPurpose::Job, false) => Some("any"),
        (PodPurpose::Pinned, _) => Some("pinned"),
        (PodPurpose::Other, false) => Some("read-only"),
        (PodPurpose::Other, true) => None,
    }
}

fn message(volume: &HostPath, case: Option<&str>) -> String {
    let (name, path) = (&volume.volume, volume.node.text());
    let is_temporary = volume.is_below_any(["/tmp", "/var/tmp"]);
    let reboot = if is_temporary { "temporary " } else { "" };
    match case {
        None => format!(
            "volume `{name}` leaves its data in {reboot}host path `{path}` when the pod moves"
        ),
        Some("read-only") => {
            format!("volume `{name}` reads host path `{path}`, which other nodes might lack")
        }
        Some("job") => {
            format!("volume `{name}` leaves the Job's output in {reboot}host path `{path}`")
        }
        Some("storage-driver") => {
            format!("volume `{name}` stores driver data in {reboot}host path `{path}`")
        }
        Some("daemon-set") => {
            format!("volume `{name}` stores data in {reboot}host path `{path}` on each node")
        }
        Some("pinned") => {
            format!("volume `{name}` uses {reboot}host path `{path}` on a fixed node")
        }
        Some("writable") => {
            format!("volume `{name}` allows writing to host path `{path}`")
        }
        Some(_) => format!("volume `{name}` uses host path `{path}`"),
    }
}
