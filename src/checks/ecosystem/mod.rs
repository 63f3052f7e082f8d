//! Rules about Kubernetes add-ons.

pub(super) mod component_retired;
