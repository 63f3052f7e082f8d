//! Parser errors with the messages of go-yaml, each with its likely cause.

use super::bytes::{blank, blanks, line_ends, newline, spaces};
use super::error::{Error, Message};
use super::hint;
use super::parser::{Expectation, FrameKind, Parser};

const VALUE: &str = "mapping values are not allowed in this context";
const ENTRY: &str = "block sequence entries are not allowed in this context";
const KEY: &str = "mapping keys are not allowed in this context";
const START: &str = "found character that cannot start any token";
const CONTENT: &str = "did not find expected node content";

impl Parser<'_> {
    /// An error at the bytes from `start` to `end`.
    #[cold]
    pub(super) fn problem(
        &self,
        start: usize,
        end: usize,
        message: impl Into<Message>,
    ) -> Box<Error> {
        Error::new(self.text, start, end, message)
    }

    /// An error at the word that starts at `p`.
    fn at_word(&self, p: usize, message: impl Into<Message>) -> Box<Error> {
        let mut end = p + 1;
        while !blank(self.at(end)) && !matches!(self.at(end), b',' | b']' | b'}') {
            end += 1;
        }
        self.problem(p, end, message)
            .with_cause(hint::line(self.text, p))
    }

    /// An error at an indicator character.
    pub(super) fn at_sign(&self, p: usize, message: impl Into<Message>) -> Box<Error> {
        self.problem(p, p + 1, message)
    }

    /// The error for an unexpected node, key or `- `.
    #[cold]
    pub(super) fn unexpected(&self, p: usize) -> Box<Error> {
        let top = self.top();
        let message = match top.holder {
            FrameKind::FlowMapping | FrameKind::FlowSequence | FrameKind::FlowPair => {
                return self.unclosed_flow(p);
            }
            FrameKind::Root if top.state == Expectation::Value => CONTENT,
            FrameKind::Root => "did not find expected <document start>",
            FrameKind::Sequence => "did not find expected '-' indicator",
            FrameKind::Indentless | FrameKind::Mapping => "did not find expected key",
        };
        self.at_word(p, message)
            .with_cause(self.misplaced(p))
            .with_cause(self.mismatched(p))
    }

    /// Describes how the column of `p` differs from the surrounding lines.
    fn misplaced(&self, p: usize) -> Option<Message> {
        let column = hint::column(self.text, p)?;
        let mut columns = hint::columns_before(self.text, p);
        columns.extend(
            self.frames
                .iter()
                .filter_map(|frame| usize::try_from(frame.indent).ok()),
        );
        columns.sort_unstable();
        columns.dedup();
        if columns.is_empty() || columns.contains(&column) {
            return None;
        }
        let unit = if column == 1 { "space" } else { "spaces" };
        let before = hint::either(&columns);
        Some(
            format!("the line is indented by {column} {unit}, the lines before it by {before}")
                .into(),
        )
    }

    /// Describes a node whose column belongs to another kind of collection.
    fn mismatched(&self, p: usize) -> Option<Message> {
        hint::column(self.text, p)?;
        let hint = match self.top().holder {
            FrameKind::Sequence => "lines at this indentation must start with `- `",
            FrameKind::Mapping if self.at(p) == b'-' => {
                "the previous key already has a value, so a list cannot follow"
            }
            _ => return None,
        };
        Some(hint.into())
    }

    /// The error for a missing node.
    #[cold]
    pub(super) fn no_content(&self, p: usize) -> Box<Error> {
        self.at_word(p, CONTENT)
    }

    /// The error for `: ` at `p` after an invalid key at `start`. `key` means that the key starts its line.
    #[cold]
    pub(super) fn value_not_allowed(&self, start: usize, p: usize, key: bool) -> Box<Error> {
        let error = self
            .at_sign(p, VALUE)
            .with_cause(hint::line(self.text, start))
            .with_cause(hint::line(self.text, p));
        if newline(self.bytes, start) >= p {
            return error.hint("quote a value that contains `: `");
        }
        if matches!(self.at(start), b'"' | b'\'' | b'[' | b'{') {
            return error.hint("a key and its `:` must be on the same line");
        }
        let indent = self.top().indent.max(0);
        error.with_cause(hint::missing_space(self.text, start)).hint(if key {
            "the previous line has no `: `, so this line continues it".into()
        } else {
            Message::from(format!("this line is indented too far, so it continues the previous value; indent it by {indent}"))
        })
    }

    /// The error for a node at key indentation that is not a key.
    #[cold]
    pub(super) fn not_a_key(&self, p: usize) -> Box<Error> {
        self.problem(p, newline(self.bytes, p), "could not find expected ':'")
            .with_cause(hint::line(self.text, p))
            .with_cause(hint::missing_space(self.text, p))
            .hint("a key is expected at this indentation; add `: ` after it")
    }

    /// The error for a tab where only spaces are allowed.
    #[cold]
    pub(super) fn tab(&self, p: usize, message: &'static str) -> Box<Error> {
        let mut end = p;
        while self.at(end) == b'\t' {
            end += 1;
        }
        self.problem(p, end, message).hint(hint::TAB)
    }

    /// The error for a collection used as a key at `p`. Template actions parse this way.
    #[cold]
    pub(super) fn collection_as_key(&self, p: usize) -> Box<Error> {
        let (start, end) = hint::template(self.text, p).unwrap_or((p, p + 1));
        self.problem(start, end, "invalid map key")
            .with_cause(hint::line(self.text, p))
            .hint("keys must be strings in Kubernetes, not mappings or lists")
    }

    /// `- `, `? ` or `: ` after `key:` on the same line.
    #[cold]
    pub(super) fn indicator_in_value(&self, p: usize) -> Box<Error> {
        match self.at(p) {
            b'-' => self.at_sign(p, ENTRY).hint("start the list on a new line"),
            b'?' => self
                .at_sign(p, KEY)
                .hint("quote a value that begins with `? `"),
            _ => self
                .at_sign(p, VALUE)
                .hint("quote a value that begins with `: `"),
        }
    }

    /// The error for an indicator character that cannot start a node here.
    #[cold]
    pub(super) fn cannot_start(&self, p: usize) -> Box<Error> {
        let waits = matches!(self.top().state, Expectation::Value | Expectation::Key);
        match self.at(p) {
            closer @ (b']' | b'}' | b',') => {
                let error = if waits {
                    self.no_content(p)
                } else {
                    self.unexpected(p)
                };
                error.with_cause(hint::quote(closer))
            }
            byte => self.at_word(p, START).with_cause(hint::quote(byte)),
        }
    }

    /// The error for text after a complete value.
    #[cold]
    pub(super) fn after_value(&self, p: usize) -> Box<Error> {
        if matches!(self.at(p), b'-' | b'?') && blank(self.at(p + 1)) {
            return self.indicator_in_value(p);
        }
        let hint = match p.checked_sub(1).map(|before| self.at(before)) {
            Some(b'\'') => "write `''` for a quote between single quotes",
            Some(b'"') => r#"write `\"` for a quote between double quotes"#,
            _ => "only a comment can follow the value on its line",
        };
        self.unexpected(p).hint(hint)
    }

    /// `: ` without a key.
    #[cold]
    pub(super) fn keyless(&self, p: usize) -> Box<Error> {
        self.at_sign(p, "did not find expected key")
            .hint("there is no key before the `:`")
    }

    /// The error for an unexpected token in a flow collection, often caused by a missing bracket.
    #[cold]
    pub(super) fn unclosed_flow(&self, p: usize) -> Box<Error> {
        let frame = self
            .frames
            .iter()
            .rev()
            .find(|frame| frame.holder != FrameKind::FlowPair);
        let mapping = frame.is_some_and(|frame| frame.holder == FrameKind::FlowMapping);
        let (opener, closer) = if mapping { ('{', '}') } else { ('[', ']') };
        let opened = frame.and_then(|frame| self.tree.nodes.get(frame.node as usize));
        let opened = opened.map_or(p, |slot| slot.start as usize);
        let message = match self.top().state {
            Expectation::Comma | Expectation::Colon => {
                Message::from(format!("did not find expected ',' or '{closer}'"))
            }
            _ => CONTENT.into(),
        };
        let closes = matches!(self.at(p), b']' | b'}');
        let ends = p >= self.bytes.len() || super::bytes::marker(self.bytes, p);
        let goes_on = newline(self.bytes, opened) < p;
        // A line that is not indented deeper than the collection's key is outside the collection.
        let left = goes_on && !closes && self.line_column(p) <= self.top().indent;
        let error = if ends || left {
            self.at_sign(opened, message)
                .with_cause(hint::line(self.text, opened))
        } else {
            self.at_word(p, message)
        };
        let alone = line_ends(self.at(blanks(self.bytes, opened + 1)));
        let cause = if closes {
            format!("close `{opener}` with `{closer}`")
        } else if ends || left && !alone {
            format!("the `{opener}` that opens here is never closed")
        } else if goes_on {
            format!("a comma is missing, or the `{opener}` that opens here is never closed")
        } else {
            "separate items in brackets with commas".to_owned()
        };
        error.hint(cause).opened(self.text, opened)
    }

    /// Returns the indentation of the line of `p`.
    fn line_column(&self, p: usize) -> i32 {
        let before = self.bytes.get(..p).unwrap_or_default();
        let line = memchr::memrchr(b'\n', before).map_or(0, |newline| newline + 1);
        (spaces(self.bytes, line) - line) as i32
    }

    /// A quoted scalar that runs into a separator, or to the end.
    #[cold]
    pub(super) fn unclosed_quote(&self, start: usize, marker: Option<usize>) -> Box<Error> {
        let message = match marker {
            Some(_) => "found unexpected document indicator",
            None => "found unexpected end of stream",
        };
        self.problem(start, newline(self.bytes, start), message)
            .hint("the quote that opens here is never closed")
            .opened(self.text, start)
    }

    #[cold]
    pub(super) fn unknown_anchor(&self, start: usize, end: usize) -> Box<Error> {
        let name = hint::short(&self.text[start + 1..end]);
        self.problem(start, end, format!("unknown anchor '{name}' referenced"))
            .hint(format!("`&{name}` is not defined earlier in this document"))
    }

    /// A second anchor, or a second tag, at `p`.
    #[cold]
    pub(super) fn second_property(&self, p: usize) -> Box<Error> {
        let name = if self.at(p) == b'&' { "anchor" } else { "tag" };
        let mut error = self.unexpected(p);
        error.hint = Some(format!("a value can have only one {name}").into());
        error.opened = None;
        error
    }

    /// `&` or `*` at `p` without a name.
    #[cold]
    pub(super) fn nameless(&self, p: usize) -> Box<Error> {
        self.at_word(p, "did not find expected alphabetic or numeric character")
            .with_cause(hint::quote(self.at(p)))
    }
}
