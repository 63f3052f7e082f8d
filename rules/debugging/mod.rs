//! Rules about debugging: logs, exit codes, Job history and stale configuration.

mod command;
pub(super) mod rollout;

#[path = "arguments-not-split.rs"]
pub(super) mod arguments_not_split;
#[path = "config-change-not-rolled-out.rs"]
pub(super) mod config_change_not_rolled_out;
#[path = "exec-probe-expensive.rs"]
pub(super) mod exec_probe_expensive;
#[path = "exit-code-swallowed.rs"]
pub(super) mod exit_code_swallowed;
#[path = "log-file-written.rs"]
pub(super) mod log_file_written;
#[path = "sub-path-config-stale.rs"]
pub(super) mod sub_path_config_stale;
