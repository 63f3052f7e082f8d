//! Rules about building a cluster from scratch and recovering it from an outage.

pub(super) mod bootstrap_cycle;
mod ci;
pub(super) mod ci_runner_cluster_admin;
pub(super) mod ci_runner_host_socket;
pub(super) mod ci_runner_not_isolated;
pub(super) mod ci_runner_privileged;
pub(super) mod forge_in_cluster;
pub(super) mod gitops_dependency_broken;
pub(super) mod gitops_source_in_cluster;
pub(super) mod platform_version_unpinned;
pub(super) mod webhook_blocks_cluster;
