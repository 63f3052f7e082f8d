//! Pods that the `restricted` level of the Pod Security Standards forbids.

use super::pod_security_baseline_violated::check_level;
use crate::manifest::Level;
use crate::rule::WorkloadContext;

pub(crate) fn check(context: &WorkloadContext) {
    check_level(context, Level::Restricted);
}
