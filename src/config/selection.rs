//! Which rules and cases run.

use rustc_hash::FxHashSet;
use seaworthy_engine::Rule;

use super::file::Configuration;
use super::names::{ALL, RuleCase, RuleNames, Specificity, UnknownWord, part};
use super::options::Options;
use super::severities::levels;
use super::values::{ConfiguredLevel, Word};

/// Which rules run, and which of their cases.
#[derive(Clone, Debug, Default)]
pub struct Selection {
    chosen: FxHashSet<RuleCase>,
    is_all: bool,
}

/// The rule that runs whatever is selected, unless it is ignored.
const UNREADABLE: &str = "yaml-syntax-error";

impl Selection {
    /// Selects the rules that are enabled by default.
    #[must_use]
    pub fn default_of(rules: &[Rule]) -> Self {
        Self {
            chosen: RuleNames::from_rules(rules).default().collect(),
            is_all: false,
        }
    }

    /// Applies `--select` and `--ignore` to the default rules.
    ///
    /// A selector includes the opt-in parts of its rules. Syntax errors are always reported unless their rule is ignored.
    ///
    /// # Errors
    ///
    /// When a selector is unknown.
    pub fn new(rules: &[Rule], select: &[String], ignore: &[String]) -> Result<Self, UnknownWord> {
        Self::of(rules, &Configuration::default(), &[], select, ignore)
    }

    /// Combines the flags with a configuration.
    ///
    /// `--select` and `--profile` replace the file's selection. A rule that the file disables runs only if `--select` has its
    /// exact ID. `--ignore` disables every rule that is not enforced.
    ///
    /// # Errors
    ///
    /// When a selector is unknown.
    pub fn configured(
        rules: &[Rule],
        configuration: &Configuration,
        options: &Options,
    ) -> Result<Self, UnknownWord> {
        let (profile, select, ignore) = (&options.profile, &options.select, &options.ignore);
        Self::of(rules, configuration, profile, select, ignore)
    }

    fn of(
        rules: &[Rule],
        file: &Configuration,
        profile: &[String],
        select: &[String],
        ignore: &[String],
    ) -> Result<Self, UnknownWord> {
        let names = &RuleNames::from_rules(rules);
        let (profiles, wanted) = if profile.is_empty() && select.is_empty() {
            let (profile, select) = file.selected();
            (texts(profile), texts(select))
        } else {
            (
                split_words(profile).collect(),
                split_words(select).collect(),
            )
        };
        let mut chosen: FxHashSet<RuleCase> = if profiles.is_empty() && wanted.is_empty() {
            names.default().collect()
        } else {
            parts(names, wanted.iter().copied())?.collect()
        };
        for profile in profiles {
            chosen.extend(names.profile(profile)?);
        }
        // No rule can check a file with a syntax error, so it must not pass silently.
        chosen.extend(
            parts(names, std::iter::once(UNREADABLE))
                .into_iter()
                .flatten(),
        );
        let ignored = file.chain().into_iter().flat_map(|file| &file.ignore);
        let ignored = parts(names, ignored.map(|word| &*word.text))?;
        let levels = levels(names, file)?.into_iter();
        let off = levels.filter(|(_, level)| *level == ConfiguredLevel::Off);
        for part in ignored.chain(off.map(|(part, _)| part)) {
            chosen.remove(&part);
        }
        let exact = split_words(select).filter(|word| names.reach(word) >= Specificity::Rule);
        chosen.extend(parts(names, exact)?);
        for part in parts(names, split_words(ignore))? {
            chosen.remove(&part);
        }
        chosen.extend(names.enforced(&file.chain()));
        Ok(Self {
            chosen,
            is_all: wanted.contains(&ALL),
        })
    }

    /// Whether `all` is selected. General rules then also report the problems that specific rules cover.
    #[must_use]
    pub fn is_all(&self) -> bool {
        self.is_all
    }

    /// Disables the rules whose ID matches.
    pub(super) fn leave_out(&mut self, rules: &[Rule], is_foreign: impl Fn(&str) -> bool) {
        self.chosen
            .retain(|(rule, _)| !is_foreign(&rules[*rule].id));
    }

    /// Disables the parts that fail a test.
    pub(super) fn retain(&mut self, is_kept: impl Fn(&RuleCase) -> bool) {
        self.chosen.retain(is_kept);
    }

    /// Whether any part of the rule runs.
    #[must_use]
    pub fn has(&self, rule: usize, rules: &[Rule]) -> bool {
        let cases = (0..rules[rule].file.cases.0.len()).map(Some);
        let mut parts = std::iter::once(None).chain(cases);
        parts.any(|case| self.chosen.contains(&(rule, case)))
    }

    /// Whether every part of the rule runs.
    #[must_use]
    pub fn has_all(&self, rule: usize, rules: &[Rule]) -> bool {
        let cases = (0..rules[rule].file.cases.0.len()).map(Some);
        let mut parts = std::iter::once(None).chain(cases);
        parts.all(|case| self.chosen.contains(&(rule, case)))
    }

    /// Whether this case of the rule is enabled.
    #[must_use]
    pub fn enables(&self, rule: usize, rules: &[Rule], case: Option<&str>) -> bool {
        self.chosen.contains(&part(rule, rules, case))
    }
}

fn texts(words: &[Word]) -> Vec<&str> {
    words.iter().map(|word| &*word.text).collect()
}

fn split_words(words: &[String]) -> impl Iterator<Item = &str> {
    words.iter().map(String::as_str)
}

/// Resolves selectors.
fn parts<'w>(
    names: &RuleNames<'_>,
    words: impl Iterator<Item = &'w str>,
) -> Result<impl Iterator<Item = RuleCase>, UnknownWord> {
    let parts: Result<Vec<_>, _> = words.map(|word| names.find(word)).collect();
    Ok(parts?.into_iter().flatten())
}
