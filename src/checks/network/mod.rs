//! Rules about Services, Ingresses, ports and network policies.

pub(super) mod acme_staging_issuer;
pub(super) mod admin_interface_exposed;
pub(super) mod certificate_host_mismatched;
pub(super) mod certificate_secret_shared;
mod certificates;
mod cilium;
mod class;
pub(super) mod cni_network_policy_unsupported;
pub(super) mod exposed_address_collision;
mod exposure;
pub(super) mod ingress_annotation_unsafe;
pub(super) mod ingress_class_missing;
pub(super) mod ingress_route_conflict;
pub(super) mod ingress_tls_missing;
pub(super) mod internal_traffic_policy_local;
pub(super) mod metadata_egress_allowed;
pub(super) mod namespace_network_policy_missing;
pub(super) mod network_policy_allows_all;
pub(super) mod network_policy_dns_blocked;
pub(super) mod network_policy_missing;
mod policy;
pub(super) mod ssh_port_exposed;
pub(super) mod workload_exposed_externally;
