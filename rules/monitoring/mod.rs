//! Rules about metrics and alerts.

mod alerting;
mod in_cluster;
mod monitors;
mod releases;
mod storage;

#[path = "alert-receiver-in-cluster.rs"]
pub(super) mod alert_receiver_in_cluster;
#[path = "alert-receiver-missing.rs"]
pub(super) mod alert_receiver_missing;
#[path = "dead-mans-switch-missing.rs"]
pub(super) mod dead_mans_switch_missing;
#[path = "metrics-export-missing.rs"]
pub(super) mod metrics_export_missing;
#[path = "metrics-port-not-scraped.rs"]
pub(super) mod metrics_port_not_scraped;
#[path = "monitor-not-selected.rs"]
pub(super) mod monitor_not_selected;
#[path = "monitor-port-not-found.rs"]
pub(super) mod monitor_port_not_found;
#[path = "monitor-selector-unmatched.rs"]
pub(super) mod monitor_selector_unmatched;
#[path = "monitoring-on-monitored-storage.rs"]
pub(super) mod monitoring_on_monitored_storage;
#[path = "monitoring-single-replica.rs"]
pub(super) mod monitoring_single_replica;
#[path = "monitoring-storage-ephemeral.rs"]
pub(super) mod monitoring_storage_ephemeral;
#[path = "observability-stack-missing.rs"]
pub(super) mod observability_stack_missing;
#[path = "prometheus-retention-exceeds-volume.rs"]
pub(super) mod prometheus_retention_exceeds_volume;
#[path = "scrape-annotation-mismatched.rs"]
pub(super) mod scrape_annotation_mismatched;

pub use alerting::{Alerting, configurations};
