//! The roles of containers and of cluster components. The rule format names both.

use serde::{Deserialize, Serialize};

/// When a container runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Deserialize, Serialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
pub enum Role {
    /// With the pod.
    Regular,
    /// An init container with `restartPolicy: Always`, which keeps running (KEP-753).
    Sidecar,
    /// It runs to completion before the other containers start.
    Init,
    /// Added by hand to a running pod.
    Ephemeral,
}

/// A component of the control plane, or of every node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Deserialize, Serialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Program {
    /// The API server.
    #[serde(rename = "kube-apiserver")]
    ApiServer,
    /// The controller manager.
    #[serde(rename = "kube-controller-manager")]
    ControllerManager,
    /// The scheduler.
    #[serde(rename = "kube-scheduler")]
    Scheduler,
    /// `etcd`.
    Etcd,
    /// `kubelet`.
    Kubelet,
    /// `kube-proxy`.
    KubeProxy,
}
