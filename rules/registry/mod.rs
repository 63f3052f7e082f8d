//! Rules about image sources and in-cluster registries.

mod closure;
pub(super) mod data;
pub(super) mod exposure;
pub(super) mod labels;
mod node_config;
mod prefix;
mod registries;
mod release;
mod settings;

#[path = "image-host-unresolvable.rs"]
pub(super) mod image_host_unresolvable;
#[path = "image-registry-forbidden.rs"]
pub(super) mod image_registry_forbidden;
#[path = "image-registry-not-allowed.rs"]
pub(super) mod image_registry_not_allowed;
#[path = "image-registry-retired.rs"]
pub(super) mod image_registry_retired;
#[path = "registry-bootstrap-deadlock.rs"]
pub(super) mod registry_bootstrap_deadlock;
#[path = "registry-in-cluster.rs"]
pub(super) mod registry_in_cluster;
#[path = "registry-mirror-fallback-disabled.rs"]
pub(super) mod registry_mirror_fallback_disabled;
#[path = "registry-mirror-insecure.rs"]
pub(super) mod registry_mirror_insecure;
#[path = "registry-single-point.rs"]
pub(super) mod registry_single_point;
#[path = "registry-storage-unsafe.rs"]
pub(super) mod registry_storage_unsafe;
#[path = "registry-unprotected.rs"]
pub(super) mod registry_unprotected;
