//! Other projects that run beside Kubernetes.

pub(super) mod component_retired;
