//! Settings of the API server about requests and tokens.

use seaworthy_base::value::duration;
use seaworthy_engine::SetContext;
use seaworthy_model::{Program, Setting};

/// Maximum request timeout, in seconds.
const MAX_TIMEOUT_SECONDS: f64 = 300.0;

pub(crate) fn check(context: &SetContext) {
    let is_strict = context.params.is_set("strict");
    for server in context.components_of(Program::ApiServer) {
        let forbid = |case: &str, flag, effect, is_bad: &dyn Fn(&Setting) -> bool| {
            context
                .report_flag(server, flag, effect, is_bad)
                .map(|it| it.case(case))
        };
        let (flag, effect) = (
            "request-timeout",
            "allows requests longer than five minutes",
        );
        forbid(flag, flag, effect, &|it| {
            duration::seconds(&it.value).is_none_or(|seconds| seconds > MAX_TIMEOUT_SECONDS)
        });
        let (flag, effect) = ("service-account-lookup", "accepts revoked tokens");
        forbid(flag, flag, effect, &|it| it.is_bool(false));
        // The default is true, for clients that do not reload their token.
        let (flag, effect) = ("service-account-extend-token-expiration", "extends tokens");
        forbid("token-extension", flag, effect, &|it| {
            it.is_bool(true) || is_strict && !it.is_bool(false)
        });
        if is_strict && let Some(violation) = context.report_missing_flag(server, &[flag], effect) {
            violation.case("token-extension");
        }
    }
}
