//! Rules about installing, upgrading and uninstalling Helm charts.

mod chart_file;
mod version_label;

#[path = "chart-crd-in-templates.rs"]
pub(super) mod chart_crd_in_templates;
#[path = "chart-default-credential.rs"]
pub(super) mod chart_default_credential;
#[path = "chart-dependency-unpinned.rs"]
pub(super) mod chart_dependency_unpinned;
#[path = "chart-hook-dependency-missing.rs"]
pub(super) mod chart_hook_dependency_missing;
#[path = "chart-hook-policy-unsafe.rs"]
pub(super) mod chart_hook_policy_unsafe;
#[path = "chart-metadata-invalid.rs"]
pub(super) mod chart_metadata_invalid;
#[path = "chart-selector-unstable.rs"]
pub(super) mod chart_selector_unstable;
#[path = "chart-value-malformed.rs"]
pub(super) mod chart_value_malformed;
#[path = "chart-version-invalid.rs"]
pub(super) mod chart_version_invalid;
#[path = "crd-deleted-with-release.rs"]
pub(super) mod crd_deleted_with_release;
#[path = "job-update-immutable.rs"]
pub(super) mod job_update_immutable;
