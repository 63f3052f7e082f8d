//! Mistakes that kustomize accepts. Like failed builds, they are found while building and have no check of their own.

pub(super) use super::schema::build_failed as kustomize_directive_ignored;
pub(super) use super::schema::build_failed as kustomize_field_deprecated;
pub(super) use super::schema::build_failed as kustomize_image_unmatched;
pub(super) use super::schema::build_failed as kustomize_merge_key_missing;
pub(super) use super::schema::build_failed as kustomize_patch_unmatched;
