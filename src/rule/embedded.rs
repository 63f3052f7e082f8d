//! The built-in rules, which `build.rs` embeds.

use serde::Deserialize;

use super::{RuleFile, read};

/// A rule file with its ID and group.
#[derive(Clone, Debug, Deserialize)]
pub struct Embedded {
    /// The name of the file.
    pub id: String,
    /// The name of the directory.
    pub group: String,
    /// The file, without documentation and examples.
    pub file: RuleFile,
}

/// The id, the group and the text of every rule, sorted by id.
const PAGES: &[(&str, &str, &str)] = include!(concat!(env!("OUT_DIR"), "/pages.rs"));

/// Every rule, sorted by id.
///
/// # Errors
/// Only if the binary is damaged: `build.rs` has validated the data.
pub fn all() -> Result<Vec<Embedded>, String> {
    let packed = include_str!(concat!(env!("OUT_DIR"), "/rules.json"));
    serde_json::from_str(packed).map_err(|error| format!("the built-in rules are damaged: {error}"))
}

/// Whether a built-in rule has this ID.
#[must_use]
pub fn has(id: &str) -> bool {
    place(id).is_ok()
}

/// The group and the id of the built-in rule, if the path ends in its `<group>/<id>.yaml`.
#[must_use]
pub fn at_path(path: &std::path::Path) -> Option<(&'static str, &'static str)> {
    let (id, group, _) = PAGES[place(path.file_stem()?.to_str()?).ok()?];
    path.parent()?.ends_with(group).then_some((group, id))
}

/// The index of a rule in `PAGES`.
fn place(id: &str) -> Result<usize, usize> {
    PAGES.binary_search_by(|(other, ..)| (*other).cmp(id))
}

/// Returns a rule file with its documentation and examples.
///
/// # Errors
/// When there is no such rule.
pub fn whole(id: &str) -> Result<RuleFile, String> {
    let (.., text) = place(id)
        .map(|index| PAGES[index])
        .map_err(|_| format!("unknown rule `{id}`"))?;
    read::read(text).map_err(|fault| format!("the page of `{id}` is damaged: {fault}"))
}
