//! Finds the range of each entry in a document, and the style for new text.

use seaworthy_base::span::Span;
use seaworthy_yaml::{Kind, Node, Style};

/// A parsed document and its style.
pub(super) struct Layout<'t> {
    pub(super) text: &'t str,
    pub(super) root: Node<'t>,
    comments: &'t [Span],
    pub(super) newline: &'static str,
    /// Columns from a key to the keys below it.
    pub(super) mapping_indent: usize,
    /// Columns from a key to the dashes below it.
    pub(super) list_indent: usize,
    /// Whether keys and strings need double quotes.
    pub(super) is_json: bool,
}

/// A key with its value, or an item of a list. Positions are bytes of the document.
#[derive(Clone, Copy)]
pub(super) struct LayoutEntry<'t> {
    pub(super) parent: Node<'t>,
    pub(super) value: Node<'t>,
    /// The start of the key or dash.
    pub(super) start: usize,
    /// The position after the colon or dash.
    pub(super) indicator: usize,
    pub(super) end: usize,
}

impl LayoutEntry<'_> {
    pub(super) fn is_flow(&self) -> bool {
        self.parent.style() == Style::Flow
    }

    pub(super) fn value_span(&self) -> Span {
        written_span(self.value)
    }
}

impl<'t> Layout<'t> {
    pub(super) fn new(root: Node<'t>, comments: &'t [Span]) -> Self {
        let text = root.source_text();
        let first_key = children(root).next().and_then(Node::key);
        let mut layout = Self {
            text,
            root,
            comments,
            newline: if text.contains("\r\n") { "\r\n" } else { "\n" },
            mapping_indent: 2,
            list_indent: 2,
            is_json: root.style() == Style::Flow
                && first_key.is_some_and(|key| key.style() == Style::Double),
        };
        layout.mapping_indent = layout.first_indent(root, Kind::Mapping).unwrap_or(2);
        layout.list_indent = layout
            .first_indent(root, Kind::Sequence)
            .unwrap_or(layout.mapping_indent);
        layout
    }

    fn first_indent(&self, parent: Node<'t>, kind: Kind) -> Option<usize> {
        let column = |node: Node<'_>| self.column(node.span().start as usize);
        children(parent)
            .filter(|child| is_block(*child))
            .find_map(|child| match child.key() {
                Some(key) if child.kind() == kind => column(child).checked_sub(column(key)),
                _ => self.first_indent(child, kind),
            })
    }

    /// Returns the entries on a path, as far as they are written in the document.
    pub(super) fn walk(&self, path: &[String]) -> Vec<LayoutEntry<'t>> {
        let mut parent = self.root;
        let step = |segment: &String| {
            let mut entries = self.entries(parent).into_iter();
            let entry = match parent.kind() {
                Kind::Sequence => entries.nth(segment.parse().ok()?),
                _ => entries.find(|entry| entry.value.key_text().as_deref() == Some(segment)),
            }?;
            parent = entry.value;
            Some(entry)
        };
        path.iter().map_while(step).collect()
    }

    pub(super) fn entry(&self, path: &[String]) -> Option<LayoutEntry<'t>> {
        self.walk(path).get(path.len().checked_sub(1)?).copied()
    }

    pub(super) fn entries(&self, parent: Node<'t>) -> Vec<LayoutEntry<'t>> {
        let mut previous = parent.span().start as usize;
        let entry = |value: Node<'t>| {
            let (start, indicator) = match value.key().map(written_span) {
                Some(key) => (key.start as usize, self.after(key.end as usize, &[':'])?),
                None if is_block(parent) => {
                    self.after(previous, &['-']).map(|end| (end - 1, end))?
                }
                None => {
                    let start = self.skip_trivia(self.after(previous, &['[', ','])?);
                    (start, start)
                }
            };
            previous = match written_span(value) {
                _ if is_block(value) => self.entries(value).last()?.end,
                span if span.is_empty() => indicator,
                span => indicator.max(span.end as usize),
            };
            Some(LayoutEntry {
                parent,
                value,
                start,
                indicator,
                end: previous,
            })
        };
        children(parent).map_while(entry).collect()
    }

    /// Returns the position after the next token, if it is one of these characters.
    pub(super) fn after(&self, at: usize, expected: &[char]) -> Option<usize> {
        let at = self.skip_trivia(at);
        self.text[at..].starts_with(expected).then_some(at + 1)
    }

    fn skip_trivia(&self, at: usize) -> usize {
        let mut at = self.skip_space(at);
        while self.text[at..].starts_with('#') {
            at = self.skip_space(self.line_end(at));
        }
        at
    }

    pub(super) fn skip_space(&self, at: usize) -> usize {
        self.text.len() - self.text[at..].trim_ascii_start().len()
    }

    pub(super) fn line_start(&self, at: usize) -> usize {
        let before = &self.text[..at];
        let byte_order_mark = at - before.trim_start_matches('\u{feff}').len();
        before.rfind('\n').map_or(byte_order_mark, |end| end + 1)
    }

    /// Returns the end of a line, before its line break.
    pub(super) fn line_end(&self, at: usize) -> usize {
        self.text[at..]
            .find(['\r', '\n'])
            .map_or(self.text.len(), |end| at + end)
    }

    /// Returns the end of the line above.
    pub(super) fn previous_line_end(&self, at: usize) -> Option<usize> {
        let above = self.text[..self.line_start(at)].strip_suffix('\n')?;
        Some(above.trim_end_matches('\r').len())
    }

    pub(super) fn column(&self, at: usize) -> usize {
        at - self.line_start(at)
    }

    pub(super) fn starts_line(&self, at: usize) -> bool {
        self.text[self.line_start(at)..at].trim_ascii().is_empty()
    }

    /// Returns a line break and the indentation up to the column of `at`.
    pub(super) fn break_to(&self, at: usize) -> String {
        let before = self.text[self.line_start(at)..at].replace(|c| c != '\t', " ");
        format!("{}{before}", self.newline)
    }

    /// Returns the start of the comment lines directly above an entry, or of the entry if there are none.
    pub(super) fn start_with_comments(&self, entry: &LayoutEntry<'_>) -> usize {
        let above = |&at: &usize| {
            let end = self
                .previous_line_end(at)
                .filter(|_| self.starts_line(at))?;
            let start = self.line_start(end) + self.column(at);
            let comment = self
                .comments
                .binary_search_by_key(&start, |comment| comment.start as usize);
            (start < end && comment.is_ok() && self.starts_line(start)).then_some(start)
        };
        std::iter::successors(Some(entry.start), above)
            .last()
            .unwrap_or(entry.start)
    }

    /// Returns the bytes whose comments are about an entry and are removed with it.
    ///
    /// The comments in an empty collection might be about values that were moved out of it.
    pub(super) fn own_comments(&self, entry: &LayoutEntry<'_>) -> Span {
        if entry.is_flow() || entry.value.kind() != Kind::Scalar && entry.value.is_empty() {
            return Span::default();
        }
        Span::new(entry.start, self.line_end(entry.end))
    }
}

/// Returns the items or values as written. An alias has none.
pub(super) fn children(parent: Node<'_>) -> impl Iterator<Item = Node<'_>> {
    let all = parent.items().chain(parent.entries_written());
    all.take_while(move |_| parent.alias().is_none())
}

/// Returns whether a value is a collection that is written with indentation.
pub(super) fn is_block(node: Node<'_>) -> bool {
    node.style() == Style::Block && node.alias().is_none()
}

fn written_span(node: Node<'_>) -> Span {
    node.alias().unwrap_or(node.span())
}
