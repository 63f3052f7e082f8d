//! API servers that store Secrets as they are.

use super::demand::{FlagRequirement, ask};
use crate::manifest::Program;
use crate::rule::SetContext;

const DEMANDS: &[FlagRequirement] = &[FlagRequirement::absent(
    "absent",
    Program::ApiServer,
    &[
        "encryption-provider-config",
        "experimental-encryption-provider-config",
    ],
    "writes Secrets into etcd as they are",
)];

pub(crate) fn check(context: &SetContext) {
    ask(context, DEMANDS);
}
