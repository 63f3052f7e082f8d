//! Finds the field that a template prints a value into.
//!
//! It reads lines, not YAML: the output need not be valid, and wrong indentation is one of the mistakes to find.

use std::sync::LazyLock;

use serde_json::Value;

/// Valid values of fields, by `Kind/field`, `parent/field` or `field`. The empty name stands for a whole document.
static SAMPLES: LazyLock<Value> =
    LazyLock::new(|| serde_json::from_str(include_str!("samples.json")).unwrap_or_default());

/// How many lines above a value are searched for its parents.
const MAX_LINES: usize = 2000;

/// The place of a printed value.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Destination<'t> {
    pub(super) position: PrintPosition,
    /// Empty at the top of a document; `None` inside a block of text.
    pub(super) field: Option<&'t str>,
    /// Whether a colon follows the value.
    pub(super) is_key: bool,
    /// Whether the field has nothing before the value.
    pub(super) is_first: bool,
    parent: Option<&'t str>,
    kind: Option<&'t str>,
}

/// What comes before a value in its line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum PrintPosition {
    /// Its key, or other text.
    Inline,
    /// A dash.
    Item,
    /// Nothing.
    Block,
}

/// A line of the output.
#[derive(Clone, Copy)]
pub(super) struct OutputLine<'t> {
    /// The column of its first character.
    indent: usize,
    /// The column after its dashes.
    depth: usize,
    pub(super) key: Option<&'t str>,
    /// What follows the key, or else the dashes.
    pub(super) rest: &'t str,
}

impl<'t> Destination<'t> {
    /// The destination of the value that starts at `offset`.
    pub(super) fn at(text: &'t str, offset: usize) -> Self {
        let document = &text[text[..offset].rfind("\n---").map_or(0, |start| start + 1)..offset];
        let (above, own) = document.rsplit_once('\n').unwrap_or(("", document));
        let own = OutputLine::new(own.trim_end_matches(['"', '\'']));
        let kind = text[..offset]
            .rsplit_once("\nkind: ")
            .and_then(|(_, rest)| rest.split_whitespace().next());
        let position = match own.key {
            None if own.rest.is_empty() && own.depth > own.indent => PrintPosition::Item,
            None if own.rest.is_empty() => PrintPosition::Block,
            _ => PrintPosition::Inline,
        };
        let mut lines = lines_upwards(above).peekable();
        // A key without a value waits for this one, however it is indented.
        let waiting =
            lines.next_if(|line| own.key.is_none() && line.key.is_some() && line.rest.is_empty());
        let first = own.key.map(|_| own).or(waiting);
        let mut inner = first.unwrap_or(own);
        let parents = lines.filter(|line| {
            // The items of a list can be as deep as its key.
            let is_item = inner.depth > inner.indent;
            let is_parent = line.key.is_some()
                && (line.depth < inner.indent
                    || is_item && line.depth == inner.indent && line.rest.is_empty());
            inner = if is_parent { *line } else { inner };
            is_parent
        });
        let path: Vec<_> = first.into_iter().chain(parents).collect();
        let is_text = path.iter().any(|line| line.rest.starts_with(['|', '>']));
        let is_part = position == PrintPosition::Inline && !matches!(own.rest, "" | "-");
        let key = |index: usize| path.get(index).and_then(|line| line.key);
        let word = text[offset..].split_whitespace().next();
        Self {
            position,
            is_key: word.is_some_and(|word| word.ends_with(':')),
            field: (!is_text && !is_part).then(|| key(0).unwrap_or_default()),
            is_first: first.is_some(),
            parent: key(1),
            kind,
        }
    }

    /// A valid value for the field.
    pub(super) fn sample(&self) -> Option<&'static Value> {
        let field = self.field?;
        let qualified = [self.kind, self.parent]
            .into_iter()
            .flatten()
            .map(|outer| format!("{outer}/{field}"));
        qualified
            .chain([field.to_owned()])
            .find_map(|name| SAMPLES.get(name))
    }
}

impl<'t> OutputLine<'t> {
    pub(super) fn new(line: &'t str) -> Self {
        let indent = line.len() - line.trim_start().len();
        let mut content = &line[indent..];
        while let Some(rest) = content.strip_prefix("- ") {
            content = rest.trim_start();
        }
        let entry = content
            .split_once(": ")
            .or_else(|| Some((content.trim_end().strip_suffix(':')?, "")));
        let entry = entry.filter(|(key, _)| !key.contains([' ', '{', '[']));
        Self {
            indent,
            depth: line.len() - content.len(),
            key: entry.map(|(key, _)| key),
            rest: entry.map_or(content, |(_, rest)| rest).trim(),
        }
    }
}

/// The lines of a text from the last to the first, without empty ones and comments.
fn lines_upwards(text: &str) -> impl Iterator<Item = OutputLine<'_>> {
    let lines = text.rsplit('\n').take(MAX_LINES);
    lines
        .filter(|line| !matches!(line.trim_start().bytes().next(), None | Some(b'#')))
        .map(OutputLine::new)
}

#[cfg(test)]
mod tests {
    use super::{Destination, SAMPLES};

    #[test]
    fn the_field_is_found_whatever_the_indentation() {
        for (before, field) in [
            ("spec:\n  tolerations:\n    - ", Some("tolerations")),
            ("spec:\n  affinity:\n  ", Some("affinity")),
            ("spec:\n  nodeSelector:     ", Some("nodeSelector")),
            ("spec:\n  priorityClassName: \"", Some("priorityClassName")),
            ("env:\n- name: A\n  value: b\n- ", Some("env")),
            (
                "metadata:\n  labels:\n    app: web\n    # more\n    ",
                Some("labels"),
            ),
            ("kind: A\nspec: {}\n---\n", Some("")),
            ("data:\n  app.yaml: |\n    labels:\n      ", None),
            ("image: web:", None),
        ] {
            assert_eq!(
                Destination::at(before, before.len()).field,
                field,
                "{before}"
            );
        }
    }

    #[test]
    fn the_kind_and_the_parent_select_the_sample() {
        assert!(SAMPLES.is_object());
        let sample = |before: &str| {
            Destination::at(before, before.len())
                .sample()
                .map(ToString::to_string)
                .unwrap_or_default()
        };
        assert!(sample("\nkind: Role\nrules:\n- ").contains("verbs"));
        assert!(sample("\nkind: Service\nspec:\n  ports:\n  - ").contains("\"port\""));
        assert!(sample("containers:\n- name: a\n  ports:\n  - ").contains("containerPort"));
    }
}
