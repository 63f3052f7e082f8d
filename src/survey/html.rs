//! The HTML format: one self-contained file without scripts. It is also well-formed XML.

use std::io;

use seaworthy_base::finding::Severity;
use seaworthy_report::{rule_url, severity_word, xml};

use super::area::Question;
use super::area_report::{AreaReport, RuleFindings};
use super::set_survey::{Answer, SourceLine};
use super::text::{NOTHING, place};
use super::verdict::Verdict;
use super::{Survey, layout, svg};

const STYLE: &str = include_str!("style.css");

/// The SHA-256 hash of the style sheet, for the content security policy.
const STYLE_HASH: &str = "KyAIPElX1n2NBWpM5gCSVDeNrVxyKXC9IpKI+utvt6c=";

/// Writes the verdict, the overview, the areas, the gaps and the graph.
pub(super) fn write(survey: &Survey<'_>, out: &mut dyn io::Write) -> io::Result<()> {
    let assessment = &survey.assessment;
    let sentence = assessment.verdict.sentence();
    writeln!(
        out,
        "<!DOCTYPE html>\n<html lang=\"en\" xmlns=\"http://www.w3.org/1999/xhtml\">\n<head>\n<meta charset=\"utf-8\"/>\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\"/>\n\
         <meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src 'sha256-{STYLE_HASH}'; base-uri 'none'; form-action 'none'\"/>\n\
         <title>{sentence}: survey by seaworthy</title>\n<style>{STYLE}</style>\n</head>\n<body>\n<main>"
    )?;
    writeln!(
        out,
        "<h1 class=\"{}\">{sentence}</h1>\n<p>{}</p>\n<p class=\"soft\">Read: {}</p>",
        class(assessment.verdict),
        xml::prose(&assessment.reason),
        xml::prose(&survey.covered)
    )?;
    write_overview(survey, out)?;
    for chapter in &survey.chapters {
        write_area(chapter, out)?;
    }
    if !survey.unseen.is_empty() {
        writeln!(
            out,
            "<section aria-labelledby=\"unseen\">\n<h2 id=\"unseen\">Not checked</h2>\n<ul>"
        )?;
        for unseen in &survey.unseen {
            writeln!(out, "<li>{}</li>", xml::prose(unseen))?;
        }
        writeln!(out, "</ul>\n</section>")?;
    }
    write_graph(survey, out)?;
    writeln!(out, "</main>\n</body>\n</html>")
}

const fn class(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::NotFit => "not-fit",
        Verdict::Unknown => "unknown",
        Verdict::Reserved => "reserved",
        Verdict::Open => "open",
        Verdict::Fit => "fit",
        Verdict::Absent => "absent",
    }
}

fn write_overview(survey: &Survey<'_>, out: &mut dyn io::Write) -> io::Result<()> {
    writeln!(
        out,
        "<nav aria-label=\"Areas\" class=\"scroll\" tabindex=\"0\">\n<table>\n<thead><tr><th scope=\"col\">Area</th><th scope=\"col\">Verdict</th><th scope=\"col\">Why</th></tr></thead>\n<tbody>"
    )?;
    for (index, chapter) in survey.chapters.iter().enumerate() {
        let assessment = &chapter.assessment;
        writeln!(
            out,
            "<tr><th scope=\"row\"><a href=\"#area-{index}\">{}</a></th><td class=\"verdict {}\">{}</td><td>{}</td></tr>",
            chapter.area.title(),
            class(assessment.verdict),
            assessment.verdict.label(),
            xml::prose(&assessment.reason)
        )?;
    }
    writeln!(out, "</tbody>\n</table>\n</nav>")
}

fn write_area(chapter: &AreaReport<'_>, out: &mut dyn io::Write) -> io::Result<()> {
    let assessment = &chapter.assessment;
    let index = chapter.area as usize;
    writeln!(
        out,
        "<section aria-labelledby=\"area-{index}\">\n<h2 id=\"area-{index}\">{}: <span class=\"{}\">{}</span></h2>\n<p>{}</p>",
        chapter.area.title(),
        class(assessment.verdict),
        assessment.verdict.label(),
        xml::prose(&assessment.reason)
    )?;
    if assessment.verdict != Verdict::Absent {
        write_questions(&chapter.questions, out)?;
    }
    for concern in &chapter.concerns {
        write_concern(concern, out)?;
    }
    if !chapter.gaps.is_empty() {
        writeln!(out, "<h3>Not checked</h3>\n<ul>")?;
        for gap in &chapter.gaps {
            let locations = [gap.spot.clone()];
            writeln!(
                out,
                "<li>{}{}</li>",
                xml::prose(&gap.text),
                places(&locations)
            )?;
        }
        writeln!(out, "</ul>")?;
    }
    let hidden = chapter.hidden.describe();
    if !hidden.is_empty() {
        writeln!(
            out,
            "<p class=\"soft\">Not shown: {}</p>",
            xml::line(&hidden)
        )?;
    }
    writeln!(out, "</section>")
}

fn write_questions(
    questions: &[(Question, Vec<Answer>)],
    out: &mut dyn io::Write,
) -> io::Result<()> {
    let (open, answered): (Vec<_>, Vec<_>) = questions
        .iter()
        .partition(|(_, answers)| answers.is_empty());
    if !answered.is_empty() {
        writeln!(out, "<dl>")?;
        for (question, answers) in answered {
            writeln!(out, "<dt>{}</dt>", xml::line(question.text()))?;
            for answer in answers {
                let (text, places) = (xml::prose(&answer.text), places(&answer.locations));
                writeln!(out, "<dd>{text}{places}</dd>")?;
            }
        }
        writeln!(out, "</dl>")?;
    }
    if !open.is_empty() {
        let open: Vec<_> = open.iter().map(|(question, _)| question.text()).collect();
        let open = xml::line(&open.join(" "));
        writeln!(
            out,
            "<p><span class=\"reserved\">{NOTHING}</span>: {open}</p>"
        )?;
    }
    Ok(())
}

/// The maximum number of locations listed per answer.
const MAX_LOCATIONS: usize = 5;

fn places(locations: &[SourceLine]) -> String {
    let shown = locations.iter().take(MAX_LOCATIONS);
    let mut places: Vec<_> = shown.map(place).collect();
    if let Some(more) = locations.len().checked_sub(MAX_LOCATIONS + 1) {
        places.push(format!("and {} more", more + 1));
    }
    match places.is_empty() {
        true => String::new(),
        false => format!(
            " <span class=\"where\">{}</span>",
            xml::line(&places.join(", "))
        ),
    }
}

fn write_concern(concern: &RuleFindings<'_>, out: &mut dyn io::Write) -> io::Result<()> {
    let severity = severity_word(concern.severity);
    writeln!(
        out,
        "<h3><span class=\"{severity}\">{severity}</span> {}: {}</h3>\n<ul>",
        xml::link(concern.rule, rule_url(concern.rule).as_deref()),
        xml::prose(concern.summary)
    )?;
    for finding in &concern.findings {
        let start = finding.place.start;
        let place = format!("{}:{}:{}", finding.place.path, start.line, start.column);
        writeln!(
            out,
            "<li>{}{} <span class=\"where\">{}</span></li>",
            milder(finding.severity, concern.severity),
            xml::prose(&finding.message),
            xml::line(&place),
        )?;
    }
    writeln!(out, "</ul>")
}

/// Labels a finding that is less severe than others of its rule.
fn milder(severity: Severity, worst: Severity) -> String {
    let word = severity_word(severity);
    match severity == worst {
        true => String::new(),
        false => format!("<span class=\"{word}\">{word}</span> "),
    }
}

fn write_graph(survey: &Survey<'_>, out: &mut dyn io::Write) -> io::Result<()> {
    let dependencies = &survey.dependencies;
    if dependencies.parts.is_empty() {
        return Ok(());
    }
    let drawing = layout::draw(dependencies);
    writeln!(
        out,
        "<section aria-labelledby=\"graph\">\n<h2 id=\"graph\">Dependencies</h2>"
    )?;
    let (drawn, all) = (drawing.nodes.len(), dependencies.parts.len());
    if drawn > 0 {
        writeln!(
            out,
            "<p>{drawn} of {all} parts are drawn, each to the left of its dependencies. The graph shows at most 60 parts, and omits configuration, Secrets and sources that only one part uses. Each part links to its row in the full table.</p>"
        )?;
        write_legend(&drawing, out)?;
        writeln!(
            out,
            "<div class=\"scroll\" tabindex=\"0\" role=\"region\" aria-label=\"Dependency graph\">"
        )?;
        svg::write(&drawing, dependencies, out)?;
        writeln!(out, "</div>")?;
    }
    write_table(survey, out)?;
    writeln!(out, "</section>")
}

fn write_legend(drawing: &layout::Drawing, out: &mut dyn io::Write) -> io::Result<()> {
    writeln!(out, "<ul class=\"legend\" aria-label=\"Legend\">")?;
    for (stroke, meaning) in svg::STROKES {
        writeln!(out, "<li>{} {meaning}</li>", svg::sample(stroke))?;
    }
    if drawing.arrows.iter().any(|arrow| arrow.is_in_cycle) {
        let cycle = svg::sample("cycle");
        writeln!(out, "<li>{cycle} is part of a dependency cycle</li>")?;
    }
    writeln!(out, "</ul>")
}

fn write_table(survey: &Survey<'_>, out: &mut dyn io::Write) -> io::Result<()> {
    let dependencies = &survey.dependencies;
    writeln!(
        out,
        "<h3 id=\"parts\">All parts</h3>\n<div class=\"scroll\" tabindex=\"0\" role=\"region\" aria-labelledby=\"parts\">\n<table>\n<thead><tr><th scope=\"col\">Part</th><th scope=\"col\">Type</th><th scope=\"col\">Location</th><th scope=\"col\">Depends on</th></tr></thead>\n<tbody>"
    )?;
    for (index, part) in dependencies.parts.iter().enumerate() {
        let needs = dependencies.needs_of(index).map(|need| {
            let to = &dependencies.parts[need.to];
            format!(
                "<li>{}: <a href=\"#part-{}\">{}</a> <span class=\"where\">{}</span></li>",
                need.reason.word(),
                need.to,
                xml::line(&to.name),
                xml::line(&place(&need.spot))
            )
        });
        let needs: String = needs.collect();
        let needs = match needs.is_empty() {
            true => "nothing in the checked files".to_owned(),
            false => format!("<ul>{needs}</ul>"),
        };
        writeln!(
            out,
            "<tr id=\"part-{index}\"><th scope=\"row\"><code>{}</code></th><td>{}</td><td class=\"where\">{}</td><td>{needs}</td></tr>",
            xml::line(&part.name),
            xml::line(&svg::what(part)),
            xml::line(&place(&part.spot))
        )?;
    }
    writeln!(out, "</tbody>\n</table>\n</div>")
}
