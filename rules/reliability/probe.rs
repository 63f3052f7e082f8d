//! Facts about probes that several rules need.

use seaworthy_model::defaults::{FAILURE_THRESHOLD, PERIOD};
use seaworthy_yaml::Node;

/// The fields of a container that hold probes.
pub(crate) const PROBES: [&str; 3] = ["livenessProbe", "readinessProbe", "startupProbe"];

/// Returns the seconds of failure before the probe acts; `None` for non-numeric values.
pub(super) fn failure_seconds(probe: Node) -> Option<i64> {
    PERIOD.of(probe)?.checked_mul(FAILURE_THRESHOLD.of(probe)?)
}
