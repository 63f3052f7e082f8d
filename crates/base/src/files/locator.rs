//! Resolves locations in a configuration, baseline or rule file.

use std::sync::Arc;

use super::Lines;
use crate::finding::{Problem, Related, ResolvedLocation};
use crate::span::Span;

/// Lines shown above and below the marked one.
const CONTEXT: usize = 1;

/// A file's path and lines.
pub struct Locator<'t> {
    path: Arc<str>,
    text: &'t str,
    lines: Lines<'t>,
}

impl<'t> Locator<'t> {
    /// For the text of the file at `path`.
    #[must_use]
    pub fn new(path: Arc<str>, text: &'t str) -> Self {
        let lines = Lines::new(text);
        Self { path, text, lines }
    }

    /// A problem at these bytes.
    pub fn problem(&self, span: Span, message: impl Into<String>) -> Problem {
        Problem {
            message: message.into(),
            help: None,
            place: self.place(span),
            related: Vec::new(),
        }
    }

    /// A second place of a problem.
    #[must_use]
    pub fn related(&self, span: Span, message: &str) -> Related {
        Related {
            place: self.place(span),
            message: message.to_owned(),
        }
    }

    /// Resolves the first line of a span.
    pub fn place(&self, span: Span) -> ResolvedLocation {
        let span = span.first_line(self.text);
        ResolvedLocation {
            path: self.path.clone(),
            start: self.lines.position(span.start),
            end: self.lines.position(span.end),
            excerpt: Arc::new(self.lines.excerpt(span, CONTEXT)),
        }
    }
}
