//! Rules about probes, rollouts, scaling and disruptions.

mod claims;
mod metrics;
pub(super) mod probe;
mod quorum;
pub(super) mod scale;
mod spread;

#[path = "hpa-metric-request-missing.rs"]
pub(super) mod hpa_metric_request_missing;
#[path = "hpa-range-empty.rs"]
pub(super) mod hpa_range_empty;
#[path = "hpa-replicas-conflict.rs"]
pub(super) mod hpa_replicas_conflict;
#[path = "hpa-target-shared.rs"]
pub(super) mod hpa_target_shared;
#[path = "liveness-probe-external.rs"]
pub(super) mod liveness_probe_external;
#[path = "liveness-probe-same-as-readiness.rs"]
pub(super) mod liveness_probe_same_as_readiness;
#[path = "pdb-blocks-eviction.rs"]
pub(super) mod pdb_blocks_eviction;
#[path = "pdb-missing.rs"]
pub(super) mod pdb_missing;
#[path = "pdb-overlapping.rs"]
pub(super) mod pdb_overlapping;
#[path = "pod-spread-missing.rs"]
pub(super) mod pod_spread_missing;
#[path = "pre-stop-hook-missing.rs"]
pub(super) mod pre_stop_hook_missing;
#[path = "priority-class-missing.rs"]
pub(super) mod priority_class_missing;
#[path = "priority-class-not-allowed.rs"]
pub(super) mod priority_class_not_allowed;
#[path = "probe-on-job.rs"]
pub(super) mod probe_on_job;
#[path = "probe-port-undeclared.rs"]
pub(super) mod probe_port_undeclared;
#[path = "probe-scheme-mismatched.rs"]
pub(super) mod probe_scheme_mismatched;
#[path = "probe-timing-inconsistent.rs"]
pub(super) mod probe_timing_inconsistent;
#[path = "quorum-spread-missing.rs"]
pub(super) mod quorum_spread_missing;
#[path = "readiness-probe-missing.rs"]
pub(super) mod readiness_probe_missing;
#[path = "replicas-too-low.rs"]
pub(super) mod replicas_too_low;
#[path = "service-link-conflict.rs"]
pub(super) mod service_link_conflict;
#[path = "termination-grace-too-short.rs"]
pub(super) mod termination_grace_too_short;
#[path = "topology-spread-invalid.rs"]
pub(super) mod topology_spread_invalid;
#[path = "update-partition-set.rs"]
pub(super) mod update_partition_set;
#[path = "update-strategy-not-rolling.rs"]
pub(super) mod update_strategy_not_rolling;
#[path = "well-known-label-misspelled.rs"]
pub(super) mod well_known_label_misspelled;
