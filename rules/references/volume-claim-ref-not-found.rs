//! Pods with a missing PersistentVolumeClaim.

use seaworthy_engine::WorkloadContext;
use seaworthy_model::graph::Referent;

use super::pod;

pub(crate) fn check(context: &WorkloadContext) {
    pod::check(context, Referent::Claim);
}
