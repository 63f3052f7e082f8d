//! API servers that do not encrypt Secrets at rest.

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
    "does not encrypt Secrets",
)];

pub(crate) fn check(context: &SetContext) {
    ask(context, DEMANDS);
}
