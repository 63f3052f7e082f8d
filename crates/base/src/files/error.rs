//! Why a file cannot be read as text.

use crate::finding::{Excerpt, Position};

/// Why there is no text.
#[derive(Clone, Debug, thiserror::Error)]
#[error("{message}")]
pub struct ReadError {
    /// One line, lower case, a sentence about the file that does not name it: `is a named pipe, not a regular file`.
    pub message: String,
    /// The fix to suggest.
    pub help: Option<String>,
    /// The kind of cause.
    pub fault: ReadErrorKind,
    /// The first invalid bytes, if they are known.
    pub spot: Option<Box<InvalidBytes>>,
}

/// The kind of cause of a read error.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ReadErrorKind {
    /// It is not a text file.
    Input,
    /// The operating system refused to read it.
    Machine,
    /// The file is encrypted on purpose, which is not a finding.
    Encrypted,
}

/// The location of bytes that cannot be decoded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvalidBytes {
    /// The first bad byte.
    pub start: Position,
    /// The one after the last bad byte.
    pub end: Position,
    /// The line, with `?` for every bad byte.
    pub excerpt: Excerpt,
    /// Whether the file might define a Secret, so that the excerpt must be masked.
    pub mentions_secret: bool,
}

impl ReadError {
    /// An error that the file itself causes.
    pub fn input(message: impl Into<String>) -> Self {
        Self {
            message: message.into(),
            help: None,
            fault: ReadErrorKind::Input,
            spot: None,
        }
    }

    /// Adds the fix to suggest.
    #[must_use]
    pub fn help(self, help: impl Into<String>) -> Self {
        Self {
            help: Some(help.into()),
            ..self
        }
    }
}
