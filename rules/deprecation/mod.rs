//! Rules about deprecated, removed and not yet available APIs.

mod api;
mod migration;
mod retired;

#[path = "annotation-deprecated.rs"]
pub(super) mod annotation_deprecated;
#[path = "api-version-deprecated.rs"]
pub(super) mod api_version_deprecated;
#[path = "api-version-removed.rs"]
pub(super) mod api_version_removed;
#[path = "api-version-unavailable.rs"]
pub(super) mod api_version_unavailable;
#[path = "field-deprecated.rs"]
pub(super) mod field_deprecated;
#[path = "volume-plugin-removed.rs"]
pub(super) mod volume_plugin_removed;
