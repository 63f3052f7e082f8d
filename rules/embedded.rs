//! The files of the built-in rules, which `build.rs` embeds.

use std::path::Path;

use seaworthy_engine::{Check, RuleDefinition, RuleFile};

/// One rule, as `build.rs` writes it.
struct EmbeddedRule {
    id: &'static str,
    group: &'static str,
    /// The file without documentation and examples, as JSON: it loads ten times as fast as YAML.
    json: &'static str,
    /// The whole file.
    yaml: &'static str,
    /// Absent if the file declares the logic.
    check: Option<Check>,
}

/// Sorted by ID.
static RULES: &[EmbeddedRule] = include!(concat!(env!("OUT_DIR"), "/rules.rs"));

/// Every rule without its documentation and examples, sorted by ID.
///
/// # Errors
/// A rule file has an unknown key or an invalid value. The tests of the rules catch this first.
pub fn all() -> Result<Vec<RuleDefinition>, String> {
    let read = |rule: &EmbeddedRule| {
        Ok(RuleDefinition {
            id: rule.id.to_owned(),
            group: rule.group.to_owned(),
            file: serde_json::from_str(rule.json).or_else(|error| {
                // The YAML file gives the better message: it has lines.
                whole(rule.id).and(Err(format!("{}: {error}", rule.path())))
            })?,
        })
    };
    RULES.iter().map(read).collect()
}

/// Returns a rule file with its documentation and examples.
///
/// # Errors
/// There is no such rule, or its file is invalid.
pub fn whole(id: &str) -> Result<RuleFile, String> {
    let rule = find(id).ok_or_else(|| format!("unknown rule `{id}`"))?;
    seaworthy_engine::read_rule_file(rule.yaml).map_err(|error| format!("{}: {error}", rule.path()))
}

/// Whether a built-in rule has this ID.
#[must_use]
pub fn has(id: &str) -> bool {
    find(id).is_some()
}

/// The group and the ID of the built-in rule, if the path ends in its `<group>/<id>.yaml`.
#[must_use]
pub fn at_path(path: &Path) -> Option<(&'static str, &'static str)> {
    let rule = find(path.file_stem()?.to_str()?)?;
    path.parent()?
        .ends_with(rule.group)
        .then_some((rule.group, rule.id))
}

/// The function of the rule with this ID, unless its file declares the logic.
#[must_use]
pub fn check_of(id: &str) -> Option<Check> {
    find(id)?.check
}

fn find(id: &str) -> Option<&'static EmbeddedRule> {
    let index = RULES.binary_search_by_key(&id, |rule| rule.id).ok()?;
    Some(&RULES[index])
}

impl EmbeddedRule {
    fn path(&self) -> String {
        format!("rules/{}/{}.yaml", self.group, self.id)
    }
}
