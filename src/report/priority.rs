//! Puts the most important findings first, and lists copies of an object once.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use rustc_hash::FxHashMap;

use super::topic::Topic;
use crate::finding::{Finding, Severity};

/// A list of at most this many entries fits on a screen, and stays in the order of the files.
const SHORT: usize = 10;

/// What is repeated more often than this is a habit, not separate mistakes.
const HABIT: usize = 3;

/// The rules whose warnings call for one decision, however many objects they concern. That is also true of a rule
/// that fills more than a screen, unless each workload needs its own value.
const ONE_DECISION: &[&str] = &[
    "annotation-deprecated",
    "backup-key-in-cluster",
    "backup-suspended",
    "backup-target-in-cluster",
    "capability-unknown",
    "chart-default-credential",
    "field-deprecated",
    "host-path-volume",
    "ingress-tls-missing",
    "kubernetes-version-unsupported",
    "monitor-not-selected",
    "node-daemon-evictable",
    "node-local-storage-unreplicated",
    "persistent-volume-host-path",
    "placeholder-value",
    "rbac-default-service-account-bound",
    "selector-overlapping",
    "volume-backup-missing",
];

/// The rules whose warnings in one file are resolved together.
const ONE_PER_FILE: &[&str] = &[
    "env-var-duplicate",
    "env-var-expansion-undefined",
    "flux-variable-undefined",
    "kustomize-image-unmatched",
    "platform-version-unpinned",
    "rbac-rule-ineffective",
    "registry-unprotected",
    "schema-violated",
    "secret-in-config-map",
    "secret-literal-in-env",
];

/// In a long list, merges the entries that have one cause.
pub(super) fn merge_copies(topics: Vec<Topic<'_>>) -> Vec<Topic<'_>> {
    if topics.len() <= SHORT {
        return topics;
    }
    let counts = count_rules(&topics);
    let mut repeats: FxHashMap<_, usize> = FxHashMap::default();
    for topic in &topics {
        *repeats.entry(statement(topic.lead)).or_default() += 1;
    }
    let mut merged: Vec<Topic<'_>> = Vec::new();
    let mut first: FxHashMap<_, usize> = FxHashMap::default();
    for topic in topics {
        let lead = topic.lead;
        let rules: BTreeSet<_> = topic
            .findings()
            .map(|finding| (&finding.rule, &finding.case, finding.severity))
            .collect();
        let habit = Some(statement(lead))
            .filter(|it| lead.suppressed.is_none() && repeats[it] > HABIT)
            .map(Cause::Habit);
        let keys: Vec<_> = causes(lead, counts[&*lead.rule])
            .chain(habit)
            .map(|cause| (rules.clone(), cause))
            .collect();
        let original = keys.iter().find_map(|key| first.get(key).copied());
        for key in keys {
            first.entry(key).or_insert(original.unwrap_or(merged.len()));
        }
        match original {
            Some(index) => merged[index].copies.push(&lead.place),
            None => merged.push(topic),
        }
    }
    merged
}

/// Two findings of one rule have the same cause if they share one of these.
#[derive(PartialEq, Eq, Hash)]
enum Cause<'a> {
    /// The kind and name of the object, the field and the message.
    Copy([&'a str; 4]),
    /// The end of the path of a chart's template, the kind, the field and the container. The project can also have the rendered file.
    Template([&'a str; 4]),
    /// The file and the byte. Overlays repeat what is written there.
    Location(&'a str, u32),
    /// A [`statement`] that is repeated many times.
    Habit(String),

    /// The publisher of an image, an operator, a file, or nothing.
    Subject(&'a str),
}

/// The message without list indices and the names of overlays.
fn statement(finding: &Finding) -> String {
    without_overlays(finding)
        .split(['[', ']'])
        .step_by(2)
        .collect()
}

fn without_overlays(finding: &Finding) -> &str {
    let message = &*finding.message;
    if finding.only_in.is_empty() {
        message
    } else {
        message
            .rsplit_once(" (in ")
            .map_or(message, |(start, _)| start)
    }
}

/// `count` is the number of entries of its rule.
fn causes(finding: &Finding, count: usize) -> impl Iterator<Item = Cause<'_>> {
    let (rule, path) = (&*finding.rule, &*finding.place.path);
    let is_warning = finding.severity < Severity::Error;
    let message = without_overlays(finding);
    let object = finding
        .object
        .as_deref()
        .filter(|object| !object.name.is_empty());
    // Copies can list their containers in another order.
    let field = if is_warning { "" } else { &*finding.pointer };
    let copy = object.map(|object| Cause::Copy([&object.kind, &object.name, field, message]));
    let template = object.filter(|_| is_warning).and_then(|object| {
        let template = finding.template.as_deref().unwrap_or(path);
        let chart = &template[..template.rfind("/templates/")?];
        Some(Cause::Template([
            &template[chart.rfind('/').map_or(0, |slash| slash + 1)..],
            &object.kind,
            &finding.pointer,
            finding.container.as_deref().unwrap_or_default(),
        ]))
    });
    let subject = match rule {
        "chart-render-failed" => path.split("/templates/").next(),
        "image-tag-mutable" if path.contains("kustomization.") => Some(path),
        "image-tag-mutable" => message
            .split('`')
            .nth(1)
            .map(|image| image.rsplit_once('/').map_or(image, |(owner, _)| owner)),
        "api-version-removed" if is_warning => message
            .split_once(" in ")
            .and_then(|(_, release)| release.split(' ').next()),
        "kustomize-patch-unmatched" if count > SHORT => Some(""),
        "api-version-removed" | "component-retired" | "kustomize-patch-unmatched" => Some(message),
        "image-registry-retired" if is_warning => message.split(' ').next(),
        "gitops-source-in-cluster" => Some(""),
        "yaml-syntax-error" if count > SHORT && message.starts_with("is a link") => Some(""),

        // Requests that are missing in many places are set together, or by a LimitRange.
        _ if is_warning
            && count > HABIT
            && finding.topic.as_deref() == Some("resource-missing") =>
        {
            Some("")
        }
        _ if *finding.group == *"ceph" => Some(path),
        // One `include` puts several labels into a selector.
        "chart-selector-unstable" => Some(path),
        _ if is_warning
            && (ONE_DECISION.contains(&rule)
                || count > SHORT && !matches!(&*finding.group, "reliability" | "resources")) =>
        {
            Some("")
        }
        _ if is_warning && ONE_PER_FILE.contains(&rule) || message.ends_with("must be base64") => {
            Some(path)
        }
        _ => None,
    };

    [
        Some(Cause::Location(path, finding.place.start.byte)).filter(|_| {
            !finding.only_in.is_empty() && object.is_some() && !path.ends_with("Chart.yaml")
        }),
        copy,
        template,
        subject.map(Cause::Subject),
    ]
    .into_iter()
    .flatten()
    .filter(|_| finding.suppressed.is_none())
}

/// Sorts a long list by severity and urgency. Among equals, a rare rule comes before one that repeats many times.
pub(super) fn sort(topics: &mut [Topic<'_>]) {
    if topics
        .iter()
        .map(|topic| 1 + topic.copies.len())
        .sum::<usize>()
        <= SHORT
    {
        return;
    }
    let counts = count_rules(topics);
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

fn count_rules<'a>(topics: &[Topic<'a>]) -> FxHashMap<&'a str, usize> {
    let mut counts = FxHashMap::default();
    for topic in topics {
        *counts.entry(&*topic.lead.rule).or_default() += 1;
    }
    counts
}
