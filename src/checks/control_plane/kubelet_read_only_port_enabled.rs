//! The kubelet's unauthenticated read-only port.

use super::demand::{FlagRequirement, ask};
use crate::manifest::Program;
use crate::rule::SetContext;

/// The flag's default is 10255, that of the configuration file 0 (kubelet.config.k8s.io/v1beta1).
const DEMANDS: &[FlagRequirement] = &[
    FlagRequirement::when(
        "open",
        Program::Kubelet,
        &["read-only-port"],
        |setting, _| !matches!(&*setting.value, "0" | ""),
        "exposes pods without authentication",
    ),
    FlagRequirement::absent(
        "absent",
        Program::Kubelet,
        &["read-only-port", "config"],
        "serves the unauthenticated port 10255",
    ),
];

pub(crate) fn check(context: &SetContext) {
    ask(context, DEMANDS);
}
