//! Audit logs with short retention.

use super::demand::{FlagRequirement, ask_where, at};
use crate::manifest::{Component, Program, Setting};
use crate::rule::{Anchor, Params, SetContext};

const DEMANDS: &[FlagRequirement] = &[
    FlagRequirement::unless(
        "max-age",
        Program::ApiServer,
        &["audit-log-maxage"],
        |setting, params| is_enough(setting, params, "max-age"),
        "keeps audit logs for too few days",
    ),
    FlagRequirement::unless(
        "max-backup",
        Program::ApiServer,
        &["audit-log-maxbackup"],
        |setting, params| is_enough(setting, params, "max-backup"),
        "keeps too few old audit logs",
    ),
    FlagRequirement::unless(
        "max-size",
        Program::ApiServer,
        &["audit-log-maxsize"],
        |setting, params| is_enough(setting, params, "max-size"),
        "rotates its audit log too early",
    ),
];

/// Whether the value meets the parameter. Zero means unlimited.
fn is_enough(setting: &Setting<'_>, params: Params<'_>, param: &str) -> bool {
    let number = setting.value.parse::<i64>();
    number.is_ok_and(|number| number == 0 || number >= params.number(param).unwrap_or_default())
}

/// Whether the log goes to a rotated file; `-` is standard output.
fn writes_file(server: &Component<'_>) -> bool {
    let path = server.setting("audit-log-path");
    path.is_some_and(|path| !matches!(&*path.value, "-" | ""))
}

pub(crate) fn check(context: &SetContext) {
    ask_where(context, DEMANDS, |server, demand| {
        let is_set = demand
            .flags
            .iter()
            .any(|flag| server.setting(flag).is_some());
        is_set || writes_file(server)
    });
    let servers = context.components().iter();
    let silent =
        servers.filter(|server| server.program == Program::ApiServer && server.lacks(EVERYTHING));
    for server in silent {
        let place = Anchor::missing(server.place, "audit-log-maxage");
        at(
            context,
            server,
            place,
            "`kube-apiserver` keeps no audit logs",
        )
        .case("no-log");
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
