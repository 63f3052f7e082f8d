//! Rules about Kubernetes add-ons.

#[path = "component-retired.rs"]
pub(super) mod component_retired;
