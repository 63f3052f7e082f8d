//! Rules about duplicates, omissions and typos.

mod key_pattern;
mod known_annotations;
mod required;

#[path = "annotation-forbidden.rs"]
pub(super) mod annotation_forbidden;
#[path = "annotation-misspelled.rs"]
pub(super) mod annotation_misspelled;
#[path = "annotation-required-missing.rs"]
pub(super) mod annotation_required_missing;
#[path = "container-port-duplicate.rs"]
pub(super) mod container_port_duplicate;
#[path = "env-var-duplicate.rs"]
pub(super) mod env_var_duplicate;
#[path = "instance-label-mismatched.rs"]
pub(super) mod instance_label_mismatched;
#[path = "key-unsorted.rs"]
pub(super) mod key_unsorted;
#[path = "kind-forbidden.rs"]
pub(super) mod kind_forbidden;
#[path = "label-required-missing.rs"]
pub(super) mod label_required_missing;
#[path = "namespace-default.rs"]
pub(super) mod namespace_default;
#[path = "placeholder-value.rs"]
pub(super) mod placeholder_value;
#[path = "port-unnamed.rs"]
pub(super) mod port_unnamed;
#[path = "server-owned-field-set.rs"]
pub(super) mod server_owned_field_set;
