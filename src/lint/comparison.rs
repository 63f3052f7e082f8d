//! For `--since` and `--diff-base`: finds out which findings the change under review causes.

use std::collections::{HashMap, HashSet};
use std::path::Path;
use std::sync::Arc;

use super::object_index::ObjectIndex;
use super::rendered::PartKey;
use super::{Linter, history};
use crate::config;
use crate::finding::{Class, Confidence, Delivery, Evidence, Finding, ObjectName, Severity};
use crate::source::{GitSnapshot, Project, resolved};

/// The result of checking the commit that the change starts from.
#[derive(Debug)]
pub(super) struct Base {
    /// How messages call the commit.
    pub(super) name: String,
    pub(super) snapshot: Arc<GitSnapshot>,
    pub(super) project: Arc<Project>,
    /// All findings, whether they are hidden or not.
    pub(super) findings: Vec<Finding>,
    pub(super) objects: ObjectIndex,
    /// The renderings that produced nothing, and the files that could not be parsed.
    pub(super) unbuilt: HashSet<PartKey>,
}

impl Base {
    /// Returns, for each finding that the change did not cause, the evidence. What the change broke becomes certain.
    ///
    /// If the change breaks a build, objects are missing for that reason, so `breaks_build` leaves their absence unproven.
    pub(super) fn compare(
        &self,
        linter: &Linter<'_>,
        findings: &mut Vec<Finding>,
        breaks_build: bool,
    ) -> Vec<Option<Arc<Evidence>>> {
        let wanted = findings
            .iter()
            .flat_map(|finding| finding.facts.absent.iter().chain(&finding.object));
        let had = self.objects.select(wanted.map(|object| &**object));
        let counterparts = config::counterparts(findings, &self.findings);
        let by_field: HashMap<_, _> = self
            .findings
            .iter()
            .filter(|old| old.facts.suppression.is_none())
            .map(|old| (field(old), old))
            .collect();
        // A file is checked once, by its own path. A new link can bring it to where it is applied.
        let linked: HashSet<_> = self.snapshot.newly_linked().into_iter().collect();
        let is_newly_linked = |finding: &Finding| {
            finding.facts.is_enforced && !linked.is_empty() && {
                let file = resolved(Path::new(&*finding.place.path));
                file.ancestors().any(|path| linked.contains(path))
            }
        };
        let mut existing = Vec::with_capacity(findings.len());
        for (finding, index) in findings.iter_mut().zip(counterparts) {
            let old = index.map(|index| &self.findings[index]);
            let cause = self.cause(
                finding,
                old,
                by_field.get(&field(finding)).copied(),
                &had,
                breaks_build,
            );
            if matches!(cause, Cause::Broken) && !breaks_build {
                confirm(linter, finding);
            }
            existing.push(match cause {
                Cause::Existing(_) if is_newly_linked(finding) => None,
                Cause::Existing(evidence) => Some(Arc::new(evidence)),
                Cause::New | Cause::Broken => None,
            });
        }
        drop_repeated_selectors(findings, &mut existing);
        existing
    }

    /// `old` is the same finding in the base, and `similar` is one of the same rule about the same field.
    fn cause(
        &self,
        finding: &Finding,
        old: Option<&Finding>,
        similar: Option<&Finding>,
        had: &HashSet<ObjectName>,
        breaks_build: bool,
    ) -> Cause {
        let (facts, name) = (&finding.facts, &self.name);
        let existing = |because: String, at: &Finding| {
            Cause::Existing(Evidence {
                because,
                path: at.place.path.clone(),
                line: Some(at.place.start.line),
            })
        };
        let is_untouched = || {
            self.snapshot
                .had_document(&finding.place.path, finding.place.start.byte)
        };
        if let Some(old) = old.filter(|old| !has_spread(old, finding)) {
            return existing(format!("it existed at {name}"), old);
        }
        if facts.was_unbuilt && is_untouched() {
            return existing(
                format!("the change does not touch it, and it could not be built at {name}"),
                finding,
            );
        }
        if facts.is_unbuilt && breaks_build && is_untouched() {
            return existing(
                "the change does not touch it, and its build fails".to_owned(),
                finding,
            );
        }
        let is_doubtful = finding.confidence != Confidence::Certain
            || facts.class == Some(Class::Reference) && finding.severity > Severity::Info;
        if old.is_some()
            || facts.suppression.is_some()
            || !is_doubtful && facts.absent.is_none()
            || !is_untouched()
        {
            return Cause::New;
        }
        let was_there = |object: &Option<Arc<ObjectName>>| {
            object.as_deref().is_some_and(|object| had.contains(object))
        };
        let is_deployed_now = facts.delivery == Delivery::GitOps
            && !finding
                .object
                .as_deref()
                .is_some_and(|object| self.objects.is_deployed(object));
        match similar {
            _ if was_there(&facts.absent) => Cause::Broken,
            _ if is_deployed_now => Cause::New,
            Some(old) if old.confidence == Confidence::Possible => {
                existing(format!("it existed at {name}"), old)
            }
            _ if facts.absent.is_some() && was_there(&finding.object) => {
                existing(format!("the object was also missing at {name}"), finding)
            }
            None if facts.absent.is_none() && was_there(&finding.object) => Cause::Broken,
            _ => Cause::New,
        }
    }
}

/// Where a finding comes from.
enum Cause {
    /// The base had the same problem.
    Existing(Evidence),
    /// The change adds it.
    New,
    /// The change removes something that an untouched object needs, which is proof.
    Broken,
}

fn field(finding: &Finding) -> (Arc<str>, Option<Arc<ObjectName>>, String) {
    (
        finding.rule.clone(),
        finding.object.clone(),
        finding.pointer.clone(),
    )
}

/// Whether the change brings an old problem to production, to a cluster, or to more overlays.
///
/// A repaired build also makes files deployed again, but that does not count.
fn has_spread(old: &Finding, new: &Finding) -> bool {
    let is_in_more = !old.only_in.is_empty()
        && (new.only_in.is_empty() || new.only_in.len() > old.only_in.len());
    let is_promoted = !old.facts.purpose.is_production() && new.facts.purpose.is_production();
    !new.facts.was_unbuilt && (is_in_more || is_promoted || new.facts.delivery > old.facts.delivery)
}

/// A reference that the change broke is an error, unless the configuration sets the severity.
fn confirm(linter: &Linter<'_>, finding: &mut Finding) {
    finding.confidence = Confidence::Certain;
    let Some(rule) = linter.rules.iter().find(|rule| rule.id == finding.rule) else {
        return;
    };
    if !finding.facts.has_set_severity {
        let is_reference =
            finding.facts.class == Some(Class::Reference) && rule.file.severity > Severity::Info;
        finding.severity = if is_reference {
            Severity::Error
        } else {
            rule.file.severity
        };
    }
}

/// A rule about changes need not report a selector that its own rule now reports.
fn drop_repeated_selectors(findings: &mut Vec<Finding>, existing: &mut Vec<Option<Arc<Evidence>>>) {
    let key = |finding: &Finding| (finding.place.path.clone(), finding.object.clone());
    let is_selector = |finding: &Finding| finding.facts.class == Some(Class::Selector);
    let is_about_change = |finding: &Finding| *finding.group == *history::RULE_GROUP;
    let new = findings
        .iter()
        .zip(&*existing)
        .filter(|(_, existing)| existing.is_none());
    let reported = new.map(|(finding, _)| finding).filter(|finding| {
        is_selector(finding)
            && !is_about_change(finding)
            && finding.severity > Severity::Info
            && finding.confidence != Confidence::Possible
    });
    let reported: HashSet<_> = reported.map(key).collect();
    let pairs = findings.drain(..).zip(existing.drain(..));
    (*findings, *existing) = pairs
        .filter(|(finding, _)| {
            !(is_selector(finding) && is_about_change(finding) && reported.contains(&key(finding)))
        })
        .unzip();
}
