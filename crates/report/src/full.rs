//! The format for terminals: each finding with its source lines, its help and its documentation.

use std::collections::HashSet;
use std::io;

use seaworthy_base::finding::{Finding, Problem, Report, Severity};

use super::draw::DrawnFinding;
use super::fold::{FoldedItem, fold};
use super::paint::Paint;
use super::topic::TopicGroup;
use super::wrap::wrap;
use super::{STDIN, View, ending, severity_word, title, visible};

/// The most related locations to show.
const RELATED: usize = 6;

/// How many lines are given to the other findings of a topic.
const ALSO: usize = 6;

/// Writes the grouped findings, then the summary.
pub(super) fn write(report: &Report, view: &View, out: &mut dyn io::Write) -> io::Result<()> {
    let mut printed = AlreadyPrinted::default();
    for item in fold(report, view) {
        match item {
            FoldedItem::Topic(topic) => write_topic(&topic, view, &mut printed, out)?,
            FoldedItem::More(more) => writeln!(out, "{more}")?,
        }
        writeln!(out)?;
    }
    ending::write_tables(report, view, out)?;
    ending::write_ending_with_next_step(report, view, out)
}

/// The texts that are not repeated.
#[derive(Default)]
struct AlreadyPrinted<'a> {
    /// Rules whose pages were named.
    rules: HashSet<&'a str>,
    /// Helps, by the file they were given for.
    helps: HashSet<(&'a str, String)>,
    /// The last help.
    last: String,
}

impl<'a> AlreadyPrinted<'a> {
    /// Whether a help differs from the previous one and from all others in this file. Indentation does not count.
    fn is_new(&mut self, path: &'a str, help: &str) -> bool {
        let words = help.lines().map(str::trim_start).collect::<Vec<_>>();
        let words = words.join("\n");
        let is_new = self.helps.insert((path, words.clone())) && words != self.last;
        self.last = words;
        is_new
    }
}

fn write_topic<'a>(
    topic: &TopicGroup<'a>,
    view: &View,
    printed: &mut AlreadyPrinted<'a>,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    let finding = topic.lead;
    let paint = Paint::new(view.color);
    write_message(finding.severity, Some(finding), &finding.message, view, out)?;
    let related = finding.related.iter().cloned().chain(topic.near());
    let related: Vec<_> = related.take(RELATED).collect();
    let block = DrawnFinding::new(finding.severity, &finding.place, &related, view);
    block.write(view, out)?;
    let left_out = finding.related.len().saturating_sub(RELATED);
    if left_out > 0 {
        let note = paint.word("note:");
        writeln!(
            out,
            "  {note} {left_out} more locations are in `--format json`"
        )?;
    }
    if let Some(object) = rendered(finding) {
        writeln!(out, "  {} {object}", paint.word("in:"))?;
    }
    write_also(topic, view, out)?;

    let is_news = |help: &&str| printed.is_new(&finding.place.path, help) || view.all;
    if let Some(help) = finding.help.as_deref().filter(is_news) {
        write_help(help, block.gutter(), view, out)?;
    }
    if let Some(hidden) = &finding.hidden {
        let note = paint.word("note:");
        writeln!(out, "  {note} {}", ending::hidden_note(hidden))?;
    }
    // Without a hyperlink, name the documentation at the rule's first finding.
    if printed.rules.insert(&finding.rule) && !(view.hyperlinks && finding.url.is_some()) {
        writeln!(out, "  {}", paint.dim(&format!("docs: {}", page(finding))))?;
    }
    Ok(())
}

/// Writes the first line: severity, rule and message.
fn write_message(
    severity: Severity,
    finding: Option<&Finding>,
    message: &str,
    view: &View,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    let word = severity_word(severity);
    let (name, shown) = match finding {
        Some(finding) => (
            format!("{word}[{}]:", title(finding)),
            format!("{word}[{}]:", linked(finding, view)),
        ),
        None => (format!("{word}:"), format!("{word}:")),
    };
    let message = visible::line(message);
    let message = wrap(&message, name.chars().count() + 1, 4, view.width);
    let name = Paint::new(view.color).severity(severity, &shown);
    writeln!(out, "{name} {message}")
}

/// Names the object and its template for piped input, where a line number is of little use.
fn rendered(finding: &Finding) -> Option<String> {
    let object = finding.object.as_deref()?;
    let object = format!("{} `{}`", object.kind, object.name);
    match &finding.template {
        Some(template) => Some(format!("{object} from {template}")),
        None if &*finding.place.path == STDIN => Some(object),
        None => None,
    }
    .map(|words| visible::line(&words).into_owned())
}

/// One line for each other place of the topic.
fn write_also(topic: &TopicGroup<'_>, view: &View, out: &mut dyn io::Write) -> io::Result<()> {
    let paint = Paint::new(view.color);
    let mut also = topic.also();
    let left_out = also.split_off(ALSO.min(also.len()));
    for (index, also) in also.iter().enumerate() {
        let head = if index == 0 {
            paint.word("also:")
        } else {
            " ".repeat("also:".len())
        };
        let word = severity_word(also.severity);
        let name = format!("{word}[{}]", also.titles.join(", "));
        let message = visible::line(&also.message);
        let message = if topic.is_at_lead(also.place) {
            format!(": {message}")
        } else {
            format!(" in line {}: {message}", also.place.start.line)
        };
        let message = wrap(&message, "  also: ".len() + name.len(), 10, view.width);
        writeln!(
            out,
            "  {head} {}{message}",
            paint.severity(also.severity, &name)
        )?;
    }
    if !left_out.is_empty() {
        let count: usize = left_out.iter().map(|also| also.titles.len()).sum();
        writeln!(out, "        and {count} more (--all shows them)")?;
    }
    Ok(())
}

/// Writes the help. Its YAML is aligned with the source lines above.
fn write_help(help: &str, gutter: usize, view: &View, out: &mut dyn io::Write) -> io::Result<()> {
    let help = visible::lines(help);
    let head = Paint::new(view.color).word("help:");
    for (index, line) in help.lines().enumerate() {
        match index {
            0 => writeln!(out, "  {head} {}", wrap(line, 8, 8, view.width))?,
            _ if line.is_empty() => writeln!(out)?,
            _ => writeln!(out, "{:gutter$}{line}", "")?,
        }
    }
    Ok(())
}

fn linked(finding: &Finding, view: &View) -> String {
    let title = title(finding);
    if view.hyperlinks && finding.url.is_some() {
        let url = page(finding);
        format!("\x1b]8;;{url}\x1b\\{title}\x1b]8;;\x1b\\")
    } else {
        title
    }
}

fn page(finding: &Finding) -> String {
    let command = format!("seaworthy explain {}", finding.rule);
    visible::line(finding.url.as_deref().unwrap_or(&command)).into_owned()
}

/// Writes a problem in a configuration or rule file.
pub(super) fn write_problem(
    problem: &Problem,
    view: &View,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    write_message(Severity::Error, None, &problem.message, view, out)?;
    let block = DrawnFinding::new(Severity::Error, &problem.place, &problem.related, view);
    block.write(view, out)?;
    match &problem.help {
        Some(help) => write_help(help, block.gutter(), view, out),
        None => Ok(()),
    }
}
