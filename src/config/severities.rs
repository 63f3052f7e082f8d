//! The severities that the user has configured.

use rustc_hash::FxHashMap;
use seaworthy_base::finding::{Severity, Violation};
use seaworthy_engine::Rule;

use super::file::Configuration;
use super::names::{RuleCase, RuleNames, UnknownWord, part};
use super::setting::RuleSetting;
use super::values::{ConfiguredLevel, WordTable};

/// The severities that the user has set, by rule and case.
#[derive(Clone, Debug, Default)]
pub struct Severities {
    set: FxHashMap<RuleCase, Severity>,
}

impl Severities {
    /// Reads `rules` from a configuration.
    ///
    /// # Errors
    ///
    /// When a selector is unknown. [`Configuration::apply`] reports it first, with its location.
    pub fn new(rules: &[Rule], configuration: &Configuration) -> Result<Self, UnknownWord> {
        let levels = levels(&RuleNames::from_rules(rules), configuration)?.into_iter();
        let set = levels.filter_map(|(part, level)| match level {
            ConfiguredLevel::At(severity) => Some((part, severity)),
            ConfiguredLevel::Off => None,
        });
        Ok(Self { set: set.collect() })
    }

    /// Returns the configured severity of a violation, or else that of its rule.
    #[must_use]
    pub fn of(&self, rule: usize, rules: &[Rule], violation: &Violation) -> Severity {
        let part = part(rule, rules, violation.case.as_deref());
        let set = self.set.get(&part).copied();
        set.unwrap_or_else(|| rules[rule].severity_of(violation))
    }

    /// Whether the user has set a severity.
    pub(super) fn is_set(&self, part: RuleCase) -> bool {
        self.set.contains_key(&part)
    }

    /// The highest severity that a finding of the rule can have.
    #[must_use]
    pub fn highest(&self, rule: usize, rules: &[Rule]) -> Severity {
        let file = &rules[rule].file;
        let cases = file.cases.0.iter().enumerate();
        let cases = cases.map(|(index, (_, case))| (Some(index), case.severity));
        let parts = std::iter::once((None, None)).chain(cases);
        let severities = parts.map(|(case, own)| {
            let set = self.set.get(&(rule, case)).copied();
            set.unwrap_or(own.unwrap_or(file.severity))
        });
        severities.max().unwrap_or(file.severity)
    }
}

/// Returns the configured level of each part. A file takes precedence over the files that it extends, except for enforced rules.
pub(super) fn levels(
    names: &RuleNames<'_>,
    file: &Configuration,
) -> Result<FxHashMap<RuleCase, ConfiguredLevel>, UnknownWord> {
    let mut levels = FxHashMap::default();
    let chain = file.chain();
    for (index, file) in chain.iter().enumerate() {
        let (mut own, enforced) = (FxHashMap::default(), names.enforced(&chain[..index]));
        add_levels(names, &file.rules, &mut own)?;
        levels.extend(own.into_iter().filter(|(part, _)| !enforced.contains(part)));
    }
    Ok(levels)
}

/// Adds the levels of a table. The most specific selector wins; among equals, the last one.
pub(super) fn add_levels(
    names: &RuleNames<'_>,
    table: &WordTable<RuleSetting>,
    levels: &mut FxHashMap<RuleCase, ConfiguredLevel>,
) -> Result<(), UnknownWord> {
    let entries = table.0.iter();
    let mut entries: Vec<_> = entries
        .filter_map(|(word, setting)| Some((word, setting.level?)))
        .collect();
    entries.sort_by_key(|(word, _)| names.reach(&word.text));
    for (word, level) in entries {
        let parts = names.find(&word.text)?.into_iter();
        levels.extend(parts.map(|part| (part, level)));
    }
    Ok(())
}
