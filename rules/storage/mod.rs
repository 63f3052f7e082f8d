//! Rules about volumes, claims and StorageClasses.

mod database;
mod database_table;
pub(super) mod host_path;
mod important_data;
mod one_node;

#[path = "access-mode-unsupported.rs"]
pub(super) mod access_mode_unsupported;
#[path = "claim-retention-delete.rs"]
pub(super) mod claim_retention_delete;
#[path = "database-data-dir-not-empty.rs"]
pub(super) mod database_data_dir_not_empty;
#[path = "database-on-network-filesystem.rs"]
pub(super) mod database_on_network_filesystem;
#[path = "database-storage-ephemeral.rs"]
pub(super) mod database_storage_ephemeral;
#[path = "database-volume-misses-data-dir.rs"]
pub(super) mod database_volume_misses_data_dir;
#[path = "default-storage-class-ambiguous.rs"]
pub(super) mod default_storage_class_ambiguous;
#[path = "empty-dir-unbounded.rs"]
pub(super) mod empty_dir_unbounded;
#[path = "host-path-sensitive.rs"]
pub(super) mod host_path_sensitive;
#[path = "host-path-volume.rs"]
pub(super) mod host_path_volume;
#[path = "mount-path-unsafe.rs"]
pub(super) mod mount_path_unsafe;
#[path = "node-local-storage-unreplicated.rs"]
pub(super) mod node_local_storage_unreplicated;
#[path = "persistent-volume-host-path.rs"]
pub(super) mod persistent_volume_host_path;
#[path = "reclaim-policy-delete.rs"]
pub(super) mod reclaim_policy_delete;
#[path = "runtime-socket-mounted.rs"]
pub(super) mod runtime_socket_mounted;
#[path = "rwo-volume-multi-replica.rs"]
pub(super) mod rwo_volume_multi_replica;
#[path = "rwo-volume-rolling-update.rs"]
pub(super) mod rwo_volume_rolling_update;
#[path = "stateful-set-claim-missing.rs"]
pub(super) mod stateful_set_claim_missing;
#[path = "storage-class-encryption-missing.rs"]
pub(super) mod storage_class_encryption_missing;
#[path = "volume-expansion-disabled.rs"]
pub(super) mod volume_expansion_disabled;
#[path = "volume-mount-invalid.rs"]
pub(super) mod volume_mount_invalid;
#[path = "volume-source-missing.rs"]
pub(super) mod volume_source_missing;
#[path = "volume-type-not-allowed.rs"]
pub(super) mod volume_type_not_allowed;
