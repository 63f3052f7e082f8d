//! Positions: byte ranges of a text, and for rendered text where each range was written.

mod origins;

pub use seaworthy_yaml::Span;

pub use origins::{Gap, Origin, OriginId, OriginRole, Origins, RenderedText, ScalarPart, narrow};

/// Which of the texts of a run: its place in the sorted list of sources.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SourceId(pub u32);

/// A range of bytes of one source.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Location {
    /// The text.
    pub source: SourceId,
    /// The bytes of it.
    pub span: Span,
}
