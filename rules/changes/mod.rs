//! The effects of a change on a running cluster. These rules only report with `--since` or `--diff-base`.

#[path = "change-not-applied.rs"]
pub(super) mod change_not_applied;
#[path = "config-not-reloaded.rs"]
pub(super) mod config_not_reloaded;
#[path = "data-deleted.rs"]
pub(super) mod data_deleted;
#[path = "selector-match-lost.rs"]
pub(super) mod selector_match_lost;
#[path = "update-refused.rs"]
pub(super) mod update_refused;
#[path = "update-stops-pods.rs"]
pub(super) mod update_stops_pods;
