//! ConfigMaps, and keys of them, that a pod needs and that are not there.

use super::pod;
use crate::manifest::graph::Referent;
use crate::rule::WorkloadContext;

pub(crate) fn check(context: &WorkloadContext) {
    pod::check(context, Referent::ConfigMap);
}
