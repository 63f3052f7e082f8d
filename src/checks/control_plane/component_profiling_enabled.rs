//! Profiling endpoints, which are on by default.

use super::demand::{FlagRequirement, ask, is_false};
use crate::manifest::Program;
use crate::rule::SetContext;

const FLAGS: &[&str] = &["profiling", "config"];

const SAYS: &str = "has profiling enabled";

const DEMANDS: &[FlagRequirement] = &[
    FlagRequirement::unless("apiserver", Program::ApiServer, FLAGS, is_false, SAYS),
    FlagRequirement::unless(
        "controller-manager",
        Program::ControllerManager,
        FLAGS,
        is_false,
        SAYS,
    ),
    FlagRequirement::unless("scheduler", Program::Scheduler, FLAGS, is_false, SAYS),
];

pub(crate) fn check(context: &SetContext) {
    ask(context, DEMANDS);
}
