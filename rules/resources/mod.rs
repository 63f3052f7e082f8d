//! Rules about requests, limits and quotas.

mod amount;
mod heap;
mod missing_policy;
mod places;
mod pod_level;
mod ranges;

#[path = "cpu-limit-set.rs"]
pub(super) mod cpu_limit_set;
#[path = "ephemeral-storage-missing.rs"]
pub(super) mod ephemeral_storage_missing;
#[path = "heap-exceeds-memory-limit.rs"]
pub(super) mod heap_exceeds_memory_limit;
#[path = "limit-range-missing.rs"]
pub(super) mod limit_range_missing;
#[path = "namespace-policy-rejects-pods.rs"]
pub(super) mod namespace_policy_rejects_pods;
#[path = "platform-pod-best-effort.rs"]
pub(super) mod platform_pod_best_effort;
#[path = "request-exceeds-limit.rs"]
pub(super) mod request_exceeds_limit;
#[path = "request-limit-mismatched.rs"]
pub(super) mod request_limit_mismatched;
#[path = "resource-quantity-out-of-range.rs"]
pub(super) mod resource_quantity_out_of_range;
#[path = "resource-quantity-suspicious.rs"]
pub(super) mod resource_quantity_suspicious;
#[path = "resource-quota-ineffective.rs"]
pub(super) mod resource_quota_ineffective;
#[path = "resource-quota-missing.rs"]
pub(super) mod resource_quota_missing;
