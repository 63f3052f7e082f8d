//! Byte ranges.

use std::ops::Range;

/// A half-open range of bytes of one text. Always on character boundaries.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Span {
    /// The first byte.
    pub start: u32,
    /// The byte after the last one.
    pub end: u32,
}

impl Span {
    /// The bytes from `start` up to `end`.
    ///
    /// Offsets are 32 bits wide: a text of 4 GiB is refused before it is parsed.
    #[must_use]
    pub const fn new(start: usize, end: usize) -> Self {
        Self {
            start: start as u32,
            end: end as u32,
        }
    }

    /// The same bytes as an index into a text.
    #[must_use]
    pub const fn range(self) -> Range<usize> {
        self.start as usize..self.end as usize
    }

    /// The bytes up to the end of the first line, without the blanks there.
    #[must_use]
    pub fn first_line(self, text: &str) -> Self {
        let text = text.get(self.range()).unwrap_or_default();
        let line = text.find(['\n', '\r']).map_or(text, |end| &text[..end]);
        let start = self.start as usize;
        Self::new(start, start + line.trim_end().len())
    }

    /// The same bytes in a text that has `offset` more bytes in front.
    #[must_use]
    pub const fn after(self, offset: u32) -> Self {
        Self {
            start: self.start + offset,
            end: self.end + offset,
        }
    }

    /// The number of bytes.
    #[must_use]
    pub const fn len(self) -> usize {
        (self.end - self.start) as usize
    }

    /// Whether there are no bytes in it.
    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.start == self.end
    }

    /// Whether `other` is inside this span.
    #[must_use]
    pub const fn contains(self, other: Self) -> bool {
        self.start <= other.start && other.end <= self.end
    }
}
