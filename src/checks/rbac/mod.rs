//! Rules about roles and bindings.

mod built_in;
pub(super) mod rbac_anonymous_bound;
pub(super) mod rbac_cluster_admin_bound;
pub(super) mod rbac_cluster_admin_equivalent;
pub(super) mod rbac_rule_ineffective;
mod reach;
mod roles;
pub(super) mod takeover;
pub(super) mod workload_service_account_privileged;
