//! The diffs of the objects that a change affects, under the names of their releases and applications.

use std::collections::BTreeMap;
use std::io::{self, Write};

use seaworthy_base::finding::{Action, Changes, ObjectChange, ObjectDiff, ObjectName, Severity};
use serde::Serialize;

use super::changes::{self, cosmetic_note, counts, is_cosmetic, object_name, word};
use super::log_safe::written_length;
use super::markdown::MAX_COMMENT_BYTES;
use super::paint::Paint;
use super::{Format, LogSafe, counted, visible, write_json, xml};

const JSON_VERSION: u32 = 1;
/// In Markdown, longer lines are cut off.
const MAX_LINE_CHARACTERS: usize = 300;
/// A diff that is cut off keeps at least this many bytes.
const MIN_CUT_BYTES: usize = 1500;
const TOO_LARGE: &str = "it is too large or too deep to be shown";

/// An output format of `seaworthy diff`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DiffFormat {
    /// For people.
    Text,
    /// For a comment on a pull request.
    Markdown,
    /// For programs, versioned.
    Json,
}

/// Writes the changes with their diffs.
///
/// # Errors
///
/// Only those of `out`.
pub fn write_diff(
    format: DiffFormat,
    changes: &Changes,
    color: bool,
    out: &mut dyn Write,
) -> io::Result<()> {
    match format {
        DiffFormat::Text => {
            let out = &mut LogSafe::new(out, Format::Full);
            write_text(changes, Paint::new(color), out)
        }
        DiffFormat::Markdown => {
            let table = changes::markdown(changes);
            let diffs = markdown(
                changes,
                MAX_COMMENT_BYTES.saturating_sub(written_length(&table)),
            );
            write!(LogSafe::new(out, Format::Markdown), "{table}{diffs}")
        }
        DiffFormat::Json => write_json(&json(changes), &mut LogSafe::new(out, Format::Json)),
    }
}

/// The changes that are worth showing, under the title of what deploys them.
fn groups(changes: &Changes) -> Vec<(String, Vec<&ObjectChange>)> {
    let mut groups: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (set, objects) in &changes.sets {
        for change in objects.iter().filter(|change| !is_cosmetic(change)) {
            let title = match (&change.deployer, &*change.variant) {
                (Some(deployer), _) => format!("{} in {set}", object_name(deployer)),
                (None, "") => set.to_string(),
                (None, variant) => format!("{set} with {variant}"),
            };
            groups.entry((set, title)).or_default().push(change);
        }
    }
    let groups = groups.into_iter().map(|((_, title), mut objects)| {
        objects.sort_by_key(|it| (&it.object.kind, &it.object.namespace, &it.object.name));
        (title, objects)
    });
    groups.collect()
}

fn write_text(changes: &Changes, paint: Paint, out: &mut dyn Write) -> io::Result<()> {
    for (title, objects) in groups(changes) {
        let title = format!("=== {}", visible::line(&title));
        writeln!(out, "{}\n", paint.bold(&title))?;
        for change in objects {
            let name = object_name(&change.object);
            let action = match change.action {
                Action::Changed | Action::Created | Action::Rewritten => {
                    paint.bold(word(change.action))
                }
                action => paint.severity(Severity::Error, word(action)),
            };
            writeln!(out, "{action} {}", paint.bold(&visible::line(&name)))?;
            match &change.diff {
                ObjectDiff::Hunks(hunks) => {
                    for line in visible::lines(hunks).lines() {
                        writeln!(out, "{}", paint.diff_line(line))?;
                    }
                }
                ObjectDiff::TooLarge => writeln!(out, "{}", paint.dim(TOO_LARGE))?,
                ObjectDiff::Absent | ObjectDiff::Empty => {}
            }
            writeln!(out)?;
        }
    }
    let head = |text| paint.severity(Severity::Warning, text);
    for name in &changes.unknown {
        let (head, name) = (head("not fully rendered:"), visible::line(name));
        writeln!(out, "{head} {name}")?;
    }
    for (set, objects) in &changes.withheld {
        for object in objects {
            let name = format!("{} in {set}", object_name(object));
            let (head, name) = (head("not compared:"), visible::line(&name));
            writeln!(out, "{head} {name}: one side could not be rendered")?;
        }
    }
    if !changes.unknown.is_empty() {
        let step = "add `--download` for remote charts, or run `seaworthy check --show coverage` to see the reasons";
        writeln!(out, "{} {step}", paint.word("next:"))?;
    }
    let all = changes.sets.values().flatten();
    let cosmetic = all.filter(|change| is_cosmetic(change)).count();
    if cosmetic > 0 {
        writeln!(
            out,
            "{}",
            paint.dim(&cosmetic_note(cosmetic).to_lowercase())
        )?;
    }
    match &*counts(changes) {
        "" if cosmetic > 0 => Ok(()),
        "" if changes.has_gaps => writeln!(out, "no changes in the objects that could be rendered"),
        "" => writeln!(out, "no object changes"),
        counts => writeln!(out, "{counts}"),
    }
}

/// A folded section for each release, in at most `limit` bytes.
pub(super) fn markdown(changes: &Changes, limit: usize) -> String {
    let mut groups = groups(changes);
    for (_, objects) in &mut groups {
        objects.retain(|it| matches!(it.diff, ObjectDiff::Hunks(_) | ObjectDiff::TooLarge));
    }
    groups.retain(|(_, objects)| !objects.is_empty());
    if groups.is_empty() {
        return String::new();
    }
    // The heading and the last line.
    let mut left = limit.saturating_sub(200);
    let objects = groups.iter().flat_map(|(_, objects)| objects);
    let sizes = objects.map(|change| block(change, usize::MAX).len());
    let titles: usize = groups.iter().map(|(title, _)| title.len() + 100).sum();
    let share = fair_share(sizes.collect(), left.saturating_sub(titles)).max(MIN_CUT_BYTES);
    let (mut text, mut left_out) = ("### Diff\n\n".to_owned(), 0);
    for (title, objects) in groups {
        let (title, count) = (xml::line(&title), counted(objects.len(), "object"));
        let mut open = format!("<details><summary><code>{title}</code>: {count}</summary>\n\n");
        let close = "</details>\n\n";
        for block in objects.into_iter().map(|change| block(change, share)) {
            let frame = if open.is_empty() {
                0
            } else {
                written_length(&open) + close.len()
            };
            if let Some(rest) = left.checked_sub(frame + written_length(&block)) {
                (left, text) = (rest, text + &std::mem::take(&mut open) + &block);
            } else {
                left_out += 1;
            }
        }
        text += if open.is_empty() { close } else { "" };
    }
    if left_out > 0 {
        let count = counted(left_out, "more object");
        text += &format!("There is no room for {count}. Run `seaworthy diff` to see all.\n\n");
    }
    text
}

/// The largest size to which all can be cut so that they fit. One huge CRD then does not push out the small changes.
fn fair_share(mut sizes: Vec<usize>, mut total: usize) -> usize {
    sizes.sort_unstable();
    for (done, size) in sizes.iter().enumerate() {
        let share = total / (sizes.len() - done);
        if *size > share {
            return share;
        }
        total -= size;
    }
    usize::MAX
}

/// The name of an object and its diff, cut off at about `limit` bytes.
fn block(change: &ObjectChange, limit: usize) -> String {
    let name = changes::code(&object_name(&change.object));
    let mut text = format!("**{}** {name}", word(change.action));
    let ObjectDiff::Hunks(hunks) = &change.diff else {
        return format!("{text}: {TOO_LARGE}\n\n");
    };
    // The fences and the last line.
    let mut left = limit.saturating_sub(text.len() + 16);
    let (hunks, mut body) = (visible::lines(hunks), String::new());
    let mut lines = hunks.lines();
    while let Some(line) = lines.next() {
        let is_long = line.chars().nth(MAX_LINE_CHARACTERS).is_some();
        let line = format!(
            "{line:.MAX_LINE_CHARACTERS$}{}\n",
            if is_long { "…" } else { "" }
        );
        let is_last = lines.clone().next().is_none();
        let reserve = if is_last { 0 } else { 70 };
        if line.len() + reserve > left {
            let count = counted(lines.count() + 1, "more line");
            body += &format!("@@ {count}; run `seaworthy diff` to see all @@\n");
            break;
        }
        (left, body) = (left - line.len(), body + &line);
    }
    // Only a fence of at least this length ends the block.
    let longest = body.split(|c| c != '`').map(str::len).max();
    let fence = "`".repeat(longest.unwrap_or_default().max(2) + 1);
    text += &format!("\n\n{fence}diff\n{body}{fence}\n\n");
    text
}

/// The whole document. Within a `version`, keys are only added.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct JsonDiff<'a> {
    version: u32,
    changes: Vec<ChangeRow<'a>>,
    not_compared: Vec<WithheldRow<'a>>,
    not_fully_rendered: Vec<&'a str>,
}

#[derive(Serialize)]
struct ChangeRow<'a> {
    action: &'static str,
    object: &'a ObjectName,
    set: &'a str,
    deployer: Option<&'a ObjectName>,
    variant: Option<&'a str>,
    fields: Vec<FieldRow<'a>>,
    diff: Option<&'a str>,
}

#[derive(Serialize)]
struct FieldRow<'a> {
    path: &'a str,
    old: Option<&'a str>,
    new: Option<&'a str>,
}

#[derive(Serialize)]
struct WithheldRow<'a> {
    object: &'a ObjectName,
    set: &'a str,
}

fn json(changes: &Changes) -> JsonDiff<'_> {
    let rows = changes.sets.iter().flat_map(|(set, objects)| {
        objects.iter().map(move |change| {
            let fields = change.fields.iter().map(|field| FieldRow {
                path: &field.path,
                old: field.old.as_deref(),
                new: field.new.as_deref(),
            });
            ChangeRow {
                action: word(change.action),
                object: &change.object,
                set,
                deployer: change.deployer.as_ref(),
                variant: Some(&*change.variant).filter(|variant| !variant.is_empty()),
                fields: fields.collect(),
                diff: match &change.diff {
                    ObjectDiff::Hunks(hunks) => Some(hunks),
                    ObjectDiff::Empty => Some(""),
                    ObjectDiff::Absent | ObjectDiff::TooLarge => None,
                },
            }
        })
    });
    let withheld = changes.withheld.iter().flat_map(|(set, objects)| {
        objects
            .iter()
            .map(move |object| WithheldRow { object, set })
    });
    JsonDiff {
        version: JSON_VERSION,
        changes: rows.collect(),
        not_compared: withheld.collect(),
        not_fully_rendered: changes.unknown.iter().map(|name| &**name).collect(),
    }
}
