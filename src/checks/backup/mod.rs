//! Rules about backup coverage, targets and schedules.

pub(super) mod backup_key_in_cluster;
pub(super) mod backup_retention_too_short;
pub(super) mod backup_snapshot_only;
pub(super) mod backup_suspended;
pub(super) mod backup_target_in_cluster;
pub(super) mod backup_verification_missing;
mod claims;
mod coverage;
pub(super) mod database_backup_missing;
mod endpoints;
mod etcd;
pub(super) mod etcd_backup_local_only;
pub(super) mod etcd_backup_missing;
mod jobs;
pub(super) mod sealed_secret_key_backup_missing;
mod table;
mod velero;
pub(super) mod velero_location_missing;
pub(super) mod velero_volume_excluded;
pub(super) mod volume_backup_missing;

pub(crate) use endpoints::endpoints;
pub(crate) use etcd::backs_up_etcd;
pub(crate) use jobs::makes_backups;
pub(crate) use table::{BackupState, is_destination, maker};
