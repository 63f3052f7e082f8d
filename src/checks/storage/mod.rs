//! Rules about volumes, claims and StorageClasses.

pub(super) mod access_mode_unsupported;
pub(super) mod claim_retention_delete;
mod database;
pub(super) mod database_on_network_filesystem;
pub(super) mod database_storage_ephemeral;
mod database_table;
pub(super) mod database_volume_misses_data_dir;
pub(super) mod default_storage_class_ambiguous;
pub(super) mod empty_dir_unbounded;
pub(super) mod host_path;
pub(super) mod host_path_sensitive;
pub(super) mod host_path_volume;
pub(super) mod mount_path_unsafe;
pub(super) mod node_local_storage_unreplicated;
mod one_node;
pub(super) mod persistent_volume_host_path;
mod precious;
pub(super) mod reclaim_policy_delete;
pub(super) mod runtime_socket_mounted;
pub(super) mod rwo_volume_multi_replica;
pub(super) mod rwo_volume_rolling_update;
pub(super) mod stateful_set_claim_missing;
pub(super) mod storage_class_encryption_missing;
pub(super) mod volume_expansion_disabled;
pub(super) mod volume_mount_invalid;
pub(super) mod volume_source_missing;
pub(super) mod volume_type_not_allowed;
