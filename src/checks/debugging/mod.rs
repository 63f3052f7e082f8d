//! Rules about debugging: logs, exit codes, Job history and stale configuration.

mod command;
pub(super) mod config_change_not_rolled_out;
pub(super) mod exec_probe_expensive;
pub(super) mod exit_code_swallowed;
pub(super) mod log_file_written;
pub(super) mod rollout;
pub(super) mod sub_path_config_stale;
