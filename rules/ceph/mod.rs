//! Rules about Ceph clusters that Rook manages.

mod rook;

#[path = "ceph-dashboard-tls-missing.rs"]
pub(super) mod ceph_dashboard_tls_missing;
#[path = "ceph-data-dir-unsafe.rs"]
pub(super) mod ceph_data_dir_unsafe;
#[path = "ceph-destructive-setting.rs"]
pub(super) mod ceph_destructive_setting;
#[path = "ceph-device-filter-missing.rs"]
pub(super) mod ceph_device_filter_missing;
#[path = "ceph-encryption-disabled.rs"]
pub(super) mod ceph_encryption_disabled;
#[path = "ceph-erasure-coding-unsafe.rs"]
pub(super) mod ceph_erasure_coding_unsafe;
#[path = "ceph-failure-domain-osd.rs"]
pub(super) mod ceph_failure_domain_osd;
#[path = "ceph-host-count-too-low.rs"]
pub(super) mod ceph_host_count_too_low;
#[path = "ceph-image-mutable.rs"]
pub(super) mod ceph_image_mutable;
#[path = "ceph-mon-quorum-unsafe.rs"]
pub(super) mod ceph_mon_quorum_unsafe;
#[path = "ceph-monitoring-disabled.rs"]
pub(super) mod ceph_monitoring_disabled;
#[path = "ceph-osd-spread-missing.rs"]
pub(super) mod ceph_osd_spread_missing;
#[path = "ceph-pdb-disabled.rs"]
pub(super) mod ceph_pdb_disabled;
#[path = "ceph-pool-unsafe-replication.rs"]
pub(super) mod ceph_pool_unsafe_replication;
#[path = "ceph-resource-missing.rs"]
pub(super) mod ceph_resource_missing;
#[path = "ceph-safety-check-disabled.rs"]
pub(super) mod ceph_safety_check_disabled;
#[path = "ceph-standby-missing.rs"]
pub(super) mod ceph_standby_missing;

pub use rook::{RookResource, resources};
