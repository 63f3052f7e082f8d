//! Rules about metrics and alerts.

pub(super) mod alert_receiver_in_cluster;
pub(super) mod alert_receiver_missing;
mod alerting;
pub(super) mod dead_mans_switch_missing;
mod in_cluster;
pub(super) mod metrics_export_missing;
pub(super) mod metrics_port_not_scraped;
pub(super) mod monitor_not_selected;
pub(super) mod monitor_port_not_found;
pub(super) mod monitor_selector_unmatched;
pub(super) mod monitoring_on_monitored_storage;
pub(super) mod monitoring_single_replica;
pub(super) mod monitoring_storage_ephemeral;
mod monitors;
pub(super) mod observability_stack_missing;
pub(super) mod prometheus_retention_exceeds_volume;
mod releases;
pub(super) mod scrape_annotation_mismatched;
mod storage;

pub(crate) use alerting::{Alerting, configurations};
