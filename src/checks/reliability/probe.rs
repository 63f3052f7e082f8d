//! Facts about probes that several rules need.

use crate::manifest::defaults::{FAILURE_THRESHOLD, PERIOD};
use crate::yaml::Node;

/// The fields of a container that hold probes.
pub(in crate::checks) const PROBES: [&str; 3] = ["livenessProbe", "readinessProbe", "startupProbe"];

/// Returns the seconds of failure before the probe acts; `None` for non-numeric values.
pub(super) fn failure_seconds(probe: Node) -> Option<i64> {
    PERIOD.of(probe)?.checked_mul(FAILURE_THRESHOLD.of(probe)?)
}
