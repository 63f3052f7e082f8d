//! Groups the findings of one topic in one object, such as all access that a workload has to its node.
//!
//! A new topic needs only the `topic` key in its rule files.

use std::cmp::Reverse;
use std::collections::HashMap;

use seaworthy_base::finding::{Finding, ObjectName, Related, ResolvedLocation, Severity};

use super::{snippet, title};

/// A finding, and those that are printed with it.
pub(super) struct TopicGroup<'a> {
    /// The first finding with the highest severity. Its location and message head the entry.
    pub(super) lead: &'a Finding,
    /// The others, the worst first.
    pub(super) others: Vec<&'a Finding>,
}

/// Other findings of a topic with the same location and severity, printed on one line.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct GroupedFindings<'a> {
    pub(super) severity: Severity,
    /// Rules, with their cases.
    pub(super) titles: Vec<String>,
    pub(super) place: &'a ResolvedLocation,
    pub(super) message: String,
}

impl<'a> TopicGroup<'a> {
    /// A topic of one finding.
    pub(super) const fn of(lead: &'a Finding) -> Self {
        Self {
            lead,
            others: Vec::new(),
        }
    }

    /// Every finding.
    pub(super) fn findings(&self) -> impl Iterator<Item = &'a Finding> + Clone {
        std::iter::once(self.lead).chain(self.others.iter().copied())
    }

    /// Whether a location is that of the lead finding.
    pub(super) fn is_at_lead(&self, place: &ResolvedLocation) -> bool {
        is_same(place, &self.lead.place)
    }

    /// The others, one for each place and severity.
    pub(super) fn also(&self) -> Vec<GroupedFindings<'a>> {
        let together = |left: &&'a Finding, right: &&'a Finding| {
            left.severity == right.severity && is_same(&left.place, &right.place)
        };
        let groups = self.others.chunk_by(together);
        let also = groups.filter_map(|group| {
            let first = group.first()?;
            let mut titles: Vec<_> = group.iter().map(|other| title(other)).collect();
            titles.dedup();
            let mut said: Vec<_> = group.iter().map(|other| &*other.message).collect();
            said.dedup();
            Some(GroupedFindings {
                severity: first.severity,
                titles,
                place: &first.place,
                message: said.join("; "),
            })
        });
        also.collect()
    }

    /// Labels for the other findings that are visible in the snippet of the lead finding.
    pub(super) fn near(&self) -> impl Iterator<Item = Related> {
        let first = &self.lead.place;
        let is_near = |place: &ResolvedLocation| {
            let lines = place.start.line.abs_diff(first.start.line) as usize;
            place.path == first.path && lines <= snippet::CONTEXT && !is_same(place, first)
        };
        let near = self
            .others
            .iter()
            .filter(move |other| is_near(&other.place));
        near.map(|other| Related {
            place: other.place.clone(),
            message: match other.place.start.line {
                line if line == first.start.line => String::new(),
                _ => title(other),
            },
        })
    }
}

/// Groups findings by topic and object. Each group takes the position of its lead finding.
pub(super) fn gather<'a>(findings: &[&'a Finding]) -> Vec<TopicGroup<'a>> {
    let mut groups: HashMap<TopicKey<'a>, Vec<&'a Finding>> = HashMap::new();
    for finding in findings {
        if let Some(key) = key(finding) {
            groups.entry(key).or_default().push(finding);
        }
    }
    for group in groups.values_mut() {
        group.sort_by_key(|finding| Reverse(finding.severity));
    }
    let topic = |finding: &&'a Finding| match key(finding).and_then(|key| groups.get(&key)) {
        None => Some(TopicGroup::of(finding)),
        Some(group) => {
            let (lead, others) = group.split_first()?;
            std::ptr::eq(*lead, *finding).then(|| TopicGroup {
                others: others.to_vec(),
                ..TopicGroup::of(lead)
            })
        }
    };
    findings.iter().filter_map(topic).collect()
}

fn is_same(left: &ResolvedLocation, right: &ResolvedLocation) -> bool {
    left.path == right.path && left.span() == right.span()
}

/// Topic, file and object. An object without a name could be any.
type TopicKey<'a> = (&'a str, &'a str, &'a ObjectName);

fn key(finding: &Finding) -> Option<TopicKey<'_>> {
    let object = finding.object.as_deref()?;
    let is_separate = finding.hidden.is_some() || object.name.is_empty();
    let topic = finding.topic.as_deref().filter(|_| !is_separate)?;
    Some((topic, &finding.place.path, object))
}
