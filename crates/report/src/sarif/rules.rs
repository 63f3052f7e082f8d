//! A rule as SARIF describes it.

use seaworthy_base::finding::{RuleInfo, Severity};
use serde_json::{Value, json};

use super::results::{capitalised, level, sentence};
use crate::without_empty;

/// GitHub's limit for a description, in characters.
const MAX_DESCRIPTION: usize = 1024;

/// The descriptor of a rule that ran, whether or not it found something.
pub(super) fn rule(rule: &RuleInfo) -> Value {
    without_empty(json!({
        "id": *rule.id,
        "name": pascal_case(&rule.id),
        "shortDescription": {"text": shortened(&sentence(&rule.summary))},
        "fullDescription": {"text": shortened(&full_description(rule))},
        "help": {"text": rule.docs, "markdown": rule.docs},
        "helpUri": rule.url.as_deref(),
        "defaultConfiguration": {"level": level(rule.severity)},
        "properties": properties(rule),
    }))
}

/// Derives the precision from the severity: errors are provable, and `info` findings depend on the situation.
fn properties(rule: &RuleInfo) -> Value {
    let (precision, problem_severity) = match rule.severity {
        Severity::Error => ("very-high", "error"),
        Severity::Warning => ("high", "warning"),
        Severity::Info => ("medium", "recommendation"),
    };
    json!({"tags": [*rule.group], "precision": precision, "problem.severity": problem_severity})
}

/// The first paragraph of the page.
fn full_description(rule: &RuleInfo) -> String {
    // The explanation follows the heading, the title and the line with the severity.
    let skipped = if rule.docs.starts_with("# ") { 3 } else { 0 };
    let first = rule.docs.split("\n\n").nth(skipped).unwrap_or_default();
    let words: Vec<_> = first.split_whitespace().collect();
    if words.is_empty() {
        sentence(&rule.summary)
    } else {
        words.join(" ")
    }
}

fn shortened(text: &str) -> String {
    if text.chars().count() <= MAX_DESCRIPTION {
        return text.to_owned();
    }
    let kept = text.chars().take(MAX_DESCRIPTION - 1);
    kept.chain(['…']).collect()
}

/// `memory-limit-missing` as `MemoryLimitMissing`.
fn pascal_case(id: &str) -> String {
    id.split('-').map(capitalised).collect()
}
