//! Rules about deprecated, removed and not yet available APIs.

pub(super) mod annotation_deprecated;
mod api;
pub(super) mod api_version_deprecated;
pub(super) mod api_version_removed;
pub(super) mod api_version_unavailable;
pub(super) mod field_deprecated;
mod migration;
mod retired;
pub(super) mod volume_plugin_removed;
