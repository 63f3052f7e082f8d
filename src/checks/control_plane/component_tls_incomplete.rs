//! Certificates, keys and authorities that components are not given.

use super::demand::{FlagRequirement, ask, is_false};
use crate::manifest::Program;
use crate::rule::SetContext;

const DEMANDS: &[FlagRequirement] = &[
    FlagRequirement::absent(
        "serving-cert",
        Program::ApiServer,
        &["tls-cert-file", "tls-sni-cert-key"],
        "serves a certificate that it signed itself",
    ),
    FlagRequirement::absent(
        "serving-cert",
        Program::ApiServer,
        &["tls-private-key-file", "tls-sni-cert-key"],
        "has no key for its certificate",
    ),
    FlagRequirement::absent(
        "client-ca",
        Program::ApiServer,
        &["client-ca-file"],
        "takes no client certificates",
    ),
    FlagRequirement::when(
        "kubelet-https",
        Program::ApiServer,
        &["kubelet-https"],
        is_false,
        "speaks to kubelets without TLS",
    ),
    FlagRequirement::absent(
        "kubelet-client-cert",
        Program::ApiServer,
        &["kubelet-client-certificate"],
        "shows kubelets no certificate",
    ),
    FlagRequirement::absent(
        "kubelet-client-cert",
        Program::ApiServer,
        &["kubelet-client-key"],
        "has no key for kubelets",
    ),
    FlagRequirement::absent(
        "kubelet-ca",
        Program::ApiServer,
        &["kubelet-certificate-authority"],
        "does not verify kubelets",
    ),
    FlagRequirement::absent(
        "etcd-client-cert",
        Program::ApiServer,
        &["etcd-certfile"],
        "shows etcd no certificate",
    ),
    FlagRequirement::absent(
        "etcd-client-cert",
        Program::ApiServer,
        &["etcd-keyfile"],
        "has no key for etcd",
    ),
    FlagRequirement::absent(
        "etcd-ca",
        Program::ApiServer,
        &["etcd-cafile"],
        "does not verify etcd",
    ),
    FlagRequirement::absent(
        "service-account-key",
        Program::ApiServer,
        &["service-account-key-file"],
        "verifies tokens with the key of its own certificate",
    ),
    FlagRequirement::absent(
        "service-account-key",
        Program::ControllerManager,
        &["service-account-private-key-file"],
        "signs no tokens",
    ),
    FlagRequirement::absent(
        "kubelet-serving-cert",
        Program::Kubelet,
        &["tls-cert-file", "rotate-server-certificates", "config"],
        "serves a certificate that it signed itself",
    ),
    FlagRequirement::absent(
        "kubelet-serving-cert",
        Program::Kubelet,
        &[
            "tls-private-key-file",
            "rotate-server-certificates",
            "config",
        ],
        "has no key for its certificate",
    ),
    FlagRequirement::absent(
        "kubelet-client-ca",
        Program::Kubelet,
        &["client-ca-file", "config"],
        "takes no client certificates",
    ),
];

pub(crate) fn check(context: &SetContext) {
    ask(context, DEMANDS);
}
