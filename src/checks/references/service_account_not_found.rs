//! Pods with a missing ServiceAccount.

use super::pod;
use crate::manifest::graph::Referent;
use crate::rule::WorkloadContext;

pub(crate) fn check(context: &WorkloadContext) {
    pod::check(context, Referent::ServiceAccount);
}
