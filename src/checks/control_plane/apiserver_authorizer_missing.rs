//! API servers without the RBAC or Node authorizer.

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
        "lacks the Node authorizer",
    ),
    FlagRequirement::unless(
        "rbac",
        Program::ApiServer,
        FLAGS,
        |setting, _| setting.items().any(|mode| mode == "RBAC"),
        "lacks the RBAC authorizer",
    ),
];

pub(crate) fn check(context: &SetContext) {
    ask(context, DEMANDS);
}
