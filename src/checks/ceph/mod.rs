//! Rules about Ceph clusters that Rook manages.

pub(super) mod ceph_dashboard_tls_missing;
pub(super) mod ceph_data_dir_unsafe;
pub(super) mod ceph_destructive_setting;
pub(super) mod ceph_device_filter_missing;
pub(super) mod ceph_encryption_disabled;
pub(super) mod ceph_erasure_coding_unsafe;
pub(super) mod ceph_failure_domain_osd;
pub(super) mod ceph_host_count_too_low;
pub(super) mod ceph_image_mutable;
pub(super) mod ceph_mon_quorum_unsafe;
pub(super) mod ceph_monitoring_disabled;
pub(super) mod ceph_osd_spread_missing;
pub(super) mod ceph_pdb_disabled;
pub(super) mod ceph_pool_unsafe_replication;
pub(super) mod ceph_resource_missing;
pub(super) mod ceph_safety_check_disabled;
pub(super) mod ceph_standby_missing;
mod rook;

pub(crate) use rook::{Resource, resources};
