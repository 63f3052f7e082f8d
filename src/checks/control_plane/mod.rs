//! Rules about control-plane components, kubelets and cluster definitions.

pub(super) mod apiserver_admission_plugin_missing;
pub(super) mod apiserver_admission_plugin_unsafe;
pub(super) mod apiserver_audit_disabled;
pub(super) mod apiserver_audit_retention_too_low;

pub(super) mod apiserver_login_in_cluster;
pub(super) mod apiserver_setting_unsafe;
pub(super) mod audit_policy_incomplete;
pub(super) mod authorization_always_allow;
pub(super) mod cluster_dns_fragile;
pub(super) mod cluster_network_inconsistent;

pub(super) mod component_tls_ciphers_weak;

pub(super) mod control_plane_quorum_unsafe;
pub(super) mod control_plane_schedulable;

mod corefile;
pub(super) mod corefile_plugin_missing;
pub(super) mod embedded_sqlite_datastore;
pub(super) mod etcd_ca_shared;

pub(super) mod etcd_zone_shared;
pub(super) mod kubelet_cert_rotation_disabled;
pub(super) mod kubelet_eviction_misconfigured;
pub(super) mod kubelet_graceful_shutdown_missing;

pub(super) mod kubelet_reserved_resources_missing;

mod field;
pub(super) mod kubernetes_version_unsupported;
pub(super) mod machine_health_check_missing;
mod members;
pub(super) mod node_daemon_evictable;
mod ranges;
pub(super) mod sandbox_runtime_incomplete;
mod taints;
pub(super) mod version_skew_unsupported;
mod versions;

pub(crate) use members::{Unit, control_planes};
pub(crate) use taints::{Taint, taints};
pub(crate) use versions::configured_versions;
