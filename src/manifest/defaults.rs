//! The values that the API server gives to unset fields, as far as rules calculate with them.
//!
//! Source: `pkg/apis/{core,apps,autoscaling}/v1/defaults.go` of Kubernetes.

use crate::yaml::Node;

/// An integer field and its default value.
#[derive(Clone, Copy, Debug)]
pub struct Defaulted(&'static str, i64);

/// In the `spec` of a workload.
pub const REPLICAS: Defaulted = Defaulted("replicas", 1);
/// In the `spec` of a HorizontalPodAutoscaler.
pub const MIN_REPLICAS: Defaulted = Defaulted("minReplicas", 1);
/// In the `spec` of a pod, in seconds.
pub const GRACE_PERIOD: Defaulted = Defaulted("terminationGracePeriodSeconds", 30);
/// In a probe, in seconds.
pub const PERIOD: Defaulted = Defaulted("periodSeconds", 10);
/// In a probe, in seconds.
pub const TIMEOUT: Defaulted = Defaulted("timeoutSeconds", 1);
/// In a probe.
pub const FAILURE_THRESHOLD: Defaulted = Defaulted("failureThreshold", 3);
/// The `protocol` of a port.
pub const PROTOCOL: &str = "TCP";

impl Defaulted {
    /// The effective value in `parent`; `None` if the field is not an integer.
    #[must_use]
    pub fn of(self, parent: Node) -> Option<i64> {
        self.or(parent.get(self.0))
    }

    /// Like [`Self::of`], for a field that was already looked up.
    #[must_use]
    pub fn or(self, field: Option<Node>) -> Option<i64> {
        field.map_or(Some(self.1), Node::as_i64)
    }
}
