//! The page in Markdown.

use std::io;

use seaworthy_report::markdown::{cell, link};
use seaworthy_report::{rule_url, severity_word, title};

use super::Survey;
use super::area_report::{AreaReport, RuleFindings};
use super::set_survey::Answer;
use super::text::{NOTHING, locations, place};
use super::verdict::Verdict;

/// Writes the verdict, the overview, the areas, the gaps, and the graph as a table.
pub(super) fn write(survey: &Survey<'_>, out: &mut dyn io::Write) -> io::Result<()> {
    let assessment = &survey.assessment;
    let sentence = assessment.verdict.sentence();
    writeln!(out, "# {sentence}\n\n{}\n", cell(&assessment.reason))?;
    writeln!(out, "Read: {}\n", cell(&survey.covered))?;
    writeln!(out, "| area | verdict | why |\n|---|---|---|")?;
    for chapter in &survey.chapters {
        let assessment = &chapter.assessment;
        let (area, verdict) = (chapter.area.title(), assessment.verdict.label());
        writeln!(out, "| {area} | {verdict} | {} |", cell(&assessment.reason))?;
    }
    for chapter in &survey.chapters {
        write_area(chapter, out)?;
    }
    if !survey.unseen.is_empty() {
        writeln!(out, "\n## Not checked\n")?;
        for unseen in &survey.unseen {
            writeln!(out, "- {}", cell(unseen))?;
        }
    }
    write_graph(survey, out)
}

fn write_area(chapter: &AreaReport<'_>, out: &mut dyn io::Write) -> io::Result<()> {
    let assessment = &chapter.assessment;
    let (area, verdict) = (chapter.area.title(), assessment.verdict.label());
    writeln!(
        out,
        "\n## {area}: {verdict}\n\n{}",
        cell(&assessment.reason)
    )?;
    if assessment.verdict != Verdict::Absent {
        writeln!(out)?;
        for (question, answers) in &chapter.questions {
            writeln!(out, "- **{}**", question.text())?;
            write_answers(answers, out)?;
        }
    }
    for concern in &chapter.concerns {
        write_concern(concern, out)?;
    }
    if !chapter.gaps.is_empty() {
        writeln!(out, "\nNot checked:\n")?;
        for gap in &chapter.gaps {
            writeln!(out, "- {} ({})", cell(&gap.text), cell(&place(&gap.spot)))?;
        }
    }
    let hidden = chapter.hidden.describe();
    if !hidden.is_empty() {
        writeln!(out, "\nNot shown: {hidden}")?;
    }
    Ok(())
}

fn write_answers(answers: &[Answer], out: &mut dyn io::Write) -> io::Result<()> {
    if answers.is_empty() {
        writeln!(out, "  - {NOTHING}")?;
    }
    for answer in answers {
        let text = cell(&answer.text);
        match locations(&answer.locations).trim() {
            "" => writeln!(out, "  - {text}")?,
            locations => writeln!(out, "  - {text} ({})", cell(locations))?,
        }
    }
    Ok(())
}

fn write_concern(concern: &RuleFindings<'_>, out: &mut dyn io::Write) -> io::Result<()> {
    writeln!(
        out,
        "\n{} {}: {}\n",
        severity_word(concern.severity),
        link(concern.rule, rule_url(concern.rule).as_deref()),
        cell(concern.summary)
    )?;
    for finding in &concern.findings {
        let start = finding.place.start;
        writeln!(
            out,
            "- {} {}:{}:{} {} ({})",
            severity_word(finding.severity),
            cell(&finding.place.path),
            start.line,
            start.column,
            cell(&finding.message),
            cell(&title(finding))
        )?;
    }
    Ok(())
}

fn write_graph(survey: &Survey<'_>, out: &mut dyn io::Write) -> io::Result<()> {
    let dependencies = &survey.dependencies;
    if dependencies.needs.is_empty() {
        return Ok(());
    }
    writeln!(out, "\n## Dependencies\n")?;
    writeln!(out, "| what | needs | why | where |\n|---|---|---|---|")?;
    for need in &dependencies.needs {
        let [from, to] = [need.from, need.to].map(|index| &dependencies.parts[index]);
        writeln!(
            out,
            "| {} {} | {} {} | {} | {} |",
            cell(&from.kind),
            cell(&from.name),
            cell(&to.kind),
            cell(&to.name),
            need.reason.word(),
            cell(&place(&need.spot))
        )?;
    }
    Ok(())
}
