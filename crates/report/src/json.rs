//! Everything that is known, for programs.
//!
//! The shape is a promise: within a `version` keys are added, never renamed, removed or given another meaning.

use std::collections::BTreeMap;
use std::io;

use seaworthy_base::finding::{
    ApiServerAction, Applicability, ChartCoverage, Confidence, Edit, FileCoverage, Finding, Fix,
    Hidden, ObjectName, Outcome, Position, Related, Report, ResolvedLocation, Severity,
    Suppression,
};
use serde::Serialize;

use super::fingerprint::fingerprints;
use super::summary::Summary;
use super::{View, write_json};

const VERSION: u32 = 1;

/// Writes the shown findings, what was covered, and the counts.
pub(super) fn write(report: &Report, view: &View, out: &mut dyn io::Write) -> io::Result<()> {
    let document = JsonReport {
        version: VERSION,
        findings: finding_rows(report, view).collect(),
        coverage: coverage_row(report),
        summary: summary_row(&Summary::of(report, view)),
    };
    write_json(&document, out)
}

/// Writes each shown finding in a line of its own, with the version of its shape.
pub(super) fn write_lines(report: &Report, view: &View, out: &mut dyn io::Write) -> io::Result<()> {
    for finding in finding_rows(report, view) {
        let line = JsonLine {
            version: VERSION,
            finding,
        };
        serde_json::to_writer(&mut *out, &line)?;
        writeln!(out)?;
    }
    Ok(())
}

/// The whole document.
#[derive(Serialize)]
struct JsonReport<'a> {
    /// The version of the report format.
    version: u32,
    /// Sorted by path, place and rule.
    findings: Vec<FindingRow<'a>>,
    /// The checked and skipped inputs.
    coverage: CoverageRow<'a>,
    /// The counts of all findings, including hidden ones.
    summary: SummaryRow,
}

/// The counts of findings.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct SummaryRow {
    errors: usize,
    warnings: usize,
    info: usize,
    /// Written although they are hidden.
    hidden: usize,
    /// Not written, by the word that `--show` takes.
    not_shown: BTreeMap<&'static str, usize>,
    /// How many of those are errors.
    errors_not_shown: usize,
}

/// Why a finding does not count.
#[derive(Serialize)]
struct HiddenRow<'a> {
    /// The word that `--show` takes.
    reason: &'static str,
    /// The reason in words.
    message: String,
    /// The file or directory with the evidence, or null.
    path: Option<&'a str>,
    /// Its line, or null.
    line: Option<u32>,
}

/// A line of `json-lines`.
#[derive(Serialize)]
struct JsonLine<'a> {
    version: u32,
    #[serde(flatten)]
    finding: FindingRow<'a>,
}

/// One finding.
#[derive(Serialize)]
struct FindingRow<'a> {
    /// The rule's id.
    rule: &'a str,
    /// Which case of it, or null.
    case: Option<&'a str>,
    /// The rule's group.
    group: &'a str,
    /// `error`, `warning` or `info`.
    severity: Severity,
    /// `certain`, `likely` or `possible`.
    confidence: Confidence,
    /// The API server's reaction: `refuses`, `warns`, `drops` or null.
    server: Option<ApiServerAction>,
    /// One line, with names in backticks.
    message: &'a str,
    /// The help, or null. It can have several lines.
    help: Option<&'a str>,
    /// The rule's page.
    url: Option<&'a str>,
    /// The primary location.
    #[serde(flatten)]
    at: JsonRange<'a>,
    /// JSON pointer (RFC 6901) of the field inside the object.
    pointer: &'a str,
    /// The object it is about, or null.
    object: Option<&'a ObjectName>,
    /// The name of the container it is about, or null.
    container: Option<&'a str>,
    /// The template that wrote the object, or null.
    template: Option<&'a str>,
    /// The related locations.
    labels: Vec<LabelRow<'a>>,
    /// Changes that would resolve it.
    fixes: Vec<FixRow<'a>>,
    /// Why it does not count, or null.
    hidden: Option<HiddenRow<'a>>,
    /// The suppression or the entry of the baseline, or null.
    suppressed: Option<SuppressionRow<'a>>,
    /// The same in every run, whatever moves around it; unique in a report.
    fingerprint: String,
}

/// A range of a file. `path` is `<stdin>` for standard input.
#[derive(Serialize)]
struct JsonRange<'a> {
    path: &'a str,
    /// The first character. `byte` counts from 0, the others from 1: `column` characters, `utf16` code units, `utf8` bytes of the line.
    start: Position,
    /// The one after the last.
    end: Position,
}

#[derive(Serialize)]
struct LabelRow<'a> {
    #[serde(flatten)]
    at: JsonRange<'a>,
    /// The message; can be empty.
    message: &'a str,
}

#[derive(Serialize)]
struct FixRow<'a> {
    /// A description, in the imperative.
    title: &'a str,
    /// `safe` or `unsafe`: whether it may be applied unseen.
    applicability: Applicability,
    /// Do not overlap.
    edits: Vec<EditRow<'a>>,
}

#[derive(Serialize)]
struct EditRow<'a> {
    /// The range to replace; empty for an insertion.
    #[serde(flatten)]
    at: JsonRange<'a>,
    /// The new text.
    text: &'a str,
}

#[derive(Serialize)]
struct SuppressionRow<'a> {
    #[serde(flatten)]
    at: JsonRange<'a>,
    /// The user's reason; can be empty.
    reason: &'a str,
    /// The other linter that it was written for, or null.
    peer: Option<&'a str>,
}

/// The checked and skipped inputs.
#[derive(Serialize)]
struct CoverageRow<'a> {
    /// The number of checked inputs.
    files: usize,
    /// Objects checked.
    objects: usize,
    /// The inputs that were skipped in whole or in part.
    skipped: Vec<SkippedRow<'a>>,
    /// The charts that the repository maintains.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    charts: Vec<ChartRow<'a>>,
}

#[derive(Serialize)]
struct ChartRow<'a> {
    path: &'a str,
    branches: usize,
    reached: usize,
    /// `path:line` of the others.
    unreached: Vec<String>,
    /// Why it was not explored, or not to the end.
    stopped: Option<&'static str>,
}

#[derive(Serialize)]
struct SkippedRow<'a> {
    path: &'a str,
    /// `linted` if only a part was skipped, `nothing` if it has no objects, or `not-understood`.
    outcome: &'static str,
    /// In words.
    reason: &'a str,
}

fn finding_rows<'a>(report: &'a Report, view: &'a View) -> impl Iterator<Item = FindingRow<'a>> {
    let findings = report.findings.iter().zip(fingerprints(report));
    findings
        .filter(|(finding, _)| view.writes(finding))
        .map(|(finding, fingerprint)| finding_row(finding, fingerprint))
}

fn finding_row(finding: &Finding, fingerprint: String) -> FindingRow<'_> {
    FindingRow {
        rule: &finding.rule,
        case: finding.case.as_deref(),
        group: &finding.group,
        severity: finding.severity,
        confidence: finding.confidence,
        server: finding.server,
        message: &finding.message,
        help: finding.help.as_deref(),
        url: finding.url.as_deref(),
        at: at(&finding.place),
        pointer: &finding.pointer,
        object: finding.object.as_deref(),
        container: finding.container.as_deref(),
        template: finding.template.as_deref(),
        labels: finding.related.iter().map(label_row).collect(),
        fixes: finding.fix.as_deref().map(fix_row).into_iter().collect(),
        hidden: finding.hidden.as_deref().map(hidden_row),
        suppressed: finding.suppression().map(suppression_row),
        fingerprint,
    }
}

fn summary_row(summary: &Summary) -> SummaryRow {
    SummaryRow {
        errors: summary.errors,
        warnings: summary.warnings,
        info: summary.info,
        hidden: summary.hidden,
        not_shown: summary
            .not_shown()
            .map(|(word, counts)| (word, counts.findings))
            .collect(),
        errors_not_shown: summary.not_shown().map(|(_, counts)| counts.errors).sum(),
    }
}

fn hidden_row(hidden: &Hidden) -> HiddenRow<'_> {
    let (path, line) = hidden.place().unzip();
    HiddenRow {
        reason: hidden.reason().name(),
        message: super::ending::hidden_note(hidden),
        path,
        line: line.flatten(),
    }
}

fn at(place: &ResolvedLocation) -> JsonRange<'_> {
    JsonRange {
        path: &place.path,
        start: place.start,
        end: place.end,
    }
}

fn label_row(related: &Related) -> LabelRow<'_> {
    LabelRow {
        at: at(&related.place),
        message: &related.message,
    }
}

fn fix_row(fix: &Fix<Edit>) -> FixRow<'_> {
    FixRow {
        title: &fix.title,
        applicability: fix.applicability,
        edits: fix.edits.iter().map(edit_row).collect(),
    }
}

fn edit_row(edit: &Edit) -> EditRow<'_> {
    EditRow {
        at: at(&edit.location),
        text: &edit.text,
    }
}

fn suppression_row(suppression: &Suppression) -> SuppressionRow<'_> {
    SuppressionRow {
        at: at(&suppression.place),
        reason: &suppression.reason,
        peer: suppression.peer,
    }
}

fn coverage_row(report: &Report) -> CoverageRow<'_> {
    let coverage = &report.coverage;
    let entries = coverage.entries.iter();
    let skipped =
        entries.filter(|entry| entry.outcome != Outcome::Linted || !entry.reason.is_empty());
    CoverageRow {
        files: coverage.count(Outcome::Linted),
        objects: coverage.objects(),
        skipped: skipped.map(skipped_row).collect(),
        charts: report.charts.iter().map(chart_row).collect(),
    }
}

fn skipped_row(entry: &FileCoverage) -> SkippedRow<'_> {
    SkippedRow {
        path: &entry.path,
        outcome: match entry.outcome {
            Outcome::Linted => "linted",
            Outcome::Empty => "nothing",
            Outcome::NotChecked => "not-understood",
        },
        reason: &entry.reason,
    }
}

fn chart_row(chart: &ChartCoverage) -> ChartRow<'_> {
    let unreached = chart
        .unreached
        .iter()
        .map(|(path, line)| format!("{path}:{line}"));
    ChartRow {
        path: &chart.path,
        branches: chart.branches,
        reached: chart.reached(),
        unreached: unreached.collect(),
        stopped: chart.stopped,
    }
}
