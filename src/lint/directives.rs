//! Reports suppressions that are invalid, expired or unused. Runs last, when it is known which ones were used.

use std::sync::Arc;

use rustc_hash::FxHashSet;
use seaworthy_base::finding::{Finding, Violation};
use seaworthy_base::span::Location;
use seaworthy_base::value::Date;
use seaworthy_base::value::near::nearest;
use seaworthy_engine::{Rule, RuleViolation, violation_at};

use super::Linter;
use super::file_policy::SetPolicies;
use crate::config::Policy;
use crate::suppress::{self, Directive, RuleSelector};

/// The rule that reports them.
const ID: &str = "suppression-ineffective";
/// The case for a selector that suppressed nothing.
pub(super) const UNUSED: &str = "unused";

/// A selector that suppressed a finding: its file and its first byte.
pub(super) type Used = (Arc<str>, u32);

/// A directive, and which of its selectors were used.
#[derive(Clone, Debug)]
pub(super) struct TrackedDirective {
    pub(super) directive: Directive,
    used: Vec<bool>,
    is_in_template: bool,
}

impl TrackedDirective {
    pub(super) fn new(directive: Directive) -> Self {
        let used = vec![false; directive.words.len()];
        Self {
            directive,
            used,
            is_in_template: false,
        }
    }

    /// It never counts as unused: it might be needed with other values.
    pub(super) fn in_template(directive: Directive) -> Self {
        Self {
            used: vec![true; directive.words.len()],
            directive,
            is_in_template: true,
        }
    }

    /// Returns whether it suppresses the violation today, and records the selectors that do.
    pub(super) fn suppresses(
        &mut self,
        rule: &Rule,
        violation: &Violation,
        covered: &[Location],
        today: Date,
    ) -> bool {
        if self.directive.is_expired(today) {
            return false;
        }
        let mut suppresses = false;
        for word in self.directive.silencing(rule, violation, covered) {
            self.used[word] = true;
            suppresses = true;
        }
        suppresses
    }

    pub(super) fn used_selectors(&self) -> impl Iterator<Item = &RuleSelector> {
        let words = self.directive.words.iter().zip(&self.used);
        words.filter(|(_, used)| **used).map(|(word, _)| word)
    }
}

/// Whether a finding reports a selector as unused that another set used.
pub(super) fn is_used_elsewhere(finding: &Finding, used: &FxHashSet<Used>) -> bool {
    let is_unused = *finding.rule == *ID && finding.case.as_deref() == Some(UNUSED);
    is_unused && used.contains(&(finding.place.path.clone(), finding.place.start.byte))
}

/// Checks the directives of seaworthy. Those for other linters are not checked.
pub(super) fn violations(
    linter: &Linter<'_>,
    policies: &SetPolicies<'_>,
    marks: Vec<TrackedDirective>,
) -> Vec<RuleViolation> {
    let Some(rule) = rule(linter) else {
        return Vec::new();
    };
    let own = marks
        .iter()
        .filter(|tracked| tracked.directive.peer.is_none());
    // The files that rendered text comes from are checked in their own sets.
    let is_in_origin = |at: Location| {
        policies
            .map
            .owner(at.source)
            .is_some_and(|text| text.source != at.source)
    };
    let own =
        own.filter(|tracked| tracked.is_in_template || !is_in_origin(tracked.directive.location));
    let found = own.flat_map(|tracked| {
        let policy = policies.at(tracked.directive.location).policy;
        check_directive(linter, policy, tracked)
    });
    found.map(|violation| (rule, violation)).collect()
}

/// The index of the rule that reports directives.
pub(super) fn rule(linter: &Linter<'_>) -> Option<usize> {
    linter.rules.iter().position(|rule| *rule.id == *ID)
}

fn check_directive(
    linter: &Linter<'_>,
    policy: &Policy,
    tracked: &TrackedDirective,
) -> Vec<Violation> {
    let directive = &tracked.directive;
    let until = directive
        .until
        .as_ref()
        .filter(|_| directive.is_expired(linter.today));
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
        return vec![violation(directive.location, case, message)];
    }
    if directive.words.is_empty() {
        let message = "suppression names no rule; write `# seaworthy: ignore[rule-id] reason`";
        return vec![violation(directive.location, "unknown", message.to_owned())];
    }
    let words = directive.words.iter().zip(&tracked.used);
    words
        .filter_map(|(word, used)| check_selector(linter, policy, (directive, word), *used))
        .collect()
}

fn check_selector(
    linter: &Linter<'_>,
    policy: &Policy,
    (directive, word): (&Directive, &RuleSelector),
    used: bool,
) -> Option<Violation> {
    let at = Location {
        span: word.span,
        ..directive.location
    };
    let text = &word.text;
    let named = |rule: &Rule| suppress::names(text, rule);
    if !linter.rules.iter().any(named) && !is_custom_rule(text) {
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
    // If the rule did not run, we cannot know whether the suppression is unused.
    let all_ran = named.all(|(index, rule)| {
        policy.selection.has_all(index, linter.rules) && *rule.group != *super::history::RULE_GROUP
    });
    let is_useless = !used && all_ran && !is_custom_rule(text);
    is_useless.then(|| {
        violation(
            at,
            UNUSED,
            format!("unused suppression: `{text}` reports nothing here"),
        )
    })
}

/// Whether a selector refers to this rule, which does not report its own suppressions.
fn is_custom_rule(word: &str) -> bool {
    word.split('/').next() == Some(ID)
}

/// Creates a violation of one case.
pub(super) fn violation(at: Location, case: &str, message: String) -> Violation {
    Violation {
        case: Some(case.into()),
        ..violation_at(at, message)
    }
}
