//! Workflow commands, which GitHub Actions turns into annotations of the changed lines.
//!
//! The escaping is that of `@actions/core`, `packages/core/src/command.ts`.

use std::cmp::Reverse;
use std::io;

use seaworthy_base::finding::{Finding, Report, Severity};

use super::{
    Format, LogSafe, View, ending, message_with_template, relative, shown, title, visible,
};

/// Writes a command for each finding, then the counts and what was covered in plain lines.
///
/// GitHub shows the first few of each severity only: the worst come first.
pub(super) fn write(report: &Report, view: &View, out: &mut dyn io::Write) -> io::Result<()> {
    let mut findings: Vec<_> = shown(report, view).collect();
    findings.sort_by_key(|finding| Reverse(finding.severity));
    for finding in findings {
        write_command(finding, out)?;
    }
    let out = &mut LogSafe::new(out, Format::Concise);
    ending::write_tables(report, &plain(view), out)?;
    ending::write_ending(report, &plain(view), out)
}

fn write_command(finding: &Finding, out: &mut dyn io::Write) -> io::Result<()> {
    let place = &finding.place;
    let command = match finding.severity {
        // A suppressed finding does not fail the run.
        _ if finding.hidden.is_some() => "notice",
        Severity::Error => "error",
        Severity::Warning => "warning",
        Severity::Info => "notice",
    };
    let [start, end] = [place.start, place.end.max(place.start)];
    let properties = [
        ("file", relative(&place.path).to_owned()),
        ("line", start.line.to_string()),
        ("endLine", end.line.to_string()),
        ("col", start.column.to_string()),
        ("endColumn", end.column.to_string()),
        ("title", title(finding)),
    ];
    let properties: Vec<_> = properties
        .iter()
        .map(|(name, value)| format!("{name}={}", property(value)))
        .collect();
    writeln!(
        out,
        "::{command} {}::{}",
        properties.join(","),
        message(finding)
    )
}

/// Appends the suppression or the help to the message, because an annotation has only one text.
fn message(finding: &Finding) -> String {
    let mut text = visible::line(&message_with_template(finding)).into_owned();
    if let Some(hidden) = &finding.hidden {
        text = format!("{text}\n{}", ending::hidden_note(hidden));
    } else if let Some(help) = &finding.help {
        text = format!("{text}\nhelp: {}", visible::lines(help));
    }
    escaped(&text)
}

fn property(value: &str) -> String {
    escaped(&visible::line(value))
        .replace(':', "%3A")
        .replace(',', "%2C")
}

fn escaped(text: &str) -> String {
    text.replace('%', "%25")
        .replace('\r', "%0D")
        .replace('\n', "%0A")
}

fn plain(view: &View) -> View {
    View {
        color: false,
        ..view.clone()
    }
}
