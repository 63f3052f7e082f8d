//! Rules about backup coverage, targets and schedules.

mod claims;
mod coverage;
mod endpoints;
mod etcd;
mod jobs;
mod table;
mod velero;

#[path = "backup-key-in-cluster.rs"]
pub(super) mod backup_key_in_cluster;
#[path = "backup-retention-too-short.rs"]
pub(super) mod backup_retention_too_short;
#[path = "backup-snapshot-only.rs"]
pub(super) mod backup_snapshot_only;
#[path = "backup-suspended.rs"]
pub(super) mod backup_suspended;
#[path = "backup-target-in-cluster.rs"]
pub(super) mod backup_target_in_cluster;
#[path = "backup-verification-missing.rs"]
pub(super) mod backup_verification_missing;
#[path = "database-backup-missing.rs"]
pub(super) mod database_backup_missing;
#[path = "etcd-backup-local-only.rs"]
pub(super) mod etcd_backup_local_only;
#[path = "etcd-backup-missing.rs"]
pub(super) mod etcd_backup_missing;
#[path = "sealed-secret-key-backup-missing.rs"]
pub(super) mod sealed_secret_key_backup_missing;
#[path = "velero-location-missing.rs"]
pub(super) mod velero_location_missing;
#[path = "velero-volume-excluded.rs"]
pub(super) mod velero_volume_excluded;
#[path = "volume-backup-missing.rs"]
pub(super) mod volume_backup_missing;

pub use endpoints::endpoints;
pub use etcd::backs_up_etcd;
pub use jobs::makes_backups;
pub use table::{BackupState, is_destination, maker};
