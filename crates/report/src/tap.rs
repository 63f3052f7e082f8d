//! The Test Anything Protocol: <https://testanything.org/tap-version-14-specification.html>.
//!
//! Each finding is a failed test, and each file without findings a passed one. Columns count characters.

use std::io;

use seaworthy_base::finding::{Finding, Outcome, Report};
use serde_json::json;

use super::{View, by_file, ending, message_with_template, severity_word, title, visible};

/// Writes the plan and a point for each finding, then one for each input without.
pub(super) fn write(report: &Report, view: &View, out: &mut dyn io::Write) -> io::Result<()> {
    let found = by_file(report, view);
    let entries = report.coverage.entries.iter();
    let without: Vec<_> = entries
        .filter(|entry| entry.outcome != Outcome::Empty && !found.contains_key(&*entry.path))
        .collect();
    let findings: Vec<_> = found.into_values().flatten().collect();
    writeln!(out, "TAP version 14\n1..{}", findings.len() + without.len())?;
    for (index, finding) in findings.iter().enumerate() {
        write_finding(index + 1, finding, out)?;
    }
    for (index, entry) in without.iter().enumerate() {
        let number = findings.len() + index + 1;
        write!(out, "ok {number} - {}", escaped(&entry.path))?;
        if entry.outcome == Outcome::NotChecked {
            write!(out, " # SKIP {}", escaped(&entry.reason))?;
        }
        writeln!(out)?;
    }
    Ok(())
}

fn write_finding(number: usize, finding: &Finding, out: &mut dyn io::Write) -> io::Result<()> {
    let place = &finding.place;
    let name = format!(
        "{}:{}:{}: {} {}",
        place.path,
        place.start.line,
        place.start.column,
        title(finding),
        message_with_template(finding)
    );
    write!(out, "not ok {number} - {}", escaped(&name))?;
    if let Some(hidden) = &finding.hidden {
        let note = ending::hidden_note(hidden);
        return writeln!(out, " # SKIP {}", escaped(&note));
    }
    writeln!(out, "\n  ---")?;
    let lines = [
        ("severity", severity_word(finding.severity).into()),
        ("file", json!(&*place.path)),
        ("line", place.start.line.into()),
        ("column", place.start.column.into()),
    ];
    let url = finding.url.as_deref().map(|url| ("url", json!(url)));
    for (key, value) in lines.into_iter().chain(url) {
        // A JSON value is a YAML one.
        writeln!(out, "  {key}: {}", visible::line(&value.to_string()))?;
    }
    writeln!(out, "  ...")
}

/// A description in which nothing begins a directive.
fn escaped(text: &str) -> String {
    visible::line(text)
        .replace('\\', "\\\\")
        .replace('#', "\\#")
}
