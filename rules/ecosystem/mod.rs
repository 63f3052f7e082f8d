//! Rules about Kubernetes add-ons.

pub(super) mod argo_cd;

#[path = "argo-cd-application-invalid.rs"]
pub(super) mod argo_cd_application_invalid;
#[path = "argo-cd-project-violated.rs"]
pub(super) mod argo_cd_project_violated;
#[path = "argo-cd-wave-blocked.rs"]
pub(super) mod argo_cd_wave_blocked;
#[path = "component-retired.rs"]
pub(super) mod component_retired;
