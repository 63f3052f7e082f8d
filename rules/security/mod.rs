//! Rules about pod privileges and isolation.

pub(crate) mod account;
mod admission_match;
mod security_context;

#[path = "admission-policy-violated.rs"]
pub(super) mod admission_policy_violated;
#[path = "apparmor-profile-missing.rs"]
pub(super) mod apparmor_profile_missing;
#[path = "apparmor-unconfined.rs"]
pub(super) mod apparmor_unconfined;
#[path = "fs-group-missing.rs"]
pub(super) mod fs_group_missing;
#[path = "linux-hardening-missing.rs"]
pub(super) mod linux_hardening_missing;
#[path = "pod-security-baseline-violated.rs"]
pub(super) mod pod_security_baseline_violated;
#[path = "pod-security-restricted-violated.rs"]
pub(super) mod pod_security_restricted_violated;
#[path = "run-as-user-root.rs"]
pub(super) mod run_as_user_root;
#[path = "seccomp-unconfined.rs"]
pub(super) mod seccomp_unconfined;
#[path = "service-account-shared.rs"]
pub(super) mod service_account_shared;
#[path = "service-account-token-automounted.rs"]
pub(super) mod service_account_token_automounted;
#[path = "sudo-in-command.rs"]
pub(super) mod sudo_in_command;
#[path = "windows-host-process.rs"]
pub(super) mod windows_host_process;
