//! The rules that a schema cannot express, one per file: `<group>/<id>.rs`.

/// The rows of `tables/checks/<name>.yaml`, as a constant slice.
macro_rules! table {
    ($name:literal) => {
        include!(concat!(env!("OUT_DIR"), "/table-", $name, ".rs"))
    };
}

pub(crate) mod backup;
mod bootstrap;
pub(crate) mod ceph;
mod changes;
pub(crate) mod control_plane;
mod debugging;
mod deprecation;
mod ecosystem;
mod helm;
mod hygiene;
mod images;
mod kustomize;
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

pub(crate) use secrets::scan::{credentials_by_form, credentials_by_name, secret_data};

use crate::rule::embedded::{self, Embedded};
use crate::rule::{Check, Rule};

/// The function of each coded rule, sorted by id. `build.rs` derives the list from `rules/`.
const CHECKS: &[(&str, Check)] = include!(concat!(env!("OUT_DIR"), "/checks.rs"));

/// Returns all built-in rules, sorted by ID.
///
/// # Errors
/// Fails if a rule is invalid. The rule's tests catch this first.
pub fn rules() -> Result<Vec<Rule>, String> {
    embedded::all()?.into_iter().map(rule).collect()
}

/// Builds one rule, with its function if it is coded.
///
/// # Errors
/// Fails if the rule is invalid.
pub fn rule(rule: Embedded) -> Result<Rule, String> {
    let check = check_of(&rule.id);
    Rule::new(&rule.id, &rule.group, rule.file, check).map_err(|fault| fault.message)
}

/// Like [`rule`], for a rule that is already validated.
///
/// # Errors
/// Fails if its `kinds` are invalid.
pub fn as_written(rule: Embedded) -> Result<Rule, String> {
    let check = check_of(&rule.id);
    Rule::lazy(&rule.id, &rule.group, rule.file, check).map_err(|fault| fault.message)
}

/// The function of the rule with this id, if it is a coded one.
#[must_use]
pub fn check_of(id: &str) -> Option<Check> {
    let index = CHECKS.binary_search_by_key(&id, |(id, _)| id).ok()?;
    Some(CHECKS[index].1)
}
