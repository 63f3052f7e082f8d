//! Pods that the `restricted` level of the Pod Security Standards forbids.

use seaworthy_engine::WorkloadContext;
use seaworthy_model::Level;

use super::pod_security_baseline_violated::check_level;

pub(crate) fn check(context: &WorkloadContext) {
    check_level(context, Level::Restricted);
}
