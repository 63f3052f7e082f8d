//! The JSON format.

use std::io;

use seaworthy_report::severity_word;
use serde_json::{Value, json};

use super::Survey;
use super::area_report::{AreaReport, RuleFindings};
use super::set_survey::{Answer, SourceLine};

/// The format version. It increases when a field is removed or changes its meaning.
const VERSION: u32 = 1;

/// Writes one object.
pub(super) fn write(survey: &Survey<'_>, out: &mut dyn io::Write) -> io::Result<()> {
    let dependencies = &survey.dependencies;
    let parts = dependencies.parts.iter().map(|part| {
        let SourceLine { path, line } = &part.spot;
        json!({"kind": part.kind, "name": part.name, "role": part.role, "path": **path, "line": line})
    });
    let needs = dependencies.needs.iter().map(|need| {
        let SourceLine { path, line } = &need.spot;
        json!({"from": need.from, "to": need.to, "reason": need.reason, "path": **path, "line": line})
    });
    let document = json!({
        "version": VERSION,
        "verdict": survey.assessment.verdict.label(),
        "reason": survey.assessment.reason,
        "read": survey.covered,
        "areas": survey.chapters.iter().map(area).collect::<Vec<_>>(),
        "unseen": survey.unseen,
        "graph": {
            "parts": parts.collect::<Vec<_>>(),
            "needs": needs.collect::<Vec<_>>(),
        },
    });
    serde_json::to_writer_pretty(&mut *out, &document)?;
    writeln!(out)
}

fn area(chapter: &AreaReport<'_>) -> Value {
    let questions = chapter.questions.iter().map(|(question, answers)| {
        let answers: Vec<_> = answers.iter().map(answer).collect();
        json!({"question": question.text(), "required": question.is_required(), "answers": answers})
    });
    let gaps = chapter.gaps.iter().map(|gap| {
        let SourceLine { path, line } = &gap.spot;
        json!({"text": gap.text, "path": **path, "line": line})
    });
    let hidden = chapter.hidden;
    json!({
        "area": chapter.area.title(),
        "verdict": chapter.assessment.verdict.label(),
        "reason": chapter.assessment.reason,
        "questions": questions.collect::<Vec<_>>(),
        "concerns": chapter.concerns.iter().map(concern).collect::<Vec<_>>(),
        "unseen": gaps.collect::<Vec<_>>(),
        "hidden": {"advice": hidden.advice, "possible": hidden.possible, "notProduction": hidden.not_production, "silenced": hidden.silenced},
    })
}

fn answer(answer: &Answer) -> Value {
    let locations = answer.locations.iter();
    let locations = locations.map(|spot| json!({"path": *spot.path, "line": spot.line}));
    json!({"text": answer.text, "places": locations.collect::<Vec<_>>()})
}

fn concern(concern: &RuleFindings<'_>) -> Value {
    let findings = concern.findings.iter().map(|finding| {
        let start = finding.place.start;
        json!({
            "severity": finding.severity,
            "case": finding.case.as_deref(),
            "message": finding.message,
            "path": *finding.place.path,
            "line": start.line,
            "column": start.column,
        })
    });
    json!({
        "rule": concern.rule,
        "severity": severity_word(concern.severity),
        "summary": concern.summary,
        "findings": findings.collect::<Vec<_>>(),
    })
}
