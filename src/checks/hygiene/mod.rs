//! Rules about duplicates, omissions and typos.

pub(super) mod annotation_forbidden;
pub(super) mod annotation_misspelled;
pub(super) mod annotation_required_missing;
pub(super) mod container_port_duplicate;
pub(super) mod env_var_duplicate;
pub(super) mod instance_label_mismatched;
mod key_pattern;
pub(super) mod key_unsorted;
pub(super) mod kind_forbidden;
mod known_annotations;
pub(super) mod label_required_missing;
pub(super) mod namespace_default;
pub(super) mod placeholder_value;
pub(super) mod port_unnamed;
mod required;
pub(super) mod server_owned_field_set;
pub(super) mod suppression_ineffective;
