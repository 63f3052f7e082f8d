//! Rules about image references.

pub(super) mod image_known_vulnerable;
pub(super) mod image_missing;
pub(super) mod image_pull_policy_never;
pub(super) mod image_reference_invalid;
pub(super) mod image_tag_mutable;
mod official;
