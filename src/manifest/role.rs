//! When a container runs.

use serde::{Deserialize, Serialize};

/// When a container runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Deserialize, Serialize)]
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
