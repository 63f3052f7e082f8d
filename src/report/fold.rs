//! Collapses long runs of similar findings.

use std::collections::{BTreeSet, HashMap};

use super::{title, topic::Topic};
use crate::finding::{Finding, Severity};

/// How many similar findings are shown.
const SHOWN: usize = 3;

/// An entry of the list.
pub(super) enum Item<'t, 'a> {
    /// A finding, in full, with those of its topic.
    Topic(&'t Topic<'a>),
    /// The similar findings that are not shown.
    CollapsedFindings(CollapsedFindings),
}

/// Findings that are similar to those above.
pub(super) struct CollapsedFindings {
    /// The number of entries.
    pub(super) count: usize,
    /// In how many files.
    pub(super) files: usize,
}

/// The key of similar findings: rule and case, severity, and the message without its names.
type Cause = (String, Severity, String);

/// Keeps the first few similar findings, followed by the number of the others.
///
/// A single remaining finding is shown, because the note would also take a line.
pub(super) fn fold<'t, 'a>(topics: &'t [Topic<'a>]) -> Vec<Item<'t, 'a>> {
    let mut groups: HashMap<Cause, Vec<&Topic<'_>>> = HashMap::new();
    for topic in topics {
        groups.entry(cause(topic.lead)).or_default().push(topic);
    }
    let mut seen: HashMap<Cause, usize> = HashMap::new();
    let mut items = Vec::new();
    for topic in topics {
        let cause = cause(topic.lead);
        let group = groups.get(&cause).map_or(&[][..], Vec::as_slice);
        let rest = match group.get(SHOWN..) {
            Some(rest) if rest.len() > 1 => rest,
            _ => &[],
        };
        let count = seen.entry(cause).or_default();
        *count += 1;
        if *count <= group.len() - rest.len() {
            items.push(Item::Topic(topic));
        }
        if *count == SHOWN && !rest.is_empty() {
            items.push(Item::CollapsedFindings(more(rest)));
        }
    }
    items
}

fn more(topics: &[&Topic<'_>]) -> CollapsedFindings {
    let findings = topics.iter().flat_map(|topic| topic.findings());
    let paths = findings.map(|finding| &*finding.place.path);
    CollapsedFindings {
        count: topics.len(),
        files: paths.collect::<BTreeSet<_>>().len(),
    }
}

fn cause(finding: &Finding) -> Cause {
    let words = finding.message.split('`').step_by(2);
    (
        title(finding),
        finding.severity,
        words.collect::<Vec<_>>().join("`"),
    )
}
