//! Rules about control-plane components, kubelets and cluster definitions.

mod corefile;
mod field;
mod members;
mod ranges;
mod taints;
mod versions;

#[path = "apiserver-admission-plugin-missing.rs"]
pub(super) mod apiserver_admission_plugin_missing;
#[path = "apiserver-admission-plugin-unsafe.rs"]
pub(super) mod apiserver_admission_plugin_unsafe;
#[path = "apiserver-audit-disabled.rs"]
pub(super) mod apiserver_audit_disabled;
#[path = "apiserver-audit-retention-too-low.rs"]
pub(super) mod apiserver_audit_retention_too_low;
#[path = "apiserver-login-in-cluster.rs"]
pub(super) mod apiserver_login_in_cluster;
#[path = "apiserver-setting-unsafe.rs"]
pub(super) mod apiserver_setting_unsafe;
#[path = "audit-policy-incomplete.rs"]
pub(super) mod audit_policy_incomplete;
#[path = "authorization-always-allow.rs"]
pub(super) mod authorization_always_allow;
#[path = "cluster-dns-fragile.rs"]
pub(super) mod cluster_dns_fragile;
#[path = "cluster-network-inconsistent.rs"]
pub(super) mod cluster_network_inconsistent;
#[path = "component-tls-ciphers-weak.rs"]
pub(super) mod component_tls_ciphers_weak;
#[path = "control-plane-quorum-unsafe.rs"]
pub(super) mod control_plane_quorum_unsafe;
#[path = "control-plane-schedulable.rs"]
pub(super) mod control_plane_schedulable;
#[path = "corefile-plugin-missing.rs"]
pub(super) mod corefile_plugin_missing;
#[path = "embedded-sqlite-datastore.rs"]
pub(super) mod embedded_sqlite_datastore;
#[path = "etcd-ca-shared.rs"]
pub(super) mod etcd_ca_shared;
#[path = "etcd-zone-shared.rs"]
pub(super) mod etcd_zone_shared;
#[path = "kubelet-cert-rotation-disabled.rs"]
pub(super) mod kubelet_cert_rotation_disabled;
#[path = "kubelet-eviction-misconfigured.rs"]
pub(super) mod kubelet_eviction_misconfigured;
#[path = "kubelet-graceful-shutdown-missing.rs"]
pub(super) mod kubelet_graceful_shutdown_missing;
#[path = "kubelet-reserved-resources-missing.rs"]
pub(super) mod kubelet_reserved_resources_missing;
#[path = "kubernetes-version-unsupported.rs"]
pub(super) mod kubernetes_version_unsupported;
#[path = "machine-health-check-missing.rs"]
pub(super) mod machine_health_check_missing;
#[path = "node-daemon-evictable.rs"]
pub(super) mod node_daemon_evictable;
#[path = "sandbox-runtime-incomplete.rs"]
pub(super) mod sandbox_runtime_incomplete;
#[path = "version-skew-unsupported.rs"]
pub(super) mod version_skew_unsupported;

pub use members::{MemberRole, control_planes};
pub(crate) use taints::{Taint, taints};
pub use versions::configured_versions;
