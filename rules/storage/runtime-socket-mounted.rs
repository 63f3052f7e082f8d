//! Mounts of the container runtime socket.

use seaworthy_base::value::path;
use seaworthy_engine::WorkloadContext;

use super::host_path::{self, PodPurpose};

/// The file names of runtime sockets.
const NAMES: &[&str] = &[
    "containerd.sock",
    "cri-dockerd.sock",
    "crio.sock",
    "docker.sock",
    "dockershim.sock",
    "podman.sock",
];

/// The socket paths of containerd, CRI-O, Docker, Podman, k3s, RKE2, k0s and MicroK8s.
const SOCKETS: &[&str] = &[
    "/run/containerd/containerd.sock",
    "/run/crio/crio.sock",
    "/run/docker.sock",
    "/run/docker/containerd/containerd.sock",
    "/run/k0s/containerd.sock",
    "/run/k3s/containerd/containerd.sock",
    "/run/podman/podman.sock",
    "/var/snap/microk8s/common/run/containerd.sock",
];

pub(crate) fn check(context: &WorkloadContext) {
    nameless(context);
    for volume in host_path::of(context) {
        let Some(reach) = reach(&volume.path, context.params.strings("sockets")) else {
            continue;
        };
        let case = match (host_path::owner(context), reach) {
            _ if volume.mounts.is_empty() => Some("unmounted"),
            (PodPurpose::DaemonSet, SocketExposure::Directory) => Some("daemon-set-directory"),
            (PodPurpose::DaemonSet, SocketExposure::Socket) => Some("daemon-set"),
            _ => None,
        };
        let (name, path) = (&volume.volume, volume.node.text());
        let message = match reach {
            SocketExposure::Socket => {
                format!("volume `{name}` exposes the container runtime socket `{path}`")
            }
            SocketExposure::Directory => {
                format!("volume `{name}` exposes the container runtime socket in `{path}`")
            }
        };
        volume.violation(context, case, message);
    }
}

/// Reports a mount at a socket path without a volume name. It is invalid, but its intent is clear.
fn nameless(context: &WorkloadContext) {
    for container in context.pod.containers() {
        let mounts = container.node.items_at("volumeMounts");
        for mount in mounts.filter(|mount| mount.get("name").is_none()) {
            let Some(place) = mount.get("mountPath") else {
                continue;
            };
            let path = place.text();
            let is_socket = matches!(
                reach(&path, std::iter::empty()),
                Some(SocketExposure::Socket)
            );
            if is_socket {
                let name = container.name();
                let message =
                    format!("container `{name}` mounts the container runtime socket `{path}`");
                context.report(place, message).case("nameless");
            }
        }
    }
}

/// The way in which a volume exposes the socket.
#[derive(Clone, Copy)]
pub(crate) enum SocketExposure {
    /// It is the socket.
    Socket,
    /// It is a parent directory.
    Directory,
}

/// Returns how a path exposes the socket, if it does.
pub(crate) fn reach<'a>(
    path: &str,
    mut others: impl Iterator<Item = &'a str>,
) -> Option<SocketExposure> {
    let name = path.rsplit('/').next().unwrap_or_default();
    if NAMES.contains(&name) || others.any(|other| other == path) {
        return Some(SocketExposure::Socket);
    }
    // `host-path-sensitive` reports the root directory.
    let is_above = path != "/"
        && SOCKETS
            .iter()
            .any(|socket| path::is_at_or_below(socket, path));
    is_above.then_some(SocketExposure::Directory)
}
