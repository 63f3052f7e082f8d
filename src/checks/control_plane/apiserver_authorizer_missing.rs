//! API servers that do not ask RBAC, or do not hold kubelets to their own node.

use super::demand::{FlagRequirement, ask};
use crate::manifest::Program;
use crate::rule::SetContext;

const FLAGS: &[&str] = &["authorization-mode", "authorization-config"];

const DEMANDS: &[FlagRequirement] = &[
    FlagRequirement::unless(
        "node",
        Program::ApiServer,
        FLAGS,
        |setting, _| setting.items().any(|mode| mode == "Node"),
        "lets every kubelet read what belongs to other nodes",
    ),
    FlagRequirement::unless(
        "rbac",
        Program::ApiServer,
        FLAGS,
        |setting, _| setting.items().any(|mode| mode == "RBAC"),
        "does not ask roles and bindings",
    ),
];

pub(crate) fn check(context: &SetContext) {
    ask(context, DEMANDS);
}
