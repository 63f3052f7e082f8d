//! Rules about installing, upgrading and uninstalling Helm charts.

pub(super) mod chart_crd_in_templates;
pub(super) mod chart_default_credential;
pub(super) mod chart_dependency_unpinned;
mod chart_file;
pub(super) mod chart_hook_policy_unsafe;
pub(super) mod chart_metadata_invalid;
pub(super) mod chart_namespace_hardcoded;
pub(super) mod chart_random_value;
pub(super) mod chart_render_failed;
pub(super) mod chart_selector_unstable;
pub(super) mod chart_value_undefined;
pub(super) mod chart_value_unused;
pub(super) mod crd_deleted_with_release;
pub(super) mod job_update_immutable;
mod version_label;
