//! Components with a missing certificate, key or CA.

use super::demand::{FlagRequirement, ask, is_false};
use crate::manifest::Program;
use crate::rule::SetContext;

const DEMANDS: &[FlagRequirement] = &[
    FlagRequirement::absent(
        "serving-cert",
        Program::ApiServer,
        &["tls-cert-file", "tls-sni-cert-key"],
        "uses a self-signed certificate",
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
        "accepts no client certificates",
    ),
    FlagRequirement::when(
        "kubelet-https",
        Program::ApiServer,
        &["kubelet-https"],
        is_false,
        "connects to kubelets without TLS",
    ),
    FlagRequirement::absent(
        "kubelet-client-cert",
        Program::ApiServer,
        &["kubelet-client-certificate"],
        "has no kubelet client cert",
    ),
    FlagRequirement::absent(
        "kubelet-client-cert",
        Program::ApiServer,
        &["kubelet-client-key"],
        "has no kubelet client key",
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
        "has no etcd client certificate",
    ),
    FlagRequirement::absent(
        "etcd-client-cert",
        Program::ApiServer,
        &["etcd-keyfile"],
        "has no etcd client key",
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
        "verifies tokens with its TLS key",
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
        "uses a self-signed certificate",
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
        "accepts no client certificates",
    ),
];

pub(crate) fn check(context: &SetContext) {
    ask(context, DEMANDS);
}
