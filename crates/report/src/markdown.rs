//! A summary in Markdown, as the page of a run in GitHub Actions shows it. Columns count characters.

use std::cmp::Reverse;
use std::io;

use seaworthy_base::finding::{Finding, Report};
use seaworthy_base::value::path::percent_encode;

use super::log_safe::written_length;
use super::paint::Paint;
use super::summary::Summary;
use super::{
    STDIN, View, by_file, changes, diff, ending, message_with_template, relative, severity_word,
    title, visible,
};

/// GitHub takes 1 MiB for the summary of a step:
/// <https://docs.github.com/en/actions/reference/workflows-and-actions/workflow-commands#step-isolation-and-limits>.
const MAX_BYTES: usize = 900 * 1024;

/// GitHub takes 65,536 characters for a comment. The rest is for what a script adds.
pub(super) const MAX_COMMENT_BYTES: usize = 64_000;

/// The shares of a comment that the findings and the last lines can take.
const MAX_FINDINGS_BYTES: usize = 25_000;
const MAX_ENDING_BYTES: usize = 5_000;

/// An invisible character. Escapes do not prevent all links: GitHub looks for some of them in the decoded text.
const WORD_JOINER: &str = "&#8288;";

/// Writes the shown findings, the changes with their diffs, and what was covered.
pub(super) fn write(report: &Report, view: &View, out: &mut dyn io::Write) -> io::Result<()> {
    let counts = ending::found(&Summary::of(report, view), Paint::new(false));
    let mut text = match (&*counts, &report.changes) {
        ("", None) => "## seaworthy: no findings\n\n".to_owned(),
        ("", Some(_)) => "## seaworthy: no new findings\n\n".to_owned(),
        _ => format!("## seaworthy: {counts}\n\n"),
    };
    let plain = View {
        color: false,
        ..view.clone()
    };
    let mut covered = Vec::new();
    ending::write_ending(report, &plain, &mut covered)?;
    let mut ending = String::new();
    // From the end, because the counts matter most.
    for line in String::from_utf8_lossy(&covered).lines().rev() {
        // Two spaces keep the line end.
        let line = prose(line) + "  \n";
        if ending.len() + line.len() <= MAX_ENDING_BYTES {
            ending.insert_str(0, &line);
        }
    }
    if let Some(changes) = &report.changes {
        text += &findings(report, view, MAX_FINDINGS_BYTES);
        text += &changes::markdown(changes);
        let left =
            MAX_COMMENT_BYTES.saturating_sub(written_length(&text) + written_length(&ending));
        text += &diff::markdown(changes, left);
    } else {
        text += &findings(report, view, MAX_BYTES);
    }
    let rule = if ending.is_empty() { "" } else { "---\n\n" };
    write!(out, "{text}{rule}{ending}")
}

/// A list for each file, the files with the worst findings first.
fn findings(report: &Report, view: &View, limit: usize) -> String {
    let mut files = Vec::from_iter(by_file(report, view));
    files.sort_by_key(|(_, findings)| Reverse(findings.iter().map(|it| it.severity).max()));
    let (mut text, mut left_out) = (String::new(), 0);
    for (path, mut findings) in files {
        findings.sort_by_key(|finding| Reverse(finding.severity));
        let url = view
            .link_base
            .as_ref()
            .and_then(|base| file_url(base, path));
        let mut heading = format!("#### {}\n\n", linked(code(path), url.as_deref()));
        for finding in findings {
            let item = item(finding, url.as_deref());
            if text.len() + heading.len() + item.len() > limit {
                left_out += 1;
            } else {
                text = text + &std::mem::take(&mut heading) + &item;
            }
        }
        text += if heading.is_empty() { "\n" } else { "" };
    }
    if left_out > 0 {
        text += &format!("{left_out} more are left out.\n\n");
    }
    text
}

fn item(finding: &Finding, file_url: Option<&str>) -> String {
    let start = finding.place.start;
    let line_url = file_url.map(|url| format!("{url}#L{}", start.line));
    let rule_url = finding.url.as_deref().filter(|_| !finding.facts.is_custom);
    let mut what = prose(&message_with_template(finding));
    if let Some(hidden) = &finding.hidden {
        what = format!("{what} ({})", prose(&ending::hidden_note(hidden)));
    }
    format!(
        "- **{}** at {}: {what} · {}\n",
        severity_word(finding.severity),
        linked(
            format!("{}:{}", start.line, start.column),
            line_url.as_deref()
        ),
        link(&title(finding), rule_url),
    )
}

/// The address of a file, unless it is outside the directory or inside an archive.
fn file_url(base: &str, path: &str) -> Option<String> {
    let path = relative(path);
    let is_outside = path.split('/').any(|name| matches!(name, "" | ".."));
    (path != STDIN && !is_outside && !path.contains(".tgz/"))
        .then(|| format!("{}/{}", base.trim_end_matches('/'), percent_encode(path)))
}

/// Escapes a line, and keeps what it has in backticks as code. It is not for a table, whose `|` would end the code.
fn prose(text: &str) -> String {
    let pieces: Vec<_> = text.split('`').collect();
    // Two code spans without text between them would be read as one.
    if pieces.len() % 2 == 0 || text.contains("``") {
        return cell(text);
    }
    let piece = |(index, piece): (usize, &str)| match index % 2 {
        0 => cell(piece),
        _ => code(piece),
    };
    pieces.into_iter().enumerate().map(piece).collect()
}

fn code(text: &str) -> String {
    format!("`{}`", visible::line(text).replace('`', "\u{fffd}"))
}

fn linked(markdown: String, url: Option<&str>) -> String {
    match url {
        Some(url) => format!("[{markdown}]({})", address(url)),
        None => markdown,
    }
}

/// Returns a link, or only its text if there is no address.
pub fn link(text: &str, url: Option<&str>) -> String {
    linked(cell(text), url)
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
