//! The report on one area: answers, findings and gaps.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use seaworthy_base::finding::{Finding, Hidden, Report, Severity};

use super::area::{Area, Question};
use super::set_survey::{Answer, NO_CLASS, SetSurvey, Unchecked};
use super::verdict::{self, AreaCounts, Assessment};

/// The report on one area.
#[derive(Debug)]
pub struct AreaReport<'r> {
    /// The area.
    pub area: Area,
    /// The verdict on the area.
    pub assessment: Assessment,
    /// The questions with their answers. Optional questions without an answer are omitted.
    pub questions: Vec<(Question, Vec<Answer>)>,
    /// The findings by rule, most severe first.
    pub concerns: Vec<RuleFindings<'r>>,
    /// The parts that could not be checked.
    pub gaps: Vec<Unchecked>,
    /// The counts of hidden findings.
    pub hidden: HiddenCounts,
}

/// The findings of one rule.
#[derive(Debug)]
pub struct RuleFindings<'r> {
    /// The rule's id.
    pub rule: &'r str,
    /// The rule's title.
    pub summary: &'r str,
    /// The highest severity of the findings.
    pub severity: Severity,
    /// Sorted by severity, then in report order.
    pub findings: Vec<&'r Finding>,
}

/// How many findings are not shown, and why.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct HiddenCounts {
    /// Findings with severity `info`.
    pub advice: usize,
    /// Findings with low confidence.
    pub possible: usize,
    /// Suppressed findings.
    pub silenced: usize,
    /// Findings that do not matter in their files, such as those in samples.
    pub not_production: usize,
}

impl<'r> RuleFindings<'r> {
    fn new(rule: &'r str, summary: &'r str, mut findings: Vec<&'r Finding>) -> Self {
        findings.sort_by_key(|finding| Reverse(finding.severity));
        let worst = findings.first().map(|finding| finding.severity);
        Self {
            rule,
            summary,
            severity: worst.unwrap_or(Severity::Info),
            findings,
        }
    }
}

impl AreaReport<'_> {
    /// How many errors there are.
    #[must_use]
    pub fn errors(&self) -> usize {
        self.count(Severity::Error)
    }

    /// How many warnings there are.
    #[must_use]
    pub fn warnings(&self) -> usize {
        self.count(Severity::Warning)
    }

    fn count(&self, severity: Severity) -> usize {
        let findings = self.concerns.iter().flat_map(|concern| &concern.findings);
        findings
            .filter(|finding| finding.severity == severity)
            .count()
    }
}

impl HiddenCounts {
    /// Describes the counts; empty if all are zero.
    #[must_use]
    pub fn describe(self) -> String {
        let parts = [
            (self.advice, "info"),
            (self.possible, "with low confidence"),
            (self.silenced, "suppressed"),
            (self.not_production, "outside production"),
        ];
        let some = parts.into_iter().filter(|(count, _)| *count > 0);
        let words: Vec<_> = some
            .map(|(count, word)| format!("{count} {word}"))
            .collect();
        words.join(", ")
    }
}

/// Builds the report of every area.
pub(super) fn area_reports<'r>(
    report: &'r Report,
    set_surveys: &[SetSurvey],
) -> Vec<AreaReport<'r>> {
    let summaries: BTreeMap<&str, &str> = report
        .rules
        .iter()
        .map(|rule| (&*rule.id, &*rule.summary))
        .collect();
    let mut concerns: BTreeMap<(Area, &str), Vec<&Finding>> = BTreeMap::new();
    let mut hidden: BTreeMap<Area, HiddenCounts> = BTreeMap::new();
    for finding in &report.findings {
        let area = Area::for_rule(&finding.group, &finding.rule);
        let counts = hidden.entry(area).or_default();
        match finding.hidden.as_deref() {
            None if finding.severity == Severity::Info => counts.advice += 1,
            None => concerns
                .entry((area, &finding.rule))
                .or_default()
                .push(finding),
            Some(Hidden::Possible) => counts.possible += 1,
            Some(Hidden::Purpose(_)) => counts.not_production += 1,
            Some(Hidden::Suppressed(_) | Hidden::Existing(_)) => counts.silenced += 1,
        }
    }
    let mut answers = answers(set_surveys);
    let gaps: Vec<&Unchecked> = set_surveys.iter().flat_map(|one| &one.gaps).collect();
    let chapter = |area: Area| {
        let own = concerns.iter().filter(|((of, _), _)| *of == area);
        let concerns = own.map(|((_, rule), findings)| {
            let summary = summaries.get(rule).copied().unwrap_or_default();
            RuleFindings::new(rule, summary, findings.clone())
        });
        let questions = area
            .questions()
            .map(|question| (question, answers.remove(&question).unwrap_or_default()));
        let mut gaps: Vec<Unchecked> = gaps
            .iter()
            .filter(|gap| gap.area == area)
            .map(|gap| (*gap).clone())
            .collect();
        gaps.sort();
        gaps.dedup();
        let hidden = hidden.get(&area).copied().unwrap_or_default();
        assemble(area, questions.collect(), concerns.collect(), gaps, hidden)
    };
    Area::ALL.into_iter().map(chapter).collect()
}

fn assemble<'r>(
    area: Area,
    mut questions: Vec<(Question, Vec<Answer>)>,
    mut concerns: Vec<RuleFindings<'r>>,
    gaps: Vec<Unchecked>,
    hidden: HiddenCounts,
) -> AreaReport<'r> {
    concerns.sort_by_key(|concern| {
        let worst = (Reverse(concern.severity), Reverse(concern.findings.len()));
        (worst, concern.rule)
    });
    let answered = |answers: &[Answer]| !answers.is_empty();
    let count = |severity: Severity| {
        let all = concerns.iter().flat_map(|concern| &concern.findings);
        all.filter(|finding| finding.severity == severity).count()
    };
    let open = questions
        .iter()
        .filter(|(question, answers)| question.is_required() && !answered(answers));
    // An etcd backup does not cover the data of workloads.
    let entries = questions.iter();
    let entries = entries.filter(|(question, _)| *question != Question::EtcdBackup);
    let tally = AreaCounts {
        errors: count(Severity::Error),
        warnings: count(Severity::Warning),
        answers: entries.map(|(_, answers)| answers.len()).sum(),
        unanswered: open.map(|(question, _)| *question).collect(),
        gaps: gaps.len(),
        is_optional: area.is_optional(),
    };
    questions.retain(|(question, answers)| question.is_required() || answered(answers));
    AreaReport {
        area,
        assessment: verdict::assess_area(&tally),
        questions,
        concerns,
        gaps,
        hidden,
    }
}

/// Merges the answers of all sets. Equal answers become one with all their locations.
fn answers(set_surveys: &[SetSurvey]) -> BTreeMap<Question, Vec<Answer>> {
    let mut by_text: BTreeMap<(Question, &str), Answer> = BTreeMap::new();
    for answer in set_surveys.iter().flat_map(|one| &one.answers) {
        let known = by_text
            .entry((answer.question, &answer.text))
            .or_insert_with(|| Answer {
                locations: Vec::new(),
                ..answer.clone()
            });
        known.locations.extend(answer.locations.iter().cloned());
    }
    let mut answers: BTreeMap<Question, Vec<Answer>> = BTreeMap::new();
    for ((question, _), mut answer) in by_text {
        answer.locations.sort();
        answer.locations.dedup();
        answers.entry(question).or_default().push(answer);
    }
    if let Some(classes) = answers
        .get_mut(&Question::StorageClass)
        .filter(|all| all.len() > 1)
    {
        classes.retain(|answer| answer.text != NO_CLASS);
    }
    answers
}
