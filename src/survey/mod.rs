//! A one-page production-readiness report: facts from the manifests, findings, and parts that could not be checked.
//!
//! [`collect`] gathers the facts of each set while it is in memory. [`Survey::of`] combines them with the findings, and [`write()`]
//! formats the page.

mod answers;
mod area;
mod area_report;
mod dependencies;
mod html;
mod json;
mod layout;
mod markdown;
mod set_survey;
mod svg;
mod text;
mod verdict;

use std::io;

use seaworthy_base::finding::{FileCoverage, Outcome, Report};

pub use answers::collect;
pub use area::{Area, Question};
pub use area_report::{AreaReport, HiddenCounts, RuleFindings};
pub use dependencies::DependencyGraph;
pub use set_survey::{
    Answer, NeedReason, PartDependency, PlatformPart, SetSurvey, SourceLine, Unchecked,
};
pub use verdict::{Assessment, Verdict};

/// The page.
#[derive(Debug)]
pub struct Survey<'r> {
    /// The overall verdict.
    pub assessment: Assessment,
    /// One report per area, in page order.
    pub chapters: Vec<AreaReport<'r>>,
    /// Gaps that do not belong to one area.
    pub unseen: Vec<String>,
    /// Workloads and their dependencies.
    pub dependencies: DependencyGraph,
    /// A summary of the input.
    pub covered: String,
}

impl<'r> Survey<'r> {
    /// Combines the findings with the facts of each set. `off` lists default rules that the configuration disables.
    #[must_use]
    pub fn of(report: &'r Report, set_surveys: Vec<SetSurvey>, off: &[&str]) -> Self {
        let mut unseen = unchecked_inputs(report, &set_surveys);
        if !off.is_empty() {
            unseen.push(format!(
                "rules that the configuration disables: {}",
                some(off)
            ));
        }
        let sets = set_surveys
            .iter()
            .filter(|set_survey| set_survey.objects > 0);
        let covered = covered(report, sets.count());
        let chapters = area_report::area_reports(report, &set_surveys);
        let is_all_seen = unseen.is_empty();
        Self {
            assessment: verdict::assess_cluster(&chapters, report.coverage.objects(), is_all_seen),
            chapters,
            unseen,
            dependencies: DependencyGraph::of(set_surveys),
            covered,
        }
    }
}

/// The maximum number of names shown in a list.
const MAX_COUNT: usize = 5;

/// Lists the first names and counts the rest.
fn some(names: &[&str]) -> String {
    let shown = names
        .iter()
        .take(MAX_COUNT)
        .copied()
        .collect::<Vec<_>>()
        .join(", ");
    match names.len().saturating_sub(MAX_COUNT) {
        0 => shown,
        more => format!("{shown} and {more} more"),
    }
}

/// The prefix of a coverage entry for a kustomization that was not built.
const UNBUILT: &str = "kustomization: ";

/// Up to this many are listed individually.
const FEW: usize = 2;

/// Lists unchecked inputs and incomplete sets.
fn unchecked_inputs(report: &Report, set_surveys: &[SetSurvey]) -> Vec<String> {
    let entries = report.coverage.entries.iter();
    let not_understood = entries.filter(|entry| entry.outcome == Outcome::NotChecked);
    let (unbuilt, others): (Vec<_>, Vec<_>) =
        not_understood.partition(|entry| entry.reason.starts_with(UNBUILT));
    let said = |entry: &&FileCoverage| format!("`{}`: {}", entry.path, entry.reason);
    let mut unseen: Vec<_> = others.iter().map(said).collect();
    match &unbuilt[..] {
        few if few.len() <= FEW => unseen.extend(few.iter().map(said)),
        many => {
            let paths: Vec<_> = many.iter().map(|entry| &*entry.path).collect();
            unseen.push(format!(
                "{} kustomizations were not built ({}); run `kustomize build DIRECTORY | seaworthy survey -` for each",
                many.len(),
                some(&paths)
            ));
        }
    }
    let with_objects = |set_survey: &&SetSurvey| set_survey.objects > 0;
    let mut names: Vec<_> = set_surveys
        .iter()
        .filter(with_objects)
        .filter(|set_survey| !set_survey.is_complete)
        .map(|set_survey| &*set_survey.set)
        .collect();
    names.dedup();
    if !names.is_empty() {
        unseen.push(format!(
            "objects outside the files ({}); if the files describe the whole cluster, set `complete: true` under `clusters:` in `seaworthy.yaml`",
            some(&names)
        ));
    }
    unseen
}

fn covered(report: &Report, sets: usize) -> String {
    let coverage = &report.coverage;
    let count = |count: usize, one: &str| match count {
        1 => format!("1 {one}"),
        count => format!("{count} {one}s"),
    };
    format!(
        "{} in {}, checked as {}; {} could not be checked",
        count(coverage.objects(), "object"),
        count(coverage.count(Outcome::Linted), "file"),
        count(sets, "set"),
        count(coverage.count(Outcome::NotChecked), "input"),
    )
}

/// The output format of a survey.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SurveyFormat {
    /// For a terminal.
    #[default]
    Text,
    /// For a wiki or a CI summary.
    Markdown,
    /// One self-contained file for a browser.
    Html,
    /// For programs.
    Json,
}

/// The capabilities of the terminal.
#[derive(Clone, Copy, Debug, Default)]
pub struct Screen {
    /// Whether to use color.
    pub color: bool,
    /// The width in columns; 0 without a terminal.
    pub width: usize,
}

/// Writes a survey.
///
/// # Errors
/// If writing to `out` fails.
pub fn write(
    format: SurveyFormat,
    survey: &Survey<'_>,
    screen: Screen,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    match format {
        SurveyFormat::Text => text::write(survey, screen, out),
        SurveyFormat::Markdown => markdown::write(survey, out),
        SurveyFormat::Html => html::write(survey, out),
        SurveyFormat::Json => json::write(survey, out),
    }
}
