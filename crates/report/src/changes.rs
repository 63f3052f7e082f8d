//! The part of the Markdown report that lists what a change does to the cluster.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use seaworthy_base::finding::{Action, Changes, FieldChange, ObjectChange};

use super::markdown::cell;
use super::visible;

/// Half of the 65,536 characters that GitHub allows in a comment, less the headings. The findings get the other half.
pub(super) const MAX_BYTES: usize = 30_000;
const MAX_FIELDS: usize = 4;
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
    let mut counts = BTreeMap::new();
    rows.iter()
        .for_each(|(_, change)| *counts.entry(change.action).or_insert(0) += 1);
    let counts: Vec<_> = counts
        .iter()
        .map(|(action, count)| format!("{count} {}", word(*action)))
        .collect();
    let mut text = "### Changes to the cluster\n\n".to_owned();
    if !changes.unknown.is_empty() {
        let names: Vec<_> = changes
            .unknown
            .iter()
            .take(MAX_OPEN_ROWS)
            .map(|name| code(&name.replace('`', "")))
            .collect();
        let more = if names.len() < changes.unknown.len() {
            " and more"
        } else {
            ""
        };
        text += &format!(
            "This list might be incomplete. Changed, but not fully rendered: {}{more}.\n\n",
            names.join(", ")
        );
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
        counts.join(", ")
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
    text + "\n" + close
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

fn word(action: Action) -> &'static str {
    match action {
        Action::Refused => "refused",
        Action::Deleted => "deleted",
        Action::Replaced => "replaced",
        Action::Orphaned => "orphaned",
        Action::Changed => "changed",
        Action::Created => "created",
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
fn code(text: &str) -> String {
    let text = visible::line(text).replace(['`', '|', '\\'], "\u{fffd}");
    let cut = if text.chars().count() > MAX_CODE_CHARACTERS || text.is_empty() {
        "…"
    } else {
        ""
    };
    format!("`{text:.MAX_CODE_CHARACTERS$}{cut}`")
}
