//! Rules about pod privileges and isolation.

pub(in crate::checks) mod account;
mod admission_match;
pub(super) mod admission_policy_violated;
pub(super) mod apparmor_profile_missing;
pub(super) mod apparmor_unconfined;
pub(super) mod fs_group_missing;
pub(super) mod linux_hardening_missing;
pub(super) mod pod_security_baseline_violated;
pub(super) mod pod_security_restricted_violated;
pub(super) mod run_as_user_root;
pub(super) mod seccomp_unconfined;
mod security_context;
pub(super) mod service_account_shared;
pub(super) mod service_account_token_automounted;
pub(super) mod sudo_in_command;
pub(super) mod windows_host_process;
