//! One self-contained HTML page without scripts. Columns count characters.

use std::collections::BTreeMap;
use std::io;

use seaworthy_base::finding::{Finding, Outcome, Report, ResolvedLocation};

use super::{View, by_file, ending, message_with_template, severity_word, shown, title, xml};

const HEAD: &str = r#"<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>seaworthy</title>
<style>
:root { color-scheme: light dark; --error: light-dark(#b3001b, #ff8a8a); --warning: light-dark(#7a4d00, #f2c14e); --info: light-dark(#0b5cad, #8ab8ff); }
body { color: light-dark(#1b1f24, #e6edf3); background: light-dark(#ffffff, #0d1117); font: 1rem/1.5 system-ui, sans-serif; max-width: 70rem; margin: 2rem auto; padding: 0 1rem; }
h2 { font-size: 1.1rem; overflow-wrap: anywhere; }
h3 { font-size: 1rem; margin-bottom: 0; }
ul { list-style: none; padding: 0; } li { overflow-wrap: anywhere; }
.error { color: var(--error); } .warning { color: var(--warning); } .info { color: var(--info); }
pre { overflow-x: auto; border: 1px solid; padding: .5rem; tab-size: 4; white-space: pre; }
code { font: .95em ui-monospace, monospace; } mark { font-weight: bold; }
a { color: inherit; }
</style>
</head>
<body>
<main>
<h1>seaworthy</h1>
"#;

/// Writes the summary, an index of rules and files, and the findings of each file.
pub(super) fn write(report: &Report, view: &View, out: &mut dyn io::Write) -> io::Result<()> {
    out.write_all(HEAD.as_bytes())?;
    let plain = View {
        color: false,
        quiet: false,
        ..view.clone()
    };
    let mut covered = Vec::new();
    ending::write_ending(report, &plain, &mut covered)?;
    for line in String::from_utf8_lossy(&covered).lines() {
        writeln!(out, "<p>{}</p>", xml::line(line))?;
    }
    write_not_understood(report, out)?;
    let files = by_file(report, view);
    if files.len() > 1 {
        write_rules(report, view, out)?;
        write_files(&files, out)?;
    }
    for (number, (path, findings)) in files.iter().enumerate() {
        writeln!(
            out,
            "<section id=\"file-{number}\">\n<h2>{}</h2>",
            xml::line(path)
        )?;
        for finding in findings {
            write_finding(finding, out)?;
        }
        writeln!(out, "</section>")?;
    }
    writeln!(out, "</main>\n</body>\n</html>")
}

/// Lists the inputs that could not be checked, because the reader cannot run `--show coverage`.
fn write_not_understood(report: &Report, out: &mut dyn io::Write) -> io::Result<()> {
    let entries = report.coverage.entries.iter();
    let mut entries = entries
        .filter(|entry| entry.outcome == Outcome::NotChecked)
        .peekable();
    if entries.peek().is_none() {
        return Ok(());
    }
    writeln!(out, "<h2>Not checked</h2>\n<ul>")?;
    for entry in entries {
        let (path, reason) = (xml::line(&entry.path), xml::prose(&entry.reason));
        writeln!(out, "<li><strong>{path}</strong>: {reason}</li>")?;
    }
    writeln!(out, "</ul>")
}

fn write_rules(report: &Report, view: &View, out: &mut dyn io::Write) -> io::Result<()> {
    writeln!(out, "<h2>Rules</h2>\n<ul>")?;
    for (rule, (count, worst)) in ending::by_rule(shown(report, view)) {
        let severity = severity_word(worst);
        writeln!(
            out,
            "<li>{count} <span class=\"{severity}\">{severity}</span> {}</li>",
            xml::line(rule)
        )?;
    }
    writeln!(out, "</ul>")
}

fn write_files(files: &BTreeMap<&str, Vec<&Finding>>, out: &mut dyn io::Write) -> io::Result<()> {
    writeln!(out, "<h2>Files</h2>\n<ul>")?;
    for (number, (path, findings)) in files.iter().enumerate() {
        let (count, path) = (findings.len(), xml::line(path));
        writeln!(
            out,
            "<li>{count} <a href=\"#file-{number}\">{path}</a></li>"
        )?;
    }
    writeln!(out, "</ul>")
}

fn write_finding(finding: &Finding, out: &mut dyn io::Write) -> io::Result<()> {
    let start = finding.place.start;
    let severity = severity_word(finding.severity);
    writeln!(
        out,
        "<article>\n<h3><span class=\"{severity}\">{severity}</span> {}:{} {}</h3>\n<p>{}</p>",
        start.line,
        start.column,
        xml::link(&title(finding), finding.url.as_deref()),
        xml::prose(&message_with_template(finding)),
    )?;
    if let Some(hidden) = &finding.hidden {
        let note = ending::hidden_note(hidden);
        writeln!(out, "<p>{}</p>", xml::line(&note))?;
    }
    write_excerpt(&finding.place, out)?;
    for related in &finding.related {
        let place = &related.place;
        writeln!(
            out,
            "<p>{}:{}:{}: {}</p>",
            xml::line(&place.path),
            place.start.line,
            place.start.column,
            xml::prose(&related.message)
        )?;
    }
    if let Some(help) = &finding.help {
        writeln!(out, "<pre tabindex=\"0\">{}</pre>", xml::lines(help))?;
    }
    writeln!(out, "</article>")
}

/// The lines around the place, which is marked where it is whole in them.
fn write_excerpt(place: &ResolvedLocation, out: &mut dyn io::Write) -> io::Result<()> {
    let excerpt = &place.excerpt;
    if excerpt.text.is_empty() {
        return Ok(());
    }
    let text = |text: &str| xml::lines(&text.replace("\r\n", "\n").replace('\r', "\n"));
    let within = |byte: u32| byte.checked_sub(excerpt.start).map(|byte| byte as usize);
    let parts = within(place.start.byte)
        .zip(within(place.end.byte))
        .and_then(|(start, end)| {
            let before = excerpt.text.get(..start)?;
            Some((
                before,
                excerpt.text.get(start..end)?,
                excerpt.text.get(end..)?,
            ))
        });
    let lines = match parts {
        Some((before, marked, after)) => {
            format!(
                "{}<mark>{}</mark>{}",
                text(before),
                text(marked),
                text(after)
            )
        }
        None => text(&excerpt.text),
    };
    // Browsers leave out a line end right behind the tag.
    writeln!(out, "<pre tabindex=\"0\">\n{lines}</pre>")
}
