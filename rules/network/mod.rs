//! Rules about Services, Ingresses, ports and network policies.

mod certificates;
mod cilium;
mod class;
mod exposure;
mod policy;

#[path = "acme-staging-issuer.rs"]
pub(super) mod acme_staging_issuer;
#[path = "admin-interface-exposed.rs"]
pub(super) mod admin_interface_exposed;
#[path = "certificate-host-mismatched.rs"]
pub(super) mod certificate_host_mismatched;
#[path = "certificate-secret-shared.rs"]
pub(super) mod certificate_secret_shared;
#[path = "cni-network-policy-unsupported.rs"]
pub(super) mod cni_network_policy_unsupported;
#[path = "exposed-address-collision.rs"]
pub(super) mod exposed_address_collision;
#[path = "host-name-invalid.rs"]
pub(super) mod host_name_invalid;
#[path = "ingress-annotation-unsafe.rs"]
pub(super) mod ingress_annotation_unsafe;
#[path = "ingress-class-missing.rs"]
pub(super) mod ingress_class_missing;
#[path = "ingress-route-conflict.rs"]
pub(super) mod ingress_route_conflict;
#[path = "ingress-tls-missing.rs"]
pub(super) mod ingress_tls_missing;
#[path = "internal-traffic-policy-local.rs"]
pub(super) mod internal_traffic_policy_local;
#[path = "listen-address-loopback.rs"]
pub(super) mod listen_address_loopback;
#[path = "metadata-egress-allowed.rs"]
pub(super) mod metadata_egress_allowed;
#[path = "namespace-network-policy-missing.rs"]
pub(super) mod namespace_network_policy_missing;
#[path = "network-policy-allows-all.rs"]
pub(super) mod network_policy_allows_all;
#[path = "network-policy-dns-blocked.rs"]
pub(super) mod network_policy_dns_blocked;
#[path = "network-policy-missing.rs"]
pub(super) mod network_policy_missing;
#[path = "ssh-port-exposed.rs"]
pub(super) mod ssh_port_exposed;
#[path = "workload-exposed-externally.rs"]
pub(super) mod workload_exposed_externally;
