//! Pods with a missing PersistentVolumeClaim.

use super::pod;
use crate::manifest::graph::Referent;
use crate::rule::WorkloadContext;

pub(crate) fn check(context: &WorkloadContext) {
    pod::check(context, Referent::Claim);
}
