//! The effects of a change on a running cluster. These rules only report with `--since` or `--diff-base`.

pub(super) mod change_not_applied;
pub(super) mod config_not_reloaded;
pub(super) mod data_deleted;
pub(super) mod selector_match_lost;
pub(super) mod update_refused;
pub(super) mod update_stops_pods;
