//! A summary in Markdown, as the page of a run in GitHub Actions shows it. Columns count characters.

use std::cmp::Reverse;
use std::io;

use seaworthy_base::finding::{Finding, Report};

use super::{View, changes, ending, message_with_template, severity_word, shown, title, visible};

/// GitHub takes 1 MiB for the summary of a step:
/// <https://docs.github.com/en/actions/reference/workflows-and-actions/workflow-commands#step-isolation-and-limits>.
const MAX_BYTES: usize = 900 * 1024;

/// An invisible character. Escapes do not prevent all links: GitHub looks for some of them in the decoded text.
const WORD_JOINER: &str = "&#8288;";

/// Writes a table of the shown findings, the worst first, and what was covered.
pub(super) fn write(report: &Report, view: &View, out: &mut dyn io::Write) -> io::Result<()> {
    let mut findings: Vec<_> = shown(report, view).collect();
    findings.sort_by_key(|finding| Reverse(finding.severity));
    writeln!(out, "## seaworthy\n")?;
    let mut limit = MAX_BYTES;
    if let Some(changes) = &report.changes {
        writeln!(out, "{}### Findings\n", changes::markdown(changes))?;
        limit = changes::MAX_BYTES;
    }
    if !findings.is_empty() {
        write_table(&findings, limit, out)?;
    }
    let plain = View {
        color: false,
        ..view.clone()
    };
    let mut covered = Vec::new();
    ending::write_ending(report, &plain, &mut covered)?;
    for line in String::from_utf8_lossy(&covered).lines() {
        // Two spaces keep the line end.
        writeln!(out, "{}  ", cell(line))?;
    }
    Ok(())
}

fn write_table(findings: &[&Finding], limit: usize, out: &mut dyn io::Write) -> io::Result<()> {
    writeln!(out, "| severity | where | rule | what |\n|---|---|---|---|")?;
    let mut written = 0;
    for (index, finding) in findings.iter().enumerate() {
        let row = row(finding);
        written += row.len();
        if written > limit {
            writeln!(out, "\n{} more are left out.", findings.len() - index)?;
            break;
        }
        writeln!(out, "{row}")?;
    }
    writeln!(out)
}

fn row(finding: &Finding) -> String {
    let place = &finding.place;
    let url = finding.url.as_deref().filter(|_| !finding.facts.is_custom);
    let mut what = cell(&message_with_template(finding));
    if let Some(hidden) = &finding.hidden {
        what = format!("{what} ({})", cell(&ending::hidden_note(hidden)));
    }
    format!(
        "| {} | {}:{}:{} | {} | {what} |",
        severity_word(finding.severity),
        cell(&place.path),
        place.start.line,
        place.start.column,
        link(&title(finding), url),
    )
}

/// Returns a link, or only its text if there is no address.
pub fn link(text: &str, url: Option<&str>) -> String {
    match url {
        Some(url) => format!("[{}]({})", cell(text), address(url)),
        None => cell(text),
    }
}

/// An address inside parentheses, in a cell.
fn address(url: &str) -> String {
    let ends = |c: char| matches!(c, '(' | ')' | '<' | '>' | '|' | '`' | '\\') || c.is_whitespace();
    let encoded = url.chars().map(|c| {
        if ends(c) || c.is_control() {
            let mut bytes = [0; 4];
            let bytes = c.encode_utf8(&mut bytes).bytes();
            bytes.map(|byte| format!("%{byte:02X}")).collect()
        } else {
            c.to_string()
        }
    });
    encoded.collect()
}

/// Escapes text for GitHub's Markdown, so that it cannot become markup, a mention or a link.
pub fn cell(text: &str) -> String {
    let mut cell = String::new();
    let text = visible::line(text);
    for (at, c) in text.char_indices() {
        let (before, rest) = text.as_bytes().split_at(at);
        if continues_link(before, rest) {
            cell += WORD_JOINER;
        }
        match c {
            '<' => cell += "&lt;",
            '>' => cell += "&gt;",
            '&' => cell += "&amp;",
            '@' => cell += "&#64;",
            ':' => cell += "&#58;",
            '|' => cell += "&#124;",
            '\\' | '`' | '*' | '_' | '[' | ']' | '#' | '~' | '!' | '$' => {
                cell.push('\\');
                cell.push(c);
            }
            c => cell.push(c),
        }
    }
    cell
}

/// Whether a bare address, a mention or a reference to an issue continues from `before` to `rest`.
fn continues_link(before: &[u8], rest: &[u8]) -> bool {
    match (before, rest) {
        ([.., b'w' | b'W', b'w' | b'W', b'w' | b'W'], [b'.', ..])
        | ([.., b'/'], [b'/', ..])
        | ([.., b'#'], [b'0'..=b'9', ..]) => true,
        ([.., b'@'], [next, ..]) => !next.is_ascii_whitespace(),
        _ => false,
    }
}
