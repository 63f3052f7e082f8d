//! The page on a terminal.

use std::io;

use seaworthy_base::finding::Severity;
use seaworthy_report::paint::Paint;
use seaworthy_report::wrap::wrap;
use seaworthy_report::{severity_word, visible};

use super::area::Question;
use super::area_report::{AreaReport, RuleFindings};
use super::set_survey::{Answer, SourceLine};
use super::verdict::Verdict;
use super::{Screen, Survey};

/// The maximum number of findings per rule, answers per question, or locations per answer.
const MAX_COUNT: usize = 3;

/// The label of an unanswered question.
pub(super) const NOTHING: &str = "no answer found";

/// Writes the verdict, the areas and the gaps.
pub(super) fn write(
    survey: &Survey<'_>,
    screen: Screen,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    let pen = Printer {
        paint: Paint::new(screen.color),
        width: screen.width,
    };
    let assessment = &survey.assessment;
    let sentence = pen.verdict(assessment.verdict, assessment.verdict.sentence());
    pen.line(&format!("{sentence}: {}", assessment.reason), 0, out)?;
    pen.line(&format!("read: {}", survey.covered), 0, out)?;
    for chapter in &survey.chapters {
        writeln!(out)?;
        write_area(chapter, pen, out)?;
    }
    if !survey.unseen.is_empty() {
        writeln!(out, "\nNot checked")?;
        for unseen in survey.unseen.iter().take(MAX_UNCHECKED) {
            pen.line(&visible::line(unseen), 2, out)?;
        }
        write_more(survey.unseen.len(), MAX_UNCHECKED, 2, out)?;
    }
    let dependencies = &survey.dependencies;
    if !dependencies.needs.is_empty() {
        let (parts, needs) = (dependencies.parts.len(), dependencies.needs.len());
        let words = format!(
            "{parts} parts have {needs} dependencies; use `--format html` to see the graph"
        );
        pen.line(&format!("\n{words}"), 0, out)?;
    }
    Ok(())
}

/// The maximum number of unchecked inputs listed.
const MAX_UNCHECKED: usize = 10;

fn write_area(chapter: &AreaReport<'_>, pen: Printer, out: &mut dyn io::Write) -> io::Result<()> {
    let assessment = &chapter.assessment;
    let verdict = pen.verdict(assessment.verdict, assessment.verdict.label());
    let heading = format!(
        "{}: {verdict} ({})",
        chapter.area.title(),
        assessment.reason
    );
    pen.line(&heading, 0, out)?;
    if assessment.verdict != Verdict::Absent {
        let (open, answered): (Vec<_>, Vec<_>) = chapter
            .questions
            .iter()
            .partition(|(_, answers)| answers.is_empty());
        for (question, answers) in answered {
            write_question(*question, answers, pen, out)?;
        }
        if !open.is_empty() {
            let open: Vec<_> = open.iter().map(|(question, _)| question.text()).collect();
            pen.line(&format!("{NOTHING}: {}", open.join(" ")), 2, out)?;
        }
    }
    for concern in &chapter.concerns {
        write_concern(concern, pen, out)?;
    }
    for gap in chapter.gaps.iter().take(MAX_COUNT) {
        let text = format!("not checked: {}  {}", gap.text, place(&gap.spot));
        pen.line(&visible::line(&text), 2, out)?;
    }
    write_more(chapter.gaps.len(), MAX_COUNT, 2, out)?;
    let hidden = chapter.hidden.describe();
    if !hidden.is_empty() {
        pen.line(&format!("not shown: {hidden}"), 2, out)?;
    }
    Ok(())
}

fn write_question(
    question: Question,
    answers: &[Answer],
    pen: Printer,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    pen.line(question.text(), 2, out)?;
    for answer in answers.iter().take(MAX_COUNT) {
        let text = format!("{}{}", answer.text, locations(&answer.locations));
        pen.line(&visible::line(&text), 4, out)?;
    }
    write_more(answers.len(), MAX_COUNT, 4, out)
}

fn write_concern(
    concern: &RuleFindings<'_>,
    pen: Printer,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    let severity = pen.severity(concern.severity);
    let what = format!("{}: {}", concern.rule, concern.summary);
    pen.line(&format!("{severity} {}", visible::line(&what)), 2, out)?;
    for finding in concern.findings.iter().take(MAX_COUNT) {
        let start = finding.place.start;
        let path = &finding.place.path;
        let text = format!("{path}:{}:{} {}", start.line, start.column, finding.message);
        pen.line(&visible::line(&text), 4, out)?;
    }
    write_more(concern.findings.len(), MAX_COUNT, 4, out)
}

fn write_more(all: usize, shown: usize, indent: usize, out: &mut dyn io::Write) -> io::Result<()> {
    match all.saturating_sub(shown) {
        0 => Ok(()),
        more => writeln!(out, "{:indent$}and {more} more", ""),
    }
}

/// Formats `  a.yaml:3 and 2 more`; empty without locations.
pub(super) fn locations(locations: &[SourceLine]) -> String {
    match locations {
        [] => String::new(),
        [one] => format!("  {}", place(one)),
        [first, rest @ ..] => format!("  {} and {} more", place(first), rest.len()),
    }
}

/// `a.yaml:3`.
pub(super) fn place(spot: &SourceLine) -> String {
    format!("{}:{}", spot.path, spot.line)
}

/// Styles and wraps terminal output.
#[derive(Clone, Copy)]
struct Printer {
    paint: Paint,
    width: usize,
}

impl Printer {
    fn verdict(self, verdict: Verdict, words: &str) -> String {
        match verdict {
            Verdict::NotFit => self.paint.severity(Severity::Error, words),
            Verdict::Reserved | Verdict::Unknown => self.paint.severity(Severity::Warning, words),
            Verdict::Open => self.paint.severity(Severity::Info, words),
            Verdict::Fit => self.paint.good(words),
            Verdict::Absent => self.paint.dim(words),
        }
    }

    fn severity(self, severity: Severity) -> String {
        self.paint.severity(severity, severity_word(severity))
    }

    fn line(self, text: &str, indent: usize, out: &mut dyn io::Write) -> io::Result<()> {
        let text = wrap(text, indent, indent + 2, self.width);
        writeln!(out, "{:indent$}{text}", "")
    }
}
