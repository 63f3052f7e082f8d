//! Profiling endpoints, which are on by default.

use super::demand::{FlagRequirement, ask, is_false};
use crate::finding::Violation;
use crate::manifest::{ObjectSet, Program};
use crate::rule::Params;

const FLAGS: &[&str] = &["profiling", "config"];

const SAYS: &str = "serves profiles of itself";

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

pub(super) fn check(set: &ObjectSet<'_>, params: Params<'_>, out: &mut Vec<Violation>) {
    ask(set, DEMANDS, params, out);
}
