//! Settings of the controller manager that harden a cluster.

use super::demand::{FlagRequirement, ask, is_true};
use crate::manifest::Program;
use crate::rule::SetContext;

const DEMANDS: &[FlagRequirement] = &[
    FlagRequirement::when(
        "pod-gc-threshold",
        Program::ControllerManager,
        &["terminated-pod-gc-threshold"],
        |setting, _| setting.value.parse().is_ok_and(|number: i64| number < 1),
        "keeps terminated pods",
    ),
    FlagRequirement::unless(
        "shared-credentials",
        Program::ControllerManager,
        &["use-service-account-credentials"],
        is_true,
        "shares one account",
    ),
    FlagRequirement::absent(
        "root-ca",
        Program::ControllerManager,
        &["root-ca-file"],
        "publishes no CA to pods",
    ),
];

pub(crate) fn check(context: &SetContext) {
    ask(context, DEMANDS);
}
