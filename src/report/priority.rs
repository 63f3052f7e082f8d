//! Puts the most important findings first, and lists copies of an object once.

use std::cmp::Reverse;

use rustc_hash::FxHashMap;

use super::topic::Topic;

/// A list of at most this many entries fits on a screen, and stays in the order of the files.
const SHORT: usize = 10;

/// The rules whose equal messages call for one decision, however many objects they concern.
const ONE_DECISION: [&str; 2] = ["api-version-removed", "backup-target-in-cluster"];

/// In a long list, merges entries that report the same about the same object in different files.
pub(super) fn merge_copies(topics: Vec<Topic<'_>>) -> Vec<Topic<'_>> {
    if topics.len() <= SHORT {
        return topics;
    }
    let mut merged: Vec<Topic<'_>> = Vec::new();
    let mut first = FxHashMap::default();
    for topic in topics {
        let lead = topic.lead;
        let object = lead
            .object
            .as_deref()
            .filter(|object| !object.name.is_empty() && lead.suppressed.is_none());
        let original = object.and_then(|object| {
            let findings = topic
                .findings()
                .map(|finding| (&finding.rule, finding.severity, &finding.message));
            let key = (
                &object.kind,
                (!ONE_DECISION.contains(&&*lead.rule)).then_some(&object.name),
                &lead.pointer,
                findings.collect::<Vec<_>>(),
            );
            let index = *first.entry(key).or_insert(merged.len());
            merged.get_mut(index)
        });
        match original {
            Some(original) if original.lead.place.path != lead.place.path => {
                original.copies.push(&lead.place)
            }
            _ => merged.push(topic),
        }
    }
    merged
}

/// Sorts a long list by severity and urgency. Among equals, a rare rule comes before one that repeats many times.
pub(super) fn sort(topics: &mut [Topic<'_>]) {
    if topics.len() <= SHORT {
        return;
    }
    let mut counts: FxHashMap<&str, usize> = FxHashMap::default();
    for topic in &*topics {
        *counts.entry(&topic.lead.rule).or_default() += 1;
    }
    topics.sort_by_cached_key(|topic| {
        let lead = topic.lead;
        (
            Reverse(lead.severity),
            urgency(&lead.group),
            counts[&*lead.rule],
            &*lead.rule,
        )
    });
}

/// Exposure to attackers comes first, then what is broken or loses data, then tuning.
fn urgency(group: &str) -> u8 {
    match group {
        "changes" | "network" | "secrets" => 0,
        "control-plane" | "rbac" | "security" => 1,
        "debugging" | "hygiene" | "images" | "reliability" | "resources" => 3,
        _ => 2,
    }
}
