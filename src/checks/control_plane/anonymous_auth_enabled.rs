//! Components that answer those who do not say who they are.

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
        "answers requests without a login",
    ),
    FlagRequirement::when(
        "kubelet",
        Program::Kubelet,
        &["anonymous-auth"],
        is_true,
        "runs commands in its containers for anybody",
    ),
    FlagRequirement::absent(
        "kubelet-default",
        Program::Kubelet,
        &["anonymous-auth", "config"],
        "answers requests without a login",
    ),
];

pub(crate) fn check(context: &SetContext) {
    ask(context, DEMANDS);
}
