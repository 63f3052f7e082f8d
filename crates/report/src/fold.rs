//! Makes a long list short for people: first by object, then by rule.

use std::cmp::Reverse;
use std::collections::{BTreeSet, HashMap};
use std::fmt;

use seaworthy_base::finding::Report;

use super::topic::{self, TopicGroup};
use super::{View, counted, shown, title};

/// A list of at most this many entries fits on a screen. It stays whole, and in the order of the files.
const SHORT: usize = 10;

/// How many entries of one rule a longer list has.
const SHOWN: usize = 3;

/// An entry of the list.
pub(super) enum FoldedItem<'a> {
    /// A finding, with the others of its topic in the same object.
    Topic(TopicGroup<'a>),
    /// The remaining entries of the rule above.
    More(More),
}

/// The findings that are folded away.
pub(super) struct More {
    findings: usize,
    files: usize,
}

/// Returns the entries. A long list starts with the errors, and within each severity with the rules that report least.
pub(super) fn fold<'a>(report: &'a Report, view: &View) -> Vec<FoldedItem<'a>> {
    let findings: Vec<_> = shown(report, view).collect();
    if view.all {
        return findings
            .into_iter()
            .map(TopicGroup::of)
            .map(FoldedItem::Topic)
            .collect();
    }
    let topics = topic::gather(&findings);
    if topics.len() <= SHORT {
        return topics.into_iter().map(FoldedItem::Topic).collect();
    }
    let mut by_rule: HashMap<_, Vec<_>> = HashMap::new();
    for topic in topics {
        let reason = topic
            .lead
            .hidden
            .as_ref()
            .map(|hidden| hidden.reason().name());
        let key = (reason, Reverse(topic.lead.severity), title(topic.lead));
        by_rule.entry(key).or_default().push(topic);
    }
    let mut by_rule = Vec::from_iter(by_rule);
    by_rule.sort_by_cached_key(|((reason, severity, title), topics)| {
        (*reason, *severity, topics.len(), title.clone())
    });
    let mut items = Vec::new();
    for (_, mut topics) in by_rule {
        // A single remaining entry is shown, because the note would also take a line.
        let rest = topics.split_off(if topics.len() > SHOWN + 1 {
            SHOWN
        } else {
            topics.len()
        });
        items.extend(topics.into_iter().map(FoldedItem::Topic));
        let paths: Vec<_> = rest
            .iter()
            .flat_map(TopicGroup::findings)
            .map(|finding| &finding.place.path)
            .collect();
        let more = More {
            findings: paths.len(),
            files: BTreeSet::from_iter(paths).len(),
        };
        items.extend((more.findings > 0).then_some(FoldedItem::More(more)));
    }
    items
}

impl fmt::Display for More {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            out,
            "… and {} more like this in {} (--all shows them)",
            self.findings,
            counted(self.files, "file")
        )
    }
}
