//! Ports of the API server that ask nobody who they are.

use super::demand::{FlagRequirement, ask, is_set};
use crate::manifest::Program;
use crate::rule::SetContext;

const DEMANDS: &[FlagRequirement] = &[
    FlagRequirement::when(
        "insecure-port",
        Program::ApiServer,
        &["insecure-port"],
        |setting, _| setting.value != "0",
        "answers without TLS and without a login",
    ),
    FlagRequirement::when(
        "insecure-bind-address",
        Program::ApiServer,
        &["insecure-bind-address"],
        is_set,
        "is given an address for requests without TLS",
    ),
    FlagRequirement::when(
        "secure-port",
        Program::ApiServer,
        &["secure-port"],
        |setting, _| setting.value == "0",
        "serves no TLS",
    ),
];

pub(crate) fn check(context: &SetContext) {
    ask(context, DEMANDS);
}
