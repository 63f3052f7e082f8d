//! Components that accept anonymous requests.

use super::demand::{FlagRequirement, ask, is_false, is_true};
use crate::manifest::Program;
use crate::rule::SetContext;

/// The flags' default is true, that of the kubelet's configuration file false (kubelet.config.k8s.io/v1beta1).
const DEMANDS: &[FlagRequirement] = &[
    FlagRequirement::unless(
        "apiserver",
        Program::ApiServer,
        &["anonymous-auth", "authentication-config"],
        is_false,
        "accepts anonymous requests",
    ),
    FlagRequirement::when(
        "kubelet",
        Program::Kubelet,
        &["anonymous-auth"],
        is_true,
        "accepts anonymous requests",
    ),
    FlagRequirement::absent(
        "kubelet-default",
        Program::Kubelet,
        &["anonymous-auth", "config"],
        "accepts anonymous requests",
    ),
];

pub(crate) fn check(context: &SetContext) {
    ask(context, DEMANDS);
}
