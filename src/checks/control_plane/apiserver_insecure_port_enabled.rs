//! API server ports without TLS or authentication.

use super::demand::{FlagRequirement, ask, is_set};
use crate::manifest::Program;
use crate::rule::SetContext;

const DEMANDS: &[FlagRequirement] = &[
    FlagRequirement::when(
        "insecure-port",
        Program::ApiServer,
        &["insecure-port"],
        |setting, _| setting.value != "0",
        "serves without TLS or authentication",
    ),
    FlagRequirement::when(
        "insecure-bind-address",
        Program::ApiServer,
        &["insecure-bind-address"],
        is_set,
        "listens without TLS",
    ),
    FlagRequirement::when(
        "secure-port",
        Program::ApiServer,
        &["secure-port"],
        |setting, _| setting.value == "0",
        "disables its TLS port",
    ),
];

pub(crate) fn check(context: &SetContext) {
    ask(context, DEMANDS);
}
