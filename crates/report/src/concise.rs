//! One line per finding: `path:line:column: severity rule[/case] message`. Columns count characters.

use std::io;

use seaworthy_base::finding::Report;

use super::fold::{FoldedItem, fold};
use super::paint::Paint;
use super::topic::TopicGroup;
use super::{View, ending, severity_word, title, visible};

/// Writes the findings, then the counts and what was covered.
pub(super) fn write(report: &Report, view: &View, out: &mut dyn io::Write) -> io::Result<()> {
    let paint = Paint::new(view.color);
    for item in fold(report, view) {
        match item {
            FoldedItem::Topic(topic) => write_topic(&topic, paint, out)?,
            FoldedItem::More(more) => writeln!(out, "{more}")?,
        }
    }
    ending::write_tables(report, view, out)?;
    ending::write_ending_with_next_step(report, view, out)
}

fn write_topic(topic: &TopicGroup<'_>, paint: Paint, out: &mut dyn io::Write) -> io::Result<()> {
    let finding = topic.lead;
    let place = &finding.place;
    write!(
        out,
        "{}:{}:{}: {} {} {}",
        visible::line(&place.path),
        place.start.line,
        place.start.column,
        paint.severity(finding.severity, severity_word(finding.severity)),
        title(finding),
        visible::line(&finding.message),
    )?;
    if let Some(template) = &finding.template {
        let note = format!("(from {})", visible::line(template));
        write!(out, " {}", paint.dim(&note))?;
    }
    let also = also(topic);
    if !also.is_empty() {
        write!(out, " {}", paint.dim(&format!("(also {also})")))?;
    }

    if let Some(hidden) = &finding.hidden {
        let note = ending::hidden_note(hidden);
        write!(out, " {}", paint.dim(&format!("({note})")))?;
    }
    writeln!(out)
}

/// `host-ipc; host-path-volume in line 34`: the other rules of a topic, and where, unless it is in the line already named.
fn also(topic: &TopicGroup<'_>) -> String {
    let line = topic.lead.place.start.line;
    let mut parts: Vec<String> = Vec::new();
    for also in topic.also() {
        let titles = also.titles.join(", ");
        let part = match also.place.start.line {
            other if other == line => titles,
            other => format!("{titles} in line {other}"),
        };
        if !parts.contains(&part) {
            parts.push(part);
        }
    }
    parts.join("; ")
}
