//! Syntax errors with their location and likely cause.

use std::borrow::Cow;

use crate::Span;

/// An error text, which is usually static.
pub(super) type Message = Cow<'static, str>;

/// A syntax error, with the message that `kubectl` prints.
#[derive(Clone, Debug)]
pub struct Error {
    /// The location, within one line.
    pub span: Span,
    /// The message.
    pub message: Message,
    /// The likely cause.
    pub hint: Option<Message>,
    /// The location of the unclosed quote or bracket.
    pub opened: Option<Span>,
}

impl Error {
    /// An error at the bytes from `start` to `end`, cut to whole characters of one line.
    #[cold]
    pub(super) fn new(
        text: &str,
        start: usize,
        end: usize,
        message: impl Into<Message>,
    ) -> Box<Self> {
        Box::new(Self {
            span: on_one_line(text, start, end),
            message: message.into(),
            hint: None,
            opened: None,
        })
    }

    /// Adds a cause, unless a better one is known already.
    pub(super) fn with_cause(mut self: Box<Self>, cause: Option<Message>) -> Box<Self> {
        self.hint = self.hint.take().or(cause);
        self
    }

    /// Like `because`, for a cause that is not optional.
    pub(super) fn hint(self: Box<Self>, cause: impl Into<Message>) -> Box<Self> {
        self.with_cause(Some(cause.into()))
    }

    pub(super) fn opened(mut self: Box<Self>, text: &str, at: usize) -> Box<Self> {
        self.opened = Some(on_one_line(text, at, at + 1));
        self
    }
}

/// The bytes from `start` to `end`, cut to whole characters of one line.
pub(super) fn on_one_line(text: &str, start: usize, end: usize) -> Span {
    let mut start = start.min(text.len());
    while !text.is_char_boundary(start) {
        start -= 1;
    }
    let mut end = end.clamp(start, text.len());
    while !text.is_char_boundary(end) {
        end += 1;
    }
    // Stop at `end`, because a long line can have many errors.
    let length = text[start..end].find(['\n', '\r']);
    Span::new(start, length.map_or(end, |length| start + length))
}
