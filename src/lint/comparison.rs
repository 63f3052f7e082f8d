//! For `--since` and `--diff-base`: finds out which findings the change under review causes.

use std::collections::{HashMap, HashSet};
use std::path::Path;
use std::sync::Arc;

use seaworthy_base::files::{Download, is_download};
use seaworthy_base::finding::{
    Concern, Confidence, Delivery, Evidence, FileCoverage, FilePurpose, Finding, ObjectName,
    Purpose, Report, RuleClass, Severity,
};
use seaworthy_project::source::{GitSnapshot, Project, resolved};

use super::chart_version::VersionCheck;
use super::object_index::ObjectIndex;
use super::rendered::{PartKey, RenderedProject, SetRendering};
use super::upgrades::ChartUpgrades;
use super::{Linter, Loaded, coverage, history};
use crate::config;

/// The result of checking the commit that the change starts from.
#[derive(Debug)]
pub(super) struct BaseResult {
    /// How messages call the commit.
    name: String,
    snapshot: Arc<GitSnapshot>,
    pub(super) project: Arc<Project>,
    pub(super) versions: VersionCheck,
    pub(super) upgrades: ChartUpgrades,
    /// All findings, whether they are hidden or not.
    findings: Vec<Finding>,
    objects: ObjectIndex,
    /// Whether each rendering was built.
    built: HashMap<PartKey, bool>,
    /// The files that could not be parsed, as reports show them.
    unparsed: HashSet<Arc<str>>,
    /// The directories in the project whose kustomization failed. One that deploys itself has another key once it builds.
    failed: HashSet<String>,
}

/// What the base has of the findings of today.
struct Traces<'b> {
    /// Those of their objects, and of the objects that they miss, that existed.
    objects: HashSet<ObjectName>,
    /// The old findings by rule, object and field.
    by_field: HashMap<FieldKey, &'b Finding>,
    /// The same by rule, file and field. A build changes the names of objects.
    by_place: HashSet<(&'b str, &'b str, &'b str)>,
    /// Whether the change breaks a build. Objects are then missing for that reason.
    breaks_build: bool,
}

type FieldKey = (Arc<str>, Option<Arc<ObjectName>>, String);

impl BaseResult {
    pub(super) fn new(
        name: String,
        snapshot: &Arc<GitSnapshot>,
        past: &Loaded<'_>,
        today: &Project,
        (report, objects): (Report, ObjectIndex),
    ) -> Self {
        let unparsed = report
            .findings
            .iter()
            .filter(|finding| finding.facts.concern == Concern::Syntax);
        let failed = past
            .rendered
            .parts()
            .map(|part| &part.unit.rendering)
            .filter(|rendering| rendering.error.is_some() && rendering.chart.is_none());
        Self {
            name,
            snapshot: snapshot.clone(),
            project: past.discovery.project.clone(),
            versions: VersionCheck::new(&past.rendered, today, snapshot.is_merge_base),
            upgrades: ChartUpgrades::new(&past.rendered),
            built: past
                .rendered
                .parts()
                .map(|part| (part.key(), part.is_built()))
                .collect(),
            unparsed: unparsed.map(|finding| finding.place.path.clone()).collect(),
            failed: failed
                .filter_map(|rendering| rendering.directory.clone())
                .collect(),
            findings: report.findings,
            objects,
        }
    }

    /// Whether a rendering has objects today, and could not be built at the base.
    pub(super) fn lacks(&self, part: &SetRendering) -> bool {
        let rendering = &part.unit.rendering;
        let has_failed = || {
            self.unparsed.contains(&part.file)
                || rendering
                    .directory
                    .as_ref()
                    .is_some_and(|directory| self.failed.contains(directory))
        };
        let was_unbuilt =
            || (self.built.get(&part.key())).map_or_else(has_failed, |was_built| !was_built);
        !rendering.output.text.is_empty()
            && (part.is_built() && was_unbuilt() || self.lacks_download(part))
    }

    /// Whether a rendering still uses downloads, and those of the base are missing.
    fn lacks_download(&self, part: &SetRendering) -> bool {
        !part.unit.rendering.downloads.is_empty() && !self.upgrades.missing_before(part).is_empty()
    }

    /// Whether a file with this text was already unlisted, so that the change only moves it.
    pub(super) fn had_unlisted(&self, text: &str) -> bool {
        self.objects.has_unlisted(text)
    }

    /// Returns, for each finding, the evidence that the change did not cause it. What the change broke becomes certain.
    pub(super) fn compare(
        &self,
        linter: &Linter<'_>,
        report: &mut Report,
        rendered: &RenderedProject<'_>,
        today: &ObjectIndex,
    ) -> Vec<Option<Arc<Evidence>>> {
        self.name_not_compared(linter, report, rendered);
        let findings = &mut report.findings;
        let wanted = findings
            .iter()
            .flat_map(|finding| finding.facts.absent.iter().chain(&finding.object));
        let old = self
            .findings
            .iter()
            .filter(|old| old.facts.suppression.is_none());
        let mut failed = rendered
            .parts()
            .filter(|part| part.unit.rendering.error.is_some());
        let traces = Traces {
            objects: self.objects.select(wanted.map(|object| &**object)),
            by_field: old.clone().map(|old| (field(old), old)).collect(),
            by_place: old.map(place).collect(),
            breaks_build: failed.any(|part| self.built.get(&part.key()) != Some(&false)),
        };
        let counterparts = config::counterparts(findings, &self.findings);
        // A file is checked once, by its own path. A new link can bring it to where it is applied.
        let linked: HashSet<_> = self.snapshot.newly_linked().into_iter().collect();
        let is_newly_linked = |finding: &Finding| {
            finding.facts.is_enforced && !linked.is_empty() && {
                let file = resolved(Path::new(&*finding.place.path));
                file.ancestors().any(|path| linked.contains(path))
            }
        };
        let missed_before: HashSet<_> = self
            .findings
            .iter()
            .flat_map(|old| &old.facts.absent)
            .collect();
        let mut existing = Vec::with_capacity(findings.len());
        for (finding, index) in findings.iter_mut().zip(counterparts) {
            let old = index.map(|index| &self.findings[index]);
            let cause = self.cause(linter, finding, old, &traces);
            if matches!(cause, Cause::Broken) && !traces.breaks_build {
                confirm(linter, finding);
            }
            if let Some(object) = &finding.facts.absent
                && matches!(cause, Cause::New)
                && finding.confidence == Confidence::Possible
                && !finding.facts.was_unbuilt
                && !missed_before.contains(object)
                && today.is_exception(finding)
            {
                finding.confidence = Confidence::Likely;
                finding.message += &format!(
                    "; this change adds the reference, but not the {}",
                    object.kind
                );
            }
            if matches!(cause, Cause::New) && is_error_of_upgrade(finding, &traces) {
                finding.facts.purpose = FilePurpose::default();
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

    /// Names the renderings that the change repairs. A missing download is a gap, and under `enforce` each of them is.
    fn name_not_compared(
        &self,
        linter: &Linter<'_>,
        report: &mut Report,
        rendered: &RenderedProject<'_>,
    ) {
        for part in rendered
            .parts()
            .filter(|part| part.was_unbuilt && part.is_requested)
        {
            report
                .changes
                .get_or_insert_default()
                .not_compared
                .insert(part.name.clone());
            for (remote, state) in self.upgrades.missing_before(part) {
                // A version that no longer exists must not block the change that replaces it.
                if matches!(state, Download::Pending | Download::Failed(_)) {
                    let reason = format!("at {}, {}", self.name, remote.status(state));
                    report.coverage.entries.push(FileCoverage {
                        pending: (*state == Download::Pending).then(|| Arc::new(remote.clone())),
                        ..coverage::gap(&part.file, &reason)
                    });
                }
            }
            if linter.is_enforcing() {
                let reason = format!(
                    "{} could not be built at {}, so it cannot be compared",
                    part.name, self.name
                );
                report
                    .coverage
                    .entries
                    .push(coverage::gap(&part.file, &reason));
            }
        }
        report
            .coverage
            .entries
            .sort_by(|one, other| one.path.cmp(&other.path));
    }

    /// `old` is the same finding in the base.
    fn cause(
        &self,
        linter: &Linter<'_>,
        finding: &Finding,
        old: Option<&Finding>,
        traces: &Traces<'_>,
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
        let was_there = |object: &Option<Arc<ObjectName>>| {
            object
                .as_deref()
                .is_some_and(|object| traces.objects.contains(object))
        };
        // The rules about single objects also ran on the files of the failed build.
        let compares_objects = || {
            linter
                .rules
                .iter()
                .any(|rule| rule.id == finding.rule && rule.file.target.is_none())
        };
        let might_have_existed = || {
            traces.by_place.contains(&place(finding))
                || was_there(&finding.object) && compares_objects()
        };
        if facts.was_unbuilt && (is_untouched() || !facts.is_enforced && might_have_existed()) {
            return existing(
                format!("it might have existed at {name}, where its build failed"),
                finding,
            );
        }
        if facts.is_unbuilt && traces.breaks_build && is_untouched() {
            return existing(
                "the change does not touch it, and its build fails".to_owned(),
                finding,
            );
        }
        let is_doubtful = finding.confidence != Confidence::Certain
            || facts.class == Some(RuleClass::Reference) && finding.severity > Severity::Info;
        if old.is_some()
            || facts.suppression.is_some()
            || !is_doubtful && facts.absent.is_none()
            || !is_untouched()
        {
            return Cause::New;
        }

        let is_deployed_now = facts.delivery == Delivery::GitOps
            && !finding
                .object
                .as_deref()
                .is_some_and(|object| self.objects.is_deployed(object));
        match traces.by_field.get(&field(finding)) {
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

/// Whether a download gives an error to an object that already existed. Being vendored does not hide that.
fn is_error_of_upgrade(finding: &Finding, traces: &Traces<'_>) -> bool {
    let mut places = finding
        .related
        .iter()
        .map(|related| &related.place)
        .chain([&finding.place]);
    finding.severity == Severity::Error
        && finding.facts.purpose.purpose == Purpose::Vendored
        && places.any(|place| is_download(&place.path))
        && (finding.object.as_deref()).is_some_and(|object| traces.objects.contains(object))
}

fn place(finding: &Finding) -> (&str, &str, &str) {
    (&finding.rule, &finding.place.path, &finding.pointer)
}

fn field(finding: &Finding) -> FieldKey {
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
        let is_reference = finding.facts.class == Some(RuleClass::Reference)
            && rule.file.severity > Severity::Info;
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
    let is_selector = |finding: &Finding| finding.facts.class == Some(RuleClass::Selector);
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
