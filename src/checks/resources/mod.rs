//! Rules about requests, limits and quotas.

mod amount;
pub(super) mod cpu_limit_set;
pub(super) mod ephemeral_storage_missing;
mod heap;
pub(super) mod heap_exceeds_memory_limit;
pub(super) mod limit_range_missing;
mod missing_policy;
pub(super) mod namespace_policy_rejects_pods;
mod places;
pub(super) mod platform_pod_best_effort;
mod pod_level;
mod ranges;
pub(super) mod request_exceeds_limit;
pub(super) mod request_limit_mismatched;
pub(super) mod resource_quantity_out_of_range;
pub(super) mod resource_quantity_suspicious;
pub(super) mod resource_quota_ineffective;
pub(super) mod resource_quota_missing;
