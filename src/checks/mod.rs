//! The rules that a schema cannot express, one function a file, `<group>/<id>.rs`.

pub(crate) mod backup;
mod bootstrap;
pub(crate) mod ceph;
pub(crate) mod control_plane;
mod debugging;
mod deprecation;
mod ecosystem;
mod helm;
mod hygiene;
mod images;
pub(crate) mod monitoring;
mod network;
mod rbac;
mod references;
pub(crate) mod registry;
mod reliability;
mod resources;
mod schema;
mod secrets;
mod security;
mod storage;

use crate::rule::embedded::{self, Embedded};
use crate::rule::{Check, Rule};

/// The function of each coded rule, sorted by id. `build.rs` derives the list from `rules/`.
const CHECKS: &[(&str, Check)] = include!(concat!(env!("OUT_DIR"), "/checks.rs"));

/// Every rule there is, sorted by id: each file of `rules/`, with its function if it is a coded one.
///
/// # Errors
/// What is wrong with a rule; its file's test finds it first.
pub fn rules() -> Result<Vec<Rule>, String> {
    embedded::all()?.into_iter().map(rule).collect()
}

/// One rule, with its function if it is a coded one.
///
/// # Errors
/// What is wrong with it.
pub fn rule(rule: Embedded) -> Result<Rule, String> {
    let check = check_of(&rule.id);
    Rule::new(&rule.id, &rule.group, rule.file, check).map_err(|fault| fault.message)
}

/// As [`rule`], for one as it was written, which has been read before: a built-in one by its tests, the user's own as it came in.
///
/// # Errors
/// What is wrong with its `kinds`.
pub fn as_written(rule: Embedded) -> Result<Rule, String> {
    let check = check_of(&rule.id);
    Rule::unread(&rule.id, &rule.group, rule.file, check).map_err(|fault| fault.message)
}

/// The function of the rule with this id, if it is a coded one.
#[must_use]
pub fn check_of(id: &str) -> Option<Check> {
    let index = CHECKS.binary_search_by_key(&id, |(id, _)| id).ok()?;
    Some(CHECKS[index].1)
}
