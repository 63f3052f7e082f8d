//! The values that the API server gives to unset fields, as far as rules calculate with them.
//!
//! Source: `pkg/apis/{core,apps,autoscaling}/v1/defaults.go` of Kubernetes.

use seaworthy_yaml::Node;

/// An integer field and its default value.
#[derive(Clone, Copy, Debug)]
pub struct FieldDefault(&'static str, i64);

/// In the `spec` of a workload.
pub const REPLICAS: FieldDefault = FieldDefault("replicas", 1);
/// In the `spec` of a HorizontalPodAutoscaler.
pub const MIN_REPLICAS: FieldDefault = FieldDefault("minReplicas", 1);
/// In the `spec` of a pod, in seconds.
pub const GRACE_PERIOD: FieldDefault = FieldDefault("terminationGracePeriodSeconds", 30);
/// In a probe, in seconds.
pub const PERIOD: FieldDefault = FieldDefault("periodSeconds", 10);
/// In a probe, in seconds.
pub const TIMEOUT: FieldDefault = FieldDefault("timeoutSeconds", 1);
/// In a probe.
pub const FAILURE_THRESHOLD: FieldDefault = FieldDefault("failureThreshold", 3);
/// The `protocol` of a port.
pub const PROTOCOL: &str = "TCP";

impl FieldDefault {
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
