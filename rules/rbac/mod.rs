//! Rules about roles and bindings.

mod built_in;
mod reach;
mod roles;
pub(super) mod takeover;

#[path = "rbac-anonymous-bound.rs"]
pub(super) mod rbac_anonymous_bound;
#[path = "rbac-cluster-admin-bound.rs"]
pub(super) mod rbac_cluster_admin_bound;
#[path = "rbac-cluster-admin-equivalent.rs"]
pub(super) mod rbac_cluster_admin_equivalent;
#[path = "rbac-rule-ineffective.rs"]
pub(super) mod rbac_rule_ineffective;
#[path = "workload-service-account-privileged.rs"]
pub(super) mod workload_service_account_privileged;
