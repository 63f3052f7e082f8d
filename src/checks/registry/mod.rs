//! Rules about image sources and in-cluster registries.

mod closure;
pub(super) mod data;
pub(super) mod exposure;
pub(super) mod image_host_unresolvable;
pub(super) mod image_registry_forbidden;
pub(super) mod image_registry_not_allowed;
pub(super) mod image_registry_retired;
pub(super) mod labels;
mod node_config;
mod prefix;
mod registries;
pub(super) mod registry_bootstrap_deadlock;
pub(super) mod registry_in_cluster;
pub(super) mod registry_mirror_fallback_disabled;
pub(super) mod registry_mirror_insecure;
pub(super) mod registry_single_point;
pub(super) mod registry_storage_unsafe;
pub(super) mod registry_unprotected;
mod release;
mod settings;
