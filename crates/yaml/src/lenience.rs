//! Syntax that YAML 1.2 forbids, but go-yaml and therefore Kubernetes accept.

use super::bytes::{blank, blanks, newline, spaces, trimmed};
use super::error::on_one_line;
use super::parser::Parser;
use crate::Span;

/// Syntax that Kubernetes accepts and YAML 1.2 forbids. Other parsers might reject the document.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lenience {
    /// The location, within one line.
    pub span: Span,
    /// The description of the violation.
    pub what: &'static str,
    /// The number of its document.
    pub(super) document: u32,
}

/// Upper limit per text, because every second byte can add one.
const MAX_COUNT: usize = 100_000;

pub(super) const APOSTROPHE: &str = r"`\'` is not an escape sequence in YAML 1.2";
pub(super) const DASH: &str = "`-` alone is not a value in YAML 1.2";
pub(super) const DIRECTIVE: &str = "the document before this directive does not end with `...`";
pub(super) const EMPTY_LINES: &str =
    "an empty line of this text is indented deeper than the line after it";
const NO_SPACE: &str = "the comment has no space before it";
const SHALLOW: &str = "this continuation line is not indented deeper than its key or `-`";
const TAG: &str = "`,`, `[` and `]` cannot be part of a tag in YAML 1.2";

impl Parser<'_> {
    /// Records a lenience at `start..end`.
    #[cold]
    pub(super) fn lenient(&mut self, start: usize, end: usize, what: &'static str) {
        if self.tree.leniences.len() == MAX_COUNT {
            return;
        }
        self.tree.leniences.push(Lenience {
            span: on_one_line(self.text, start, end),
            what,
            document: self.tree.documents.len() as u32,
        });
    }

    /// Records the comment at `p`, which might directly follow a token. Returns the next line.
    pub(super) fn comment_after(&mut self, p: usize) -> usize {
        self.check_comment(p);
        self.comment(p)
    }

    /// Checks that whitespace precedes a comment at `p`.
    pub(super) fn check_comment(&mut self, p: usize) {
        if p > 0 && !blank(self.at(p - 1)) {
            self.lenient(p, p + 1, NO_SPACE);
        }
    }

    /// Checks and returns whether a continuation line is indented deeper than its parent.
    pub(super) fn check_deeper(&mut self, line: usize) -> bool {
        let text = spaces(self.bytes, line);
        let deeper = (text - line) as i32 > self.top().indent;
        if !deeper {
            let text = blanks(self.bytes, text);
            let end = trimmed(self.bytes, text, newline(self.bytes, text));
            self.lenient(text, end, SHALLOW);
        }
        deeper
    }

    /// Checks the continuation lines of quoted text, up to the first violation.
    pub(super) fn check_quoted_lines(&mut self, start: usize, end: usize) {
        let mut line = newline(self.bytes, start) + 1;
        while line <= end {
            let text = blanks(self.bytes, line);
            let empty = matches!(self.at(text), b'\n' | b'\r');
            if !empty && !self.check_deeper(line) {
                return;
            }
            line = newline(self.bytes, line) + 1;
        }
    }

    /// Checks that a tag has no flow indicators, unless it is verbatim: `!<…>`.
    pub(super) fn check_tag_name(&mut self, start: usize, end: usize) {
        let name = &self.text[start..end];
        if !name.starts_with("!<") && name.contains([',', '[', ']']) {
            self.lenient(start, end, TAG);
        }
    }
}
