//! Settings of the API server about requests and tokens.

use super::demand::{Bad, FlagRequirement, ask, is_false, is_true};
use crate::manifest::Program;
use crate::rule::SetContext;
use crate::value::duration;

/// Maximum request timeout, in seconds.
const LONGEST: f64 = 300.0;

const DEMANDS: &[FlagRequirement] = &[
    FlagRequirement::when(
        "request-timeout",
        Program::ApiServer,
        &["request-timeout"],
        |setting, _| duration::seconds(&setting.value).is_none_or(|seconds| seconds > LONGEST),
        "allows requests longer than five minutes",
    ),
    FlagRequirement::when(
        "service-account-lookup",
        Program::ApiServer,
        &["service-account-lookup"],
        is_false,
        "accepts revoked tokens",
    ),
];

/// The default is true, for clients that do not reload their token.
const TOKENS: FlagRequirement = FlagRequirement::when(
    "token-extension",
    Program::ApiServer,
    &["service-account-extend-token-expiration"],
    is_true,
    "extends tokens",
);

pub(crate) fn check(context: &SetContext) {
    ask(context, DEMANDS);
    let bad = if context.params.is_set("strict") {
        Bad::Unless(is_false)
    } else {
        TOKENS.bad
    };
    ask(context, &[FlagRequirement { bad, ..TOKENS }]);
}
