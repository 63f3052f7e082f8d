//! Audit logs with short retention.

use seaworthy_engine::{Anchor, Params, SetContext};
use seaworthy_model::{Component, Program, Setting};

/// The case, which is also the parameter with the minimum, the flag, and the effect of a lower value.
const LIMITS: [(&str, &str, &str); 3] = [
    (
        "max-age",
        "audit-log-maxage",
        "keeps audit logs for too few days",
    ),
    (
        "max-backup",
        "audit-log-maxbackup",
        "keeps too few old audit logs",
    ),
    (
        "max-size",
        "audit-log-maxsize",
        "rotates its audit log too early",
    ),
];

/// Whether the value meets the parameter. Zero means unlimited.
fn is_enough(setting: &Setting, params: Params, param: &str) -> bool {
    let number = setting.value.parse::<i64>();
    number.is_ok_and(|number| number == 0 || number >= params.number(param).unwrap_or_default())
}

/// Whether the log goes to a rotated file; `-` is standard output.
fn writes_file(server: &Component) -> bool {
    let path = server.setting("audit-log-path");
    path.is_some_and(|path| !matches!(&*path.value, "-" | ""))
}

pub(crate) fn check(context: &SetContext) {
    for server in context.components_of(Program::ApiServer) {
        if server.lacks(EVERYTHING) {
            let place = Anchor::missing(server.place, "audit-log-maxage");
            context
                .report_in(server, place, "`kube-apiserver` keeps no audit logs")
                .case("no-log");
        }
        // An excerpt that shows one limit omits the others.
        let shows_one = LIMITS.iter().any(|row| server.setting(row.1).is_some());
        let needs_all = writes_file(server) && !(server.is_excerpt() && shows_one);
        for (case, flag, effect) in LIMITS {
            let is_low = |it: &Setting| !is_enough(it, context.params, case);
            let violation = match server.setting(flag) {
                None if needs_all => context.report_missing_flag(server, &[flag], effect),
                _ => context.report_flag(server, flag, effect, is_low),
            };
            violation.map(|it| it.case(case));
        }
    }
}

/// All audit-related flags.
const EVERYTHING: &[&str] = &[
    "audit-log-path",
    "audit-webhook-config-file",
    "audit-log-maxage",
    "audit-log-maxbackup",
    "audit-log-maxsize",
];
