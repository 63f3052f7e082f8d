//! Mounts of sensitive host paths.

use seaworthy_engine::WorkloadContext;

use super::host_path::{self, HostPath, PodPurpose};

/// Directories that give control of the node or reveal other pods' secrets.
const SENSITIVE: &[&str] = &[
    "/boot",
    "/dev",
    "/etc",
    "/home",
    "/lib",
    "/proc",
    "/root",
    "/run/containerd",
    "/run/crio",
    "/run/dbus",
    "/run/docker",
    "/run/k3s",
    "/run/systemd",
    "/run/user",
    "/sys",
    "/usr",
    "/var/lib/containerd",
    "/var/lib/docker",
    "/var/lib/etcd",
    "/var/lib/kubelet",
];

/// Harmless paths below those directories.
const HARMLESS: &[&str] = &[
    "/dev/log",
    "/dev/shm",
    "/etc/ca-certificates",
    "/etc/debian_version",
    "/etc/fedora-release",
    "/etc/hostname",
    "/etc/localtime",
    "/etc/lsb-release",
    "/etc/machine-id",
    "/etc/os-release",
    "/etc/pki",
    "/etc/redhat-release",
    "/etc/ssl/certs",
    "/etc/system-release",
    "/etc/timezone",
    "/run/xtables.lock",
    "/usr/lib/os-release",
    "/usr/local/share/ca-certificates",
    "/usr/share/ca-certificates",
    "/usr/share/zoneinfo",
];

/// Harmless to read, not to write.
const HARMLESS_TO_READ: &[&str] = &[
    "/etc/hosts",
    "/etc/resolv.conf",
    "/etc/ssl",
    "/lib/modules",
    "/usr/lib/modules",
    "/usr/src",
];

/// Prefixes of the devices for the node's memory and disks.
const DISKS_AND_MEMORY: &[&str] = &[
    "block", "disk", "dm-", "kmem", "loop", "mapper", "md", "mem", "nbd", "nvme", "port", "sd",
    "vd", "xvd",
];

pub(crate) fn check(context: &WorkloadContext) {
    let owner = host_path::owner(context);
    for volume in host_path::of(context) {
        if !is_sensitive(&volume) || volume.is_below_any(context.params.strings("allowed-paths")) {
            continue;
        }
        let (name, path) = (&volume.volume, volume.node.text());
        let message = match what(&volume.path) {
            Some(what) => format!("volume `{name}` exposes {what} at `{path}`"),
            None => format!("volume `{name}` exposes the node's system path `{path}`"),
        };
        volume.violation(context, case_of(&volume, owner), message);
    }
}

fn is_sensitive(volume: &HostPath) -> bool {
    let is_listed = matches!(&*volume.path, "/" | "/run")
        || holds_credentials(&volume.path)
        || volume.is_below_any(SENSITIVE.iter().copied()) && !is_in_home(&volume.path);
    let is_harmless = volume.is_below_any(HARMLESS.iter().copied())
        || !volume.is_writable() && volume.is_below_any(HARMLESS_TO_READ.iter().copied());
    is_listed && !is_harmless
}

/// Whether the path is ordinary data in a home directory. `host-path-volume` reports that.
fn is_in_home(path: &str) -> bool {
    let inside = path
        .strip_prefix("/home/")
        .and_then(|path| path.split_once('/'));
    let inside = inside.map(|(_, rest)| rest).or(path.strip_prefix("/root/"));
    inside.is_some_and(|rest| !rest.starts_with('.'))
}

fn case_of(volume: &HostPath, owner: PodPurpose) -> Option<&'static str> {
    match owner {
        _ if volume.mounts.is_empty() => Some("unmounted"),
        PodPurpose::DaemonSet => Some("daemon-set"),
        _ if is_device(&volume.path) => Some("device"),
        _ if holds_credentials(&volume.path) => Some("cloud-credentials"),
        _ if !volume.is_writable() => Some("read-only"),
        PodPurpose::StorageDriver => Some("storage-driver"),
        _ => None,
    }
}

/// A single device that is neither memory nor a disk: a graphics card, a radio stick, `/dev/fuse`.
fn is_device(path: &str) -> bool {
    let name = path.strip_prefix("/dev/");
    name.is_some_and(|name| !DISKS_AND_MEMORY.iter().any(|disk| name.starts_with(disk)))
}

/// Whether the path contains the node's cloud credentials.
fn holds_credentials(path: &str) -> bool {
    let segments: Vec<&str> = path.split('/').skip(1).collect();
    let in_home = match segments.as_slice() {
        ["root", rest @ ..] | ["home", _, rest @ ..] => rest,
        _ => &[],
    };
    matches!(in_home, [".aws" | ".azure", ..] | [".config", "gcloud", ..])
        || matches!(
            segments.as_slice(),
            [
                "etc",
                "kubernetes",
                "azure.json" | "cloud-config" | "cloud.conf"
            ] | ["var", "lib", "cloud" | "waagent", ..]
        )
}

/// Describes the contents of a well-known path.
fn what(path: &str) -> Option<&'static str> {
    let below = |directory| seaworthy_base::value::path::is_at_or_below(path, directory);
    Some(match path {
        "/" => "the node's entire file system",
        _ if holds_credentials(path) => "the node's cloud credentials",
        _ if below("/var/lib/kubelet")
            && path.contains("plugins/")
            && !path.contains("/kubernetes.io") =>
        {
            "the socket of a kubelet plugin"
        }
        _ if below("/var/lib/kubelet") => "other pods' Secrets and volumes",
        _ if below("/var/lib/etcd") => "all cluster data and Secrets",
        _ if below("/var/lib/containerd") || below("/var/lib/docker") => "other containers' files",
        _ if below("/etc/kubernetes") => "the node's cluster credentials",
        _ if below("/root") || below("/home") => "the node's home directories",
        _ if below("/dev") => "the node's devices",
        _ if below("/proc") || below("/sys") => "the node's kernel interfaces",
        _ if below("/run") => "the node's service sockets",
        _ => return None,
    })
}
