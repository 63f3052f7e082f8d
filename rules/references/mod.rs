//! Rules about references between objects.

pub(super) mod alternatives;
pub(super) mod missing;
mod pod;
mod unmatched;

#[path = "config-map-ref-not-found.rs"]
pub(super) mod config_map_ref_not_found;
#[path = "env-var-expansion-undefined.rs"]
pub(super) mod env_var_expansion_undefined;
#[path = "gateway-ref-not-found.rs"]
pub(super) mod gateway_ref_not_found;
#[path = "hpa-target-not-found.rs"]
pub(super) mod hpa_target_not_found;
#[path = "ingress-backend-not-found.rs"]
pub(super) mod ingress_backend_not_found;
#[path = "namespace-not-found.rs"]
pub(super) mod namespace_not_found;
#[path = "network-policy-peer-unmatched.rs"]
pub(super) mod network_policy_peer_unmatched;
#[path = "network-policy-unmatched.rs"]
pub(super) mod network_policy_unmatched;
#[path = "object-ref-not-found.rs"]
pub(super) mod object_ref_not_found;
#[path = "pdb-unmatched.rs"]
pub(super) mod pdb_unmatched;
#[path = "resource-duplicate.rs"]
pub(super) mod resource_duplicate;
#[path = "resource-unused.rs"]
pub(super) mod resource_unused;
#[path = "role-ref-not-found.rs"]
pub(super) mod role_ref_not_found;
#[path = "secret-ref-not-found.rs"]
pub(super) mod secret_ref_not_found;
#[path = "selector-labels-mismatched.rs"]
pub(super) mod selector_labels_mismatched;
#[path = "selector-overlapping.rs"]
pub(super) mod selector_overlapping;
#[path = "service-account-not-found.rs"]
pub(super) mod service_account_not_found;
#[path = "service-selector-unmatched.rs"]
pub(super) mod service_selector_unmatched;
#[path = "service-selects-job.rs"]
pub(super) mod service_selects_job;
#[path = "service-target-port-not-found.rs"]
pub(super) mod service_target_port_not_found;
#[path = "stateful-set-service-not-found.rs"]
pub(super) mod stateful_set_service_not_found;
#[path = "volume-claim-ref-not-found.rs"]
pub(super) mod volume_claim_ref_not_found;

/// Maximum number of objects per name, to bound the work on hostile input.
const MAX_PER_NAME: usize = 32;

/// Maximum number of pods per Service or backends per Ingress, for the same reason.
const MAX_TARGETS: usize = 256;
