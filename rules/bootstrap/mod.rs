//! Rules about building a cluster from scratch and recovering it from an outage.

mod ci;

#[path = "bootstrap-cycle.rs"]
pub(super) mod bootstrap_cycle;
#[path = "ci-runner-cluster-admin.rs"]
pub(super) mod ci_runner_cluster_admin;
#[path = "ci-runner-host-socket.rs"]
pub(super) mod ci_runner_host_socket;
#[path = "ci-runner-not-isolated.rs"]
pub(super) mod ci_runner_not_isolated;
#[path = "ci-runner-privileged.rs"]
pub(super) mod ci_runner_privileged;
#[path = "forge-in-cluster.rs"]
pub(super) mod forge_in_cluster;
#[path = "gitops-dependency-broken.rs"]
pub(super) mod gitops_dependency_broken;
#[path = "gitops-source-in-cluster.rs"]
pub(super) mod gitops_source_in_cluster;
#[path = "platform-version-unpinned.rs"]
pub(super) mod platform_version_unpinned;
#[path = "webhook-blocks-cluster.rs"]
pub(super) mod webhook_blocks_cluster;
