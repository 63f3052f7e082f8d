//! Reports `ignore` entries of the configuration that are invalid, expired or unused.

use seaworthy_base::finding::{Finding, ResolvedLocation};

use super::Linter;
use super::directives::{self, UNUSED};
use super::finding_builder::bare_finding;
use crate::config::{AcceptedWord, IgnoreEntry, Policy};

/// Reports every selector as unused that could be. The report builder drops the findings for those that were used.
pub(super) fn findings(linter: &Linter<'_>) -> Vec<Finding> {
    let policies = linter.policies.iter();
    let all = policies.flat_map(|policy| policy.accepted().map(move |accepted| (policy, accepted)));
    all.flat_map(|(policy, accepted)| unused_ignore_findings(linter, policy, accepted))
        .collect()
}

fn unused_ignore_findings(
    linter: &Linter<'_>,
    policy: &Policy,
    accepted: &IgnoreEntry,
) -> Vec<Finding> {
    let until = accepted.until.as_ref();
    if let Some((_, place)) = until.filter(|_| accepted.is_expired(linter.today)) {
        let message = format!("suppression expired after `{}`", marked(place));
        return finding(linter, policy, place, ("expired", message), None)
            .into_iter()
            .collect();
    }
    let words = accepted.words.iter();
    words
        .filter_map(|word| check_selector(linter, policy, word, accepted.is_whole))
        .collect()
}

fn check_selector(
    linter: &Linter<'_>,
    policy: &Policy,
    word: &AcceptedWord,
    is_whole: bool,
) -> Option<Finding> {
    let text = &word.text;
    if let Some(unknown) = &word.unknown {
        let message = format!("unknown rule, case or group `{text}`");
        let near = unknown.near.as_ref();
        let help = near.map(|near| format!("did you mean `{near}`?"));
        return finding(linter, policy, &word.place, ("unknown", message), help);
    }
    // If the rule did not run, we cannot know whether the suppression is unused.
    let all_ran = word
        .rules()
        .all(|rule| policy.selection.has_all(rule, linter.rules));
    if !is_whole || !all_ran {
        return None;
    }
    let message = format!("unused suppression: `{text}` reports nothing here");
    finding(linter, policy, &word.place, (UNUSED, message), None)
}

fn finding(
    linter: &Linter<'_>,
    policy: &Policy,
    place: &ResolvedLocation,
    (case, message): (&str, String),
    help: Option<String>,
) -> Option<Finding> {
    let rule = directives::rule(linter)?;
    let is_wanted = policy.selection.enables(rule, linter.rules, Some(case));
    let violation = directives::violation(seaworthy_base::span::Location::default(), case, message);
    let severity = policy.severities.of(rule, linter.rules, &violation);
    is_wanted.then(|| Finding {
        case: Some(case.into()),
        help: help.map(Into::into),
        ..bare_finding(linter, rule, violation, severity, place.clone())
    })
}

/// The text at a location.
fn marked(place: &ResolvedLocation) -> &str {
    let excerpt = &place.excerpt;
    let [start, end] =
        [place.start.byte, place.end.byte].map(|byte| byte.saturating_sub(excerpt.start) as usize);
    excerpt.text.get(start..end).unwrap_or_default()
}
