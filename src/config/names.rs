//! Resolves selectors (IDs, cases, groups and profiles) to rules.

use rustc_hash::FxHashSet;
use seaworthy_base::value::near::nearest;
use seaworthy_engine::{Activation, Rule, RuleDefinition, RuleFile};
use seaworthy_rules::has_peer_id;

use super::file::Configuration;
use super::profiles::{Profile, profiles};

/// Every rule by name.
#[derive(Clone, Debug)]
pub(super) struct RuleNames<'r>(Vec<NamedRule<'r>>);

#[derive(Clone, Copy, Debug)]
struct NamedRule<'r> {
    id: &'r str,
    group: &'r str,
    file: &'r RuleFile,
}

/// A rule index and a case index. `None` means the rule's violations that have no case.
pub(super) type RuleCase = (usize, Option<usize>);

/// Returns the part for a violation. An undeclared case counts as the rule itself.
pub(super) fn part(rule: usize, rules: &[Rule], case: Option<&str>) -> RuleCase {
    let cases = &rules[rule].file.cases.0;
    let named = |name: &str| cases.iter().position(|(other, _)| other == name);
    (rule, case.and_then(named))
}

/// The selector for every rule and case.
pub(super) const ALL: &str = "all";

/// An unknown rule, case, group or profile.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("unknown {} `{word}`{}", if *.is_profile { "profile" } else { "rule, case, group or profile" }, .near.as_ref().map(|near| format!("; did you mean `{near}`?")).unwrap_or_default())]
pub struct UnknownWord {
    /// The selector as written.
    pub word: String,
    /// A similar selector to suggest.
    pub near: Option<String>,
    /// Whether only a profile is allowed here.
    pub is_profile: bool,
}

/// How specific a selector is, in ascending order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Specificity {
    All,
    Group,
    Rule,
    Case,
}

impl<'r> RuleNames<'r> {
    pub(super) fn from_rules(rules: &'r [Rule]) -> Self {
        let named = |rule: &'r Rule| NamedRule {
            id: &rule.id,
            group: &rule.group,
            file: &rule.file,
        };
        Self(rules.iter().map(named).collect())
    }

    pub(super) fn from_files(rules: &'r [RuleDefinition]) -> Self {
        let named = |rule: &'r RuleDefinition| NamedRule {
            id: &rule.id,
            group: &rule.group,
            file: &rule.file,
        };
        Self(rules.iter().map(named).collect())
    }

    /// Returns the parts that are enabled by default.
    pub(super) fn default(&self) -> impl Iterator<Item = RuleCase> {
        let is_on = |&(rule, case): &RuleCase| {
            let file = self.0[rule].file;
            let of_case = case.and_then(|case| file.cases.0[case].1.default);
            of_case.unwrap_or(file.default) == Activation::On
        };
        self.parts().filter(is_on)
    }

    /// Resolves an ID, a case (`id/case`), a group, a profile, `default` or `all`.
    pub(super) fn find(&self, word: &str) -> Result<Vec<RuleCase>, UnknownWord> {
        let (id, case) = split(word);
        let found: Vec<_> = match word {
            ALL => self.parts().collect(),
            _ if Profile::named(word).is_some() => self.profile(word)?,
            _ => self
                .parts()
                .filter(|&(rule, part)| match case {
                    Some(case) => {
                        self.0[rule].is_called(id)
                            && part.is_some_and(|part| self.0[rule].file.cases.0[part].0 == case)
                    }
                    None => self.0[rule].is_called(id) || self.0[rule].is_in(id),
                })
                .collect(),
        };
        if found.is_empty() {
            return Err(self.unknown(word));
        }
        Ok(found)
    }

    /// Returns the rules and cases that these files list under `enforce`. Unknown names are reported elsewhere.
    pub(super) fn enforced(&self, files: &[&Configuration]) -> FxHashSet<RuleCase> {
        let selectors = files.iter().flat_map(|file| &file.enforce);
        selectors
            .flat_map(|selector| self.find(&selector.text).unwrap_or_default())
            .collect()
    }

    /// Resolves a profile.
    pub(super) fn profile(&self, word: &str) -> Result<Vec<RuleCase>, UnknownWord> {
        match Profile::named(word) {
            Some(profile) => {
                let is_in = |&(rule, case): &RuleCase| profile.contains_part(self.file(rule), case);
                Ok(self.parts().filter(is_in).collect())
            }
            None => Err(UnknownWord {
                word: word.to_owned(),
                near: near_profile(word).map(str::to_owned),
                is_profile: true,
            }),
        }
    }

    /// The first rule that this ID names.
    pub(super) fn rule(&self, id: &str) -> Option<usize> {
        self.0.iter().position(|rule| rule.is_called(id))
    }

    /// The id of every rule.
    pub(super) fn ids(&self) -> impl Iterator<Item = &'r str> + Clone {
        self.0.iter().map(|rule| rule.id)
    }

    pub(super) fn reach(&self, word: &str) -> Specificity {
        match split(word) {
            (_, Some(_)) => Specificity::Case,
            (ALL | "default", None) => Specificity::All,
            (id, None) if self.rule(id).is_some() => Specificity::Rule,
            _ => Specificity::Group,
        }
    }

    pub(super) fn file(&self, rule: usize) -> &'r RuleFile {
        self.0[rule].file
    }

    pub(super) fn parts(&self) -> impl Iterator<Item = RuleCase> {
        let rules = self.0.iter().enumerate();
        rules.flat_map(|(index, rule)| {
            let cases = (0..rule.file.cases.0.len()).map(Some);
            std::iter::once(None)
                .chain(cases)
                .map(move |case| (index, case))
        })
    }

    fn unknown(&self, word: &str) -> UnknownWord {
        let mut words: Vec<String> = vec![ALL.to_owned()];
        words.extend(profiles().map(|profile| profile.name.to_owned()));
        for rule in &self.0 {
            words.extend([rule.id.to_owned(), rule.group.to_owned()]);
            let cases = rule.file.cases.0.iter();
            words.extend(cases.map(|(case, _)| format!("{}/{case}", rule.id)));
            words.extend(rule.file.profiles.iter().cloned());
        }
        UnknownWord {
            word: word.to_owned(),
            near: nearest(word, words.iter().map(String::as_str)).map(str::to_owned),
            is_profile: false,
        }
    }
}

/// The profile whose name is near the word, or begins with it.
fn near_profile(word: &str) -> Option<&'static str> {
    let mut names = profiles().map(|profile| profile.name);
    let near = nearest(word, names.clone());
    near.or_else(|| names.find(|name| name.starts_with(word)))
}

impl NamedRule<'_> {
    fn is_called(&self, id: &str) -> bool {
        self.id == id
            || self.file.combines.iter().any(|part| part == id)
            || has_peer_id(self.file, id)
    }

    fn is_in(&self, group: &str) -> bool {
        self.group == group || self.file.profiles.iter().any(|profile| profile == group)
    }
}

/// An id, and a case of it.
fn split(word: &str) -> (&str, Option<&str>) {
    word.split_once('/')
        .map_or((word, None), |(id, case)| (id, Some(case)))
}
