//! The edits for one change. The caller verifies the result, so an unusual layout can cost a fix but cannot break a file.

use seaworthy_base::span::Span;
use seaworthy_yaml::{Kind, Node, Style};
use serde_json::Value;

use super::TextReplacement;
use super::fragment::{Fragment, quote, reindent};
use super::layout::{Layout, LayoutEntry};

type TextEdits = Option<Vec<TextReplacement>>;

pub(super) fn set(layout: &Layout<'_>, path: &[String], value: &Value) -> TextEdits {
    let old = layout
        .entry(path)
        .filter(|old| old.value.kind() == Kind::Scalar && !old.value_span().is_empty());
    let (old, text) = match (old, value) {
        (None, _) | (_, Value::Array(_) | Value::Object(_)) => {
            return put(layout, path, Fragment::from_value(layout, value), "");
        }
        (Some(old), Value::String(text)) => (old, quote(layout, text, old.value.style())),
        (Some(old), _) => (old, value.to_string()),
    };
    Some(vec![(old.value_span(), text)])
}

pub(super) fn rename(layout: &Layout<'_>, path: &[String], name: &str) -> TextEdits {
    let key = layout.entry(path)?.value.key()?;
    Some(vec![(key.span(), quote(layout, name, key.style()))])
}

pub(super) fn remove(layout: &Layout<'_>, path: &[String]) -> TextEdits {
    cut(layout, path, layout.entry(path)?.start)
}

/// Moves a value together with the comments above and beside it.
pub(super) fn relocate(layout: &Layout<'_>, from: &[String], to: &[String]) -> TextEdits {
    let entry = layout.entry(from)?;
    let value = Fragment::from_entry(layout, &entry);
    if let Some(below) = to.strip_prefix(from) {
        return replace(layout, &entry, &value.nested(layout, below));
    }
    let parent = from.split_last()?.1;
    // A new key in the same mapping takes the position of the old one.
    if let Some([key, below @ ..]) = to.strip_prefix(parent)
        && layout.walk(to).len() == parent.len()
    {
        let edits = [
            rename(layout, from, key)?,
            replace(layout, &entry, &value.nested(layout, below))?,
        ];
        return Some(edits.concat());
    }
    let start = if entry.is_flow() {
        entry.start
    } else {
        layout.start_with_comments(&entry)
    };
    let comments = layout.text[start..entry.start].trim_end_matches(' ');
    let comments = reindent(comments, layout.column(start), 0);
    Some(
        [
            put(layout, to, value, &comments)?,
            cut(layout, from, start)?,
        ]
        .concat(),
    )
}

/// Writes a value at a path, and creates the keys that are missing. `comments` are whole lines at column 0.
fn put(layout: &Layout<'_>, path: &[String], value: Fragment, comments: &str) -> TextEdits {
    let existing = layout.walk(path);
    let missing = &path[existing.len()..];
    let parent = existing.last().map_or(layout.root, |entry| entry.value);
    if let Some(entry) = existing.last()
        && (missing.is_empty() || layout.entries(parent).is_empty())
    {
        let mut edits = replace(layout, entry, &value.nested(layout, missing))?;
        let (span, text) = edits.first_mut()?;
        let comment = &layout.text[entry.end..span.end as usize];
        text.insert_str(
            text.find(['\r', '\n']).unwrap_or(text.len()),
            comment.trim_ascii_end(),
        );
        return Some(edits);
    }
    let (key, below) = missing.split_first()?;
    let value = value.nested(layout, below);
    if parent.style() == Style::Flow {
        return append_in_flow(layout, parent, &value.flow_entry(layout, key)?);
    }
    let text = comments.to_owned() + &value.block_entry(layout, key, 0);
    insert_in_block(layout, parent, &text)
}

/// Replaces the value of an entry, and in block style the comment beside it.
fn replace(layout: &Layout<'_>, entry: &LayoutEntry<'_>, value: &Fragment) -> TextEdits {
    if entry.is_flow() {
        let start = layout.skip_space(entry.indicator).min(entry.end);
        let space = if start == entry.end { " " } else { "" };
        return edit(start, entry.end, format!("{space}{}", value.flow_value()?));
    }
    let text = value.block_value(
        entry.parent.kind() == Kind::Sequence,
        layout.column(entry.start),
    );
    edit(entry.indicator, layout.line_end(entry.end), text)
}

/// An item goes last. A key follows the last short entry, so that it does not end up below a long block such as `template`.
fn insert_in_block(layout: &Layout<'_>, parent: Node<'_>, text: &str) -> TextEdits {
    let entries = layout.entries(parent);
    let first = entries.first()?;
    let text = reindent(text, 0, layout.column(first.start));
    let line_break = layout.break_to(first.start);
    let is_short = |entry: &&LayoutEntry<'_>| {
        parent.kind() == Kind::Sequence || entry.end <= layout.line_end(entry.start)
    };
    let before = entries.iter().rfind(is_short);
    if before.is_none() && layout.starts_line(first.start) && parent.id() != layout.root.id() {
        let at = layout.previous_line_end(layout.start_with_comments(first))?;
        return edit(at, at, line_break + &text);
    }
    let at = layout.line_end(before.or(entries.last())?.end);
    edit(at, at, line_break + &text)
}

fn append_in_flow(layout: &Layout<'_>, parent: Node<'_>, text: &str) -> TextEdits {
    let last = layout.entries(parent).pop()?;
    if !layout.starts_line(last.start) {
        return edit(last.end, last.end, format!(", {text}"));
    }
    let (line, end) = (
        layout.break_to(last.start) + text,
        layout.line_end(last.end),
    );
    let rest = &layout.text[last.end..end];
    if end >= parent.span().end as usize {
        edit(last.end, last.end, format!(",{line}"))
    } else if rest.starts_with(',') {
        edit(end, end, line + ",")
    } else {
        edit(last.end, end, format!(",{rest}{line}"))
    }
}

/// Removes an entry, from `start` on.
fn cut(layout: &Layout<'_>, path: &[String], start: usize) -> TextEdits {
    let entry = layout.entry(path)?;
    let siblings = layout.entries(entry.parent);
    if entry.is_flow() {
        let previous = siblings.iter().rfind(|other| other.start < start);
        let is_last = siblings.last()?.start == start;
        return match (previous, layout.after(entry.end, &[','])) {
            (Some(previous), _) if is_last => edit(previous.end, entry.end, String::new()),
            (_, comma) => edit(
                start,
                layout.skip_space(comma.unwrap_or(entry.end)),
                String::new(),
            ),
        };
    }
    let end = layout.line_end(entry.end);
    let above = layout
        .previous_line_end(start)
        .filter(|_| layout.starts_line(start));
    if siblings.len() > 1 {
        let (start, end) = above.map_or((start, layout.skip_space(end)), |above| (above, end));
        return edit(start, end, String::new());
    }
    // Without brackets, the collection would become null.
    let empty = if entry.parent.kind() == Kind::Sequence {
        "[]"
    } else {
        "{}"
    };
    let Some(above) = above else {
        return edit(start, end, empty.to_owned());
    };
    let owner = layout.entry(path.split_last()?.1)?.indicator;
    let properties = layout.text[owner..layout.line_end(owner)]
        .split(" #")
        .next()?;
    let at = owner + properties.trim_ascii_end().len();
    Some(
        [
            edit(at, at, format!(" {empty}"))?,
            edit(above, end, String::new())?,
        ]
        .concat(),
    )
}

fn edit(start: usize, end: usize, text: String) -> TextEdits {
    (start <= end).then(|| vec![(Span::new(start, end), text)])
}
