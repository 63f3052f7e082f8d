//! Merges the results of all file sets into one sorted report.

use rustc_hash::FxHashSet;
use seaworthy_base::finding::{Coverage, FileCoverage, Finding, Report};

use super::directives::{self, Used};
use super::mask::Secrets;
use super::object_index::ObjectIndex;
use super::{Linter, SetResult, finding_builder, merge, unused_ignores};

/// The results of the sets so far.
#[derive(Debug, Default)]
pub(super) struct ReportBuilder {
    report: Report,

    existing: ObjectIndex,

    entries: Vec<FileCoverage>,
    used: FxHashSet<Used>,
    users: merge::Users,
    pub(super) secrets: Secrets,
    /// The findings of enforced rules in files and bases by themselves.
    included: Vec<Finding>,
    /// The findings in the branches of charts.
    in_branches: Vec<Finding>,
}

impl ReportBuilder {
    /// Adds the result of one set.
    pub(super) fn add(&mut self, outcome: SetResult) {
        let report = &mut self.report;
        report.sets.extend(outcome.together);
        report.charts.extend(outcome.charts);
        report.findings.extend(outcome.findings);
        for (file, hashes) in outcome.line_hashes {
            report.line_hashes.entry(file).or_default().extend(hashes);
        }

        self.existing.add(outcome.existing);

        self.entries.extend(outcome.entries);
        self.used.extend(outcome.used);
        self.secrets.add(outcome.secrets);
        for (file, name) in outcome.users {
            self.users.entry(file).or_default().insert(name);
        }
    }

    /// Adds the results of [`Linter::lint_included`].
    pub(super) fn add_included(&mut self, results: Vec<SetResult>) {
        for result in results {
            self.included.extend(result.findings);
            self.add(SetResult {
                entries: result.entries,
                line_hashes: result.line_hashes,
                secrets: result.secrets,
                used: result.used,
                ..SetResult::default()
            });
        }
    }

    /// Adds the results of [`Linter::lint_branches`].
    pub(super) fn add_branches(&mut self, results: Vec<SetResult>) {
        for mut result in results {
            self.in_branches.append(&mut result.findings);
            self.add(result);
        }
    }

    /// Whether any finding depends on the objects of other sets.
    pub(super) fn is_anything_missing(&self) -> bool {
        self.report
            .findings
            .iter()
            .any(|finding| finding.facts.absent.is_some())
    }

    /// Adds the objects of a set that was not requested.
    pub(super) fn add_existing(&mut self, existing: ObjectIndex) {
        self.existing.add(existing);
    }

    /// Keeps one finding for each cause, sorted so that the output never depends on threads. Also returns the objects of all sets.
    pub(super) fn merge(mut self, linter: &Linter<'_>) -> (Report, ObjectIndex) {
        let (mut report, mut entries) = (self.report, self.entries);
        report.changes = linter.history.take_changes();
        report.rules = linter.rules_that_ran();
        let findings = &mut report.findings;
        self.existing.keep_missing(findings);
        findings.extend(unused_ignores::findings(linter));
        merge::merge_rendered(findings, &self.users);
        super::enforce::add_unreported(findings, self.included);
        super::branches::add_new(findings, self.in_branches);
        findings.sort_by(|left, right| {
            finding_builder::order(left).cmp(&finding_builder::order(right))
        });
        // Two sets can contain the same file.
        findings.dedup_by(|later, first| {
            let is_same = finding_builder::is_same(first, later);
            if is_same {
                merge::absorb(first, later);
            }
            is_same
        });
        findings.retain(|finding| !directives::is_used_elsewhere(finding, &self.used));
        entries.sort_by(|left: &FileCoverage, right| order(left).cmp(&order(right)));
        entries.dedup_by(|later, first| is_same_input(first, later));
        report.coverage = Coverage { entries };
        report
            .sets
            .sort_by(|left, right| (&left.set, &left.inputs).cmp(&(&right.set, &right.inputs)));
        report
            .charts
            .sort_by(|left, right| left.path.cmp(&right.path));
        self.secrets.mask(&mut report, linter.past_secrets.as_ref());
        (report, self.existing)
    }
}

/// For one path, gaps come first, and then the entry with the most objects.
fn order(entry: &FileCoverage) -> impl Ord + '_ {
    (
        &entry.path,
        !entry.set.is_empty(),
        std::cmp::Reverse(entry.objects),
        &entry.set,
        &entry.reason,
    )
}

/// Merges the entries of a file that is in several sets.
fn is_same_input(first: &mut FileCoverage, later: &FileCoverage) -> bool {
    let was_read = !first.set.is_empty() && !later.set.is_empty();
    let same = first.path == later.path && (was_read || first.reason == later.reason);
    if same && (later.objects > 0 || first.objects == 0) && !first.set.ends_with(&*later.set) {
        first.set = format!("{}; {}", first.set, later.set).into();
    }
    same
}
