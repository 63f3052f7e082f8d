//! Rules about references between objects.

pub(super) mod alternatives;
pub(super) mod config_map_ref_not_found;
pub(super) mod env_var_expansion_undefined;
pub(super) mod flux_variable_undefined;
pub(super) mod gateway_ref_not_found;
pub(super) mod hpa_target_not_found;
pub(super) mod ingress_backend_not_found;
pub(super) mod missing;
pub(super) mod network_policy_peer_unmatched;
pub(super) mod network_policy_unmatched;
pub(super) mod object_ref_not_found;
pub(super) mod pdb_unmatched;
mod pod;
pub(super) mod resource_duplicate;
pub(super) mod resource_unused;
pub(super) mod role_ref_not_found;
pub(super) mod secret_ref_not_found;
pub(super) mod selector_labels_mismatched;
pub(super) mod selector_overlapping;
pub(super) mod service_account_not_found;
pub(super) mod service_selector_unmatched;
pub(super) mod service_selects_job;
pub(super) mod service_target_port_not_found;
pub(super) mod stateful_set_service_not_found;
mod unmatched;
pub(super) mod volume_claim_ref_not_found;

/// Maximum number of objects per name, to bound the work on hostile input.
const MAX_PER_NAME: usize = 32;

/// Maximum number of pods per Service or backends per Ingress, for the same reason.
const MAX_COMPARED: usize = 256;
