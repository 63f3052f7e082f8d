//! Loads the built-in and custom rules.

use std::collections::{HashMap, HashSet};
use std::path::{Path, PathBuf};

use seaworthy_base::finding::Problem;
use seaworthy_engine::{CustomRule, RuleDefinition};
use seaworthy_project::source::{
    DirectoryError, confine_link, read_file, resolved, shown, yaml_files,
};
use seaworthy_rules::embedded::{self};

use super::{Error, fail};
use crate::config::{ConfigError, Configuration, Options, RuleSource};

/// Loads the configuration of the current directory.
pub(super) fn configuration(source: &RuleSource) -> Result<Configuration, Error> {
    let options = Options {
        rules: source.clone(),
        ..Options::default()
    };
    Configuration::for_options(&options).map_err(Error::from)
}

/// The file of every rule, sorted by id.
pub(super) fn files(own: &[CustomRule]) -> Result<Vec<RuleDefinition>, Error> {
    let mut files = embedded::all().map_err(fail)?;
    if !own.is_empty() {
        files.retain(|built_in| own.iter().all(|rule| rule.id != built_in.id));
        files.extend(own.iter().map(CustomRule::entry));
        files.sort_by(|left, right| left.id.cmp(&right.id));
    }
    Ok(files)
}

/// The custom rules, and the configurations that load each one.
#[derive(Default)]
pub(super) struct CustomRules {
    pub(super) rules: Vec<CustomRule>,
    /// The rule IDs of each configuration, starting with the main one.
    known: Vec<HashSet<String>>,
}

impl CustomRules {
    /// Reads the `custom-rules` of each configuration, and the `--rules` directories for all of them. Reports all invalid files
    /// together.
    pub(super) fn read(
        configuration: &Configuration,
        nested: &[Configuration],
        named: &[PathBuf],
    ) -> Result<Self, Error> {
        let mut reading = RuleLoader::default();
        let mut known = Vec::new();
        for configuration in std::iter::once(configuration).chain(nested) {
            let mut ids = HashSet::new();
            for (index, directory) in configuration.rule_directories().iter().enumerate() {
                let refused = |why| {
                    let at_place = configuration.refused_directory(index, &why);
                    at_place.map_or_else(|| fail(&why), Error::from)
                };
                ids.extend(reading.ids_in(directory, false, refused)?);
            }
            known.push(ids);
        }
        for directory in named {
            let ids = reading.ids_in(directory, true, fail)?;
            for known in &mut known {
                known.extend(ids.iter().cloned());
            }
        }
        let own = Self {
            rules: reading.rules,
            known,
        };
        own.checked(reading.problems)
    }

    /// Fails if a rule is invalid or its ID is taken.
    fn checked(self, mut problems: Vec<Problem>) -> Result<Self, Error> {
        if self.rules.is_empty() && problems.is_empty() {
            return Ok(self);
        }
        problems.extend(clashes(&self.rules).map_err(fail)?);
        if problems.is_empty() {
            Ok(self)
        } else {
            Err(ConfigError::Wrong(problems).into())
        }
    }

    /// Whether only other configurations load this rule.
    pub(super) fn is_foreign(&self, configuration: usize, id: &str) -> bool {
        let is_own = self.rules.iter().any(|rule| rule.id == id);
        let known = self.known.get(configuration);
        is_own && known.is_none_or(|known| !known.contains(id))
    }
}

/// The rules and problems found so far.
#[derive(Default)]
struct RuleLoader {
    rules: Vec<CustomRule>,
    problems: Vec<Problem>,
    /// The rule IDs in each directory, by its resolved path.
    directories: HashMap<PathBuf, HashSet<String>>,
}

impl RuleLoader {
    /// The ids of the rules in a directory, which is read once.
    fn ids_in(
        &mut self,
        directory: &Path,
        can_replace: bool,
        unreadable: impl FnOnce(DirectoryError) -> Error,
    ) -> Result<HashSet<String>, Error> {
        let place = resolved(directory);
        if let Some(ids) = self.directories.get(&place) {
            return Ok(ids.clone());
        }
        let mut ids = HashSet::new();
        for file in yaml_files(directory).map_err(unreadable)? {
            match own_rule(directory, &file, can_replace)? {
                Ok(rule) => {
                    ids.insert(rule.id.clone());
                    self.rules.push(rule);
                }
                Err(problem) => self.problems.push(*problem),
            }
        }
        self.directories.insert(place, ids.clone());
        Ok(ids)
    }
}

/// Loads the custom rules of the main configuration and the command line.
pub(super) fn custom_rules(
    configuration: &Configuration,
    named: &[PathBuf],
) -> Result<Vec<CustomRule>, Error> {
    Ok(CustomRules::read(configuration, &[], named)?.rules)
}

/// Reads one rule file.
///
/// Only the command line `can_replace` a built-in rule. In a configured directory, the same name is an accident.
pub(super) fn own_rule(
    directory: &Path,
    file: &Path,
    can_replace: bool,
) -> Result<Result<CustomRule, Box<Problem>>, Error> {
    let path = shown(file);
    let text = confine_link(file)
        .and_then(|()| read_file(file))
        .map_err(|error| fail(format_args!("`{path}` {error}")))?;
    let below = shown(file.strip_prefix(directory).unwrap_or(file));
    if can_replace && let Some(built_in) = embedded::at_path(&resolved(file)) {
        return Ok(CustomRule::replacing(
            &path,
            built_in,
            text,
            seaworthy_rules::check_of(built_in.1),
        ));
    }
    Ok(CustomRule::read(&path, &below, text))
}

/// Reports each rule whose ID is already taken.
pub(super) fn clashes(rules: &[CustomRule]) -> Result<Vec<Problem>, String> {
    let built_in = embedded::all()?;
    let clash = |(index, rule): (usize, &CustomRule)| {
        let known = built_in
            .iter()
            .filter(|_| !rule.replaces_built_in)
            .map(|rule| (&*rule.id, &*rule.group, &rule.file));
        let others = rules[..index].iter();
        let others = others.map(|rule| (&*rule.id, "", &rule.file));
        rule.clash(known.chain(others))
    };
    Ok(rules.iter().enumerate().filter_map(clash).collect())
}
