//! The part of the Markdown report that lists what a change does to the cluster.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use seaworthy_base::finding::{Action, Changes, FieldChange, ObjectChange, ObjectDiff, ObjectName};

use super::markdown::cell;
use super::{counted, visible};

/// The share of a comment that the table can take.
const MAX_BYTES: usize = 15_000;
const MAX_FIELDS: usize = 4;
const MAX_NAMES: usize = 10;
const MAX_CODE_CHARACTERS: usize = 120;
/// Longer tables are collapsed.
const MAX_OPEN_ROWS: usize = 20;

/// The counts, then a table with the most dangerous actions first.
pub(super) fn markdown(changes: &Changes) -> String {
    let mut rows: Vec<_> = changes
        .sets
        .iter()
        .flat_map(|(set, objects)| objects.iter().map(move |object| (set, object)))
        .collect();
    rows.sort_by_key(|(set, change)| {
        (
            change.action,
            *set,
            &change.object.namespace,
            &change.object.name,
            &change.object.kind,
        )
    });
    let mut text = "### Changes to the cluster\n\n".to_owned();
    if !changes.unknown.is_empty() {
        let names = changes.unknown.iter();
        let names = listed(names.map(|name| code(&name.replace('`', ""))));
        text += &format!(
            "This list might be incomplete. Changed, but not fully rendered: {names}.\n\n"
        );
    }
    if !changes.withheld.is_empty() {
        let objects = changes.withheld.values().flatten();
        let names = listed(objects.map(|object| code(&object_name(object))));
        text += &format!("Not compared, because one side could not be rendered: {names}.\n\n");
    }
    rows.retain(|(_, change)| change.action != Action::Rewritten);
    // A new version of a chart changes a label of every object.
    let all = rows.len();
    rows.retain(|(_, change)| !is_cosmetic(change));
    let note = match all - rows.len() {
        0 => String::new(),
        count => format!("{}.\n\n", cosmetic_note(count)),
    };
    if rows.is_empty() && !note.is_empty() {
        return text + &note;
    }
    if rows.is_empty() {
        return text
            + if changes.has_gaps {
                "No changes in the objects that could be rendered.\n\n"
            } else {
                "No object changes.\n\n"
            };
    }
    let (open, close) = if rows.len() > MAX_OPEN_ROWS {
        ("<details><summary>Objects</summary>\n\n", "</details>\n\n")
    } else {
        ("", "")
    };
    // Writing to a string cannot fail.
    let _ = writeln!(
        text,
        "{}.\n\n{open}| change | object | details | in |\n|---|---|---|---|",
        counts(changes)
    );
    for (index, (set, change)) in rows.iter().enumerate() {
        let row = row(set, change);
        if text.len() + row.len() > MAX_BYTES {
            let _ = writeln!(
                text,
                "\n{} more objects are not listed.",
                rows.len() - index
            );
            break;
        }
        text += &row;
    }
    text + "\n" + close + &note
}

/// The number of objects for each action, such as "2 changed, 1 created". Cosmetic changes do not count.
pub(super) fn counts(changes: &Changes) -> String {
    let mut counts = BTreeMap::new();
    for change in changes
        .sets
        .values()
        .flatten()
        .filter(|it| !is_cosmetic(it))
    {
        *counts.entry(change.action).or_insert(0) += 1;
    }
    let counts = counts.into_iter();
    let counts: Vec<_> = counts
        .map(|(action, count)| format!("{count} {}", word(action)))
        .collect();
    counts.join(", ")
}

/// Whether only those fields change that a diff leaves out.
pub(super) fn is_cosmetic(change: &ObjectChange) -> bool {
    change.action == Action::Changed && change.diff == ObjectDiff::Empty
}

pub(super) fn cosmetic_note(count: usize) -> String {
    let objects = counted(count, "object");
    format!("Not shown: {objects} in which only chart labels, checksums or generated values change")
}

/// Such as `Deployment shop/web`.
pub(super) fn object_name(object: &ObjectName) -> String {
    let name = format!("{}/{}", object.namespace, object.name);
    format!("{} {}", object.kind, name.trim_start_matches('/'))
}

/// The first names, and how many are left out.
fn listed(mut names: impl Iterator<Item = String>) -> String {
    let first: Vec<_> = names.by_ref().take(MAX_NAMES).collect();
    match names.count() {
        0 => first.join(", "),
        more => format!("{} and {more} more", first.join(", ")),
    }
}

fn row(set: &str, change: &ObjectChange) -> String {
    let mut details: Vec<_> = change.fields.iter().take(MAX_FIELDS).map(field).collect();
    if change.fields.len() > MAX_FIELDS {
        details.push(format!("and {} more", change.fields.len() - MAX_FIELDS));
    }
    details.extend(
        (change.action == Action::Orphaned)
            .then(|| "not pruned, so it stays in the cluster".to_owned()),
    );
    details.extend(
        change
            .has_unknown_output
            .then(|| "its objects are not rendered".to_owned()),
    );
    let object = &change.object;
    let name = format!("{}/{}", object.namespace, object.name);
    format!(
        "| {} | {} {} | {} | {} |\n",
        word(change.action),
        cell(&object.kind),
        code(name.trim_start_matches('/')),
        details.join("<br>"),
        cell(set)
    )
}

pub(super) fn word(action: Action) -> &'static str {
    match action {
        Action::Refused => "refused",
        Action::Deleted => "deleted",
        Action::Replaced => "replaced",
        Action::Orphaned => "orphaned",
        Action::Changed => "changed",
        Action::Created => "created",
        Action::Rewritten => "rewritten",
    }
}

fn field(field: &FieldChange) -> String {
    let value = |value: &str| match value.split_once("sha256:") {
        Some((name, digest)) => code(&format!("{name}sha256:{digest:.12}")),
        None => code(value),
    };
    let path = code(&field.path);
    match (
        field.old.as_deref().map(value),
        field.new.as_deref().map(value),
    ) {
        (Some(old), Some(new)) => format!("{path}: {old} → {new}"),
        (Some(old), None) => format!("{path}: {old} removed"),
        (None, Some(new)) => format!("{path}: {new}"),
        (None, None) => path,
    }
}

/// A code span that the text cannot end, in a cell that it cannot leave.
pub(super) fn code(text: &str) -> String {
    let text = visible::line(text).replace(['`', '|', '\\'], "\u{fffd}");
    let cut = if text.chars().count() > MAX_CODE_CHARACTERS || text.is_empty() {
        "…"
    } else {
        ""
    };
    format!("`{text:.MAX_CODE_CHARACTERS$}{cut}`")
}
