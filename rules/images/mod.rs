//! Rules about image references.

mod official;

#[path = "image-known-vulnerable.rs"]
pub(super) mod image_known_vulnerable;
#[path = "image-missing.rs"]
pub(super) mod image_missing;
#[path = "image-pull-policy-never.rs"]
pub(super) mod image_pull_policy_never;
#[path = "image-reference-invalid.rs"]
pub(super) mod image_reference_invalid;
#[path = "image-tag-mutable.rs"]
pub(super) mod image_tag_mutable;
