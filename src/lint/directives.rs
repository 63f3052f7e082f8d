//! What is wrong with the comments and annotations that silence findings, said when all else is said.

use std::sync::Arc;

use rustc_hash::FxHashSet;

use super::Linter;
use super::file_policy::SetPolicies;
use crate::config::Policy;
use crate::finding::{Finding, Violation};
use crate::rule::{Rule, RuleViolation, violation_at};
use crate::span::Location;
use crate::suppress::{self, Directive, RuleSelector};
use crate::value::{Date, near::nearest};

/// The rule about them.
const ID: &str = "suppression-ineffective";
/// The case of a word that no finding needed.
pub(super) const UNUSED: &str = "unused";

/// A word that silenced something: the path it stands in, and its first byte.
pub(super) type Used = (Arc<str>, u32);

/// A mark, and which of its words have silenced something.
#[derive(Clone, Debug)]
pub(super) struct TrackedDirective {
    pub(super) mark: Directive,
    used: Vec<bool>,
    is_in_template: bool,
}

impl TrackedDirective {
    pub(super) fn new(mark: Directive) -> Self {
        let used = vec![false; mark.words.len()];
        Self {
            mark,
            used,
            is_in_template: false,
        }
    }

    /// It never counts as unused: it might be needed with other values.
    pub(super) fn in_template(mark: Directive) -> Self {
        Self {
            used: vec![true; mark.words.len()],
            mark,
            is_in_template: true,
        }
    }

    /// Whether it silences the violation today; remembers by which words.
    pub(super) fn silences(
        &mut self,
        rule: &Rule,
        violation: &Violation,
        covered: &[Location],
        today: Date,
    ) -> bool {
        if self.mark.is_expired(today) {
            return false;
        }
        let mut silences = false;
        for word in self.mark.silencing(rule, violation, covered) {
            self.used[word] = true;
            silences = true;
        }
        silences
    }

    pub(super) fn used_words(&self) -> impl Iterator<Item = &RuleSelector> {
        let words = self.mark.words.iter().zip(&self.used);
        words.filter(|(_, used)| **used).map(|(word, _)| word)
    }
}

/// Whether a finding calls a word useless that silences something in another set.
pub(super) fn is_used_elsewhere(finding: &Finding, used: &FxHashSet<Used>) -> bool {
    let is_unused = *finding.rule == *ID && finding.case.as_deref() == Some(UNUSED);
    is_unused && used.contains(&(finding.place.path.clone(), finding.place.start.byte))
}

/// What is wrong with our own marks; those of other linters are theirs to judge.
pub(super) fn violations(
    linter: &Linter<'_>,
    governed: &SetPolicies<'_>,
    marks: Vec<TrackedDirective>,
) -> Vec<RuleViolation> {
    let Some(rule) = rule(linter) else {
        return Vec::new();
    };
    let own = marks.iter().filter(|judged| judged.mark.peer.is_none());
    // The files that rendered text comes from are checked in their own sets.
    let is_in_origin = |at: Location| {
        governed
            .map
            .owner(at.source)
            .is_some_and(|text| text.source != at.source)
    };
    let own = own.filter(|judged| judged.is_in_template || !is_in_origin(judged.mark.location));
    let found = own.flat_map(|judged| {
        let policy = governed.at(judged.mark.location).policy;
        of_mark(linter, policy, judged)
    });
    found.map(|violation| (rule, violation)).collect()
}

/// The place of the rule about what silences.
pub(super) fn rule(linter: &Linter<'_>) -> Option<usize> {
    linter.rules.iter().position(|rule| *rule.id == *ID)
}

fn of_mark(linter: &Linter<'_>, policy: &Policy, judged: &TrackedDirective) -> Vec<Violation> {
    let mark = &judged.mark;
    let until = mark
        .until
        .as_ref()
        .filter(|_| mark.is_expired(linter.today));
    if let Some(until) = until {
        let (case, message) = match until.date {
            Some(_) => (
                "expired",
                format!("suppression expired after `{}`", until.text),
            ),
            None => (
                "no-date",
                format!(
                    "suppression has the invalid date `{}`; use the form `2030-12-31`",
                    until.text
                ),
            ),
        };
        return vec![violation(mark.location, case, message)];
    }
    if mark.words.is_empty() {
        let message = "suppression names no rule; write `# seaworthy: ignore[rule-id] reason`";
        return vec![violation(mark.location, "unknown", message.to_owned())];
    }
    let words = mark.words.iter().zip(&judged.used);
    words
        .filter_map(|(word, used)| of_word(linter, policy, (mark, word), *used))
        .collect()
}

fn of_word(
    linter: &Linter<'_>,
    policy: &Policy,
    (mark, word): (&Directive, &RuleSelector),
    used: bool,
) -> Option<Violation> {
    let at = Location {
        span: word.span,
        ..mark.location
    };
    let text = &word.text;
    let named = |rule: &Rule| suppress::names(text, rule);
    if !linter.rules.iter().any(named) && !is_own_rule(text) {
        let ids = linter.rules.iter().map(|rule| &*rule.id);
        let help = nearest(text, ids).map(|near| format!("did you mean `{near}`?"));
        let message = format!("unknown rule, case or group `{text}`");
        return Some(Violation {
            help,
            ..violation(at, "unknown", message)
        });
    }
    let rules = linter.rules.iter().enumerate();
    let mut named = rules.filter(|(_, rule)| named(rule));
    // Of a rule that did not run nobody knows what it would have said.
    let all_ran = named.all(|(rule, _)| policy.selection.has_all(rule, linter.rules));
    let is_useless = !used && all_ran && !is_own_rule(text);
    is_useless.then(|| {
        violation(
            at,
            UNUSED,
            format!("unused suppression: `{text}` reports nothing here"),
        )
    })
}

/// Whether a word names the rule about marks, which is not judged by itself.
fn is_own_rule(word: &str) -> bool {
    word.split('/').next() == Some(ID)
}

/// What is wrong at a place.
pub(super) fn violation(at: Location, case: &str, message: String) -> Violation {
    Violation {
        case: Some(case.into()),
        ..violation_at(at, message)
    }
}
