//! Components that listen on every address of their node.

use super::demand::{FlagRequirement, ask};
use crate::manifest::{Program, Setting};
use crate::rule::{Params, SetContext};

const SAYS: &str = "listens on all addresses";

const DEMANDS: &[FlagRequirement] = &[
    FlagRequirement::unless(
        "controller-manager",
        Program::ControllerManager,
        &["bind-address"],
        is_local,
        SAYS,
    ),
    FlagRequirement::unless(
        "scheduler",
        Program::Scheduler,
        &["bind-address"],
        is_local,
        SAYS,
    ),
    FlagRequirement::when(
        "kube-proxy",
        Program::KubeProxy,
        &["metrics-bind-address"],
        is_open,
        SAYS,
    ),
];

fn is_local(setting: &Setting<'_>, _: Params<'_>) -> bool {
    matches!(host(&setting.value), "127.0.0.1" | "::1" | "localhost")
}

fn is_open(setting: &Setting<'_>, _: Params<'_>) -> bool {
    matches!(host(&setting.value), "0.0.0.0" | "::")
}

/// Returns the host of an address with an optional port.
fn host(address: &str) -> &str {
    let bare = address.trim_start_matches('[');
    match bare.split_once(']') {
        Some((host, _)) => host,
        None if bare.matches(':').count() == 1 => bare.split(':').next().unwrap_or(bare),
        None => bare,
    }
}

pub(crate) fn check(context: &SetContext) {
    ask(context, DEMANDS);
}
