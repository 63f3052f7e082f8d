//! Strings that know where each of their pieces was written.

use std::borrow::Cow;
use std::ops::Range;

use seaworthy_base::span::Span;

use super::variation::Variation;

/// Upper limit for one string and its segments, in bytes.
pub(super) const MAX_TEXT: usize = 32 << 20;

/// The kind of source of a value. When several values are combined, the result takes the greatest role.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum SourceRole {
    /// Not written in any file: the release name, the punctuation of `toYaml`.
    #[default]
    None,
    /// The spaces that `indent` or `nindent` inserted.
    Indent,
    Template,
    Value,
    /// A placeholder for the result of a random or time function.
    Random,
    /// A placeholder for something unknown, such as a helper of a missing dependency.
    Gap,
}

/// The location of a value in a file.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct TextSource {
    /// An index into the files of the rendering.
    pub file: u32,
    pub span: Span,
    pub role: SourceRole,
    /// Whether the text is a copy of the span, byte for byte.
    pub is_verbatim: bool,
    pub variation: Variation,
}

impl TextSource {
    /// The source of the whole text of a file.
    pub(crate) fn file(file: u32, role: SourceRole) -> Self {
        Self {
            file,
            span: Span::default(),
            role,
            is_verbatim: true,
            variation: Variation::None,
        }
    }

    /// The source of something that was computed from this text.
    pub(crate) fn derived(self) -> Self {
        Self {
            is_verbatim: false,
            ..self
        }
    }

    pub(super) fn with_role(self, role: SourceRole) -> Self {
        Self {
            role,
            ..self.derived()
        }
    }

    fn narrow(mut self, range: Range<usize>) -> Self {
        if self.is_verbatim {
            let start = self.span.start as usize;
            self.span = Span::new(start + range.start, start + range.end);
        }
        self
    }
}

/// A piece of a text. It begins where the one before it ends.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Segment {
    pub end: u32,
    pub source: TextSource,
    /// The frame that first printed it; 0 for none.
    pub frame: u32,
}

/// A string with its sources.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct TracedText<'a> {
    pub text: &'a str,
    /// Empty if all of the text comes from `source`.
    pub segments: &'a [Segment],
    pub source: TextSource,
}

impl<'a> TracedText<'a> {
    pub(crate) fn new(text: &'a str, source: TextSource) -> Self {
        Self {
            text,
            segments: &[],
            source,
        }
    }

    /// Visits the segments of a range, cut to it. Their ends count from the start of the range.
    fn each_segment(&self, range: Range<usize>, mut visit: impl FnMut(Segment)) {
        if self.segments.is_empty() {
            let end = range.len() as u32;
            return visit(Segment {
                end,
                source: self.source.narrow(range),
                frame: 0,
            });
        }
        let first = self
            .segments
            .partition_point(|segment| segment.end as usize <= range.start);
        let mut start = first
            .checked_sub(1)
            .map_or(0, |before| self.segments[before].end as usize);
        for segment in &self.segments[first..] {
            let end = range.end.min(segment.end as usize);
            visit(Segment {
                end: (end - range.start) as u32,
                source: segment
                    .source
                    .narrow(range.start.saturating_sub(start)..end - start),
                frame: segment.frame,
            });
            if end == range.end {
                break;
            }
            start = end;
        }
    }

    /// The first of the sources with the greatest role in a range.
    pub(crate) fn source_of(&self, range: Range<usize>) -> TextSource {
        let mut best = TextSource::default();
        self.each_segment(range, |segment| {
            if segment.source.role > best.role {
                best = segment.source;
            }
        });
        best.derived()
    }

    /// The position of `part`, which must be a slice of this text.
    pub(crate) fn range_of(&self, part: &str) -> Range<usize> {
        if part.is_empty() {
            return 0..0;
        }
        let start = part.as_ptr().addr() - self.text.as_ptr().addr();
        start..start + part.len()
    }

    /// The source for quotes around the text, so that even `""` leads to its value.
    pub(super) fn quote_source(&self) -> TextSource {
        if self.segments.len() <= 1 {
            self.source.derived()
        } else {
            TextSource::default()
        }
    }
}

/// A [`TracedText`] under construction. It stops growing at [`MAX_TEXT`].
#[derive(Debug, Default)]
pub(crate) struct TextBuilder {
    pub text: String,
    pub segments: Vec<Segment>,
}

impl TextBuilder {
    pub(crate) fn as_text(&self) -> TracedText<'_> {
        TracedText {
            text: &self.text,
            segments: &self.segments,
            source: TextSource::default(),
        }
    }

    /// The bytes of memory in use.
    pub(super) fn size(&self) -> usize {
        self.text.len() + size_of_val(&self.segments[..])
    }

    pub(crate) fn is_full(&self) -> bool {
        self.size() > MAX_TEXT
    }

    /// Appends text that has no source.
    pub(crate) fn push_str(&mut self, text: &str) {
        self.push_from(text, TextSource::default());
    }

    pub(super) fn push_from(&mut self, text: &str, source: TextSource) {
        self.push(&TracedText::new(text, source.derived()));
    }

    pub(crate) fn push(&mut self, text: &TracedText<'_>) {
        self.push_like(text.text, text, 0, 0);
    }

    pub(crate) fn push_range(&mut self, text: &TracedText<'_>, range: Range<usize>) {
        self.push_like(&text.text[range.clone()], text, range.start, 0);
    }

    /// Appends `part` with the sources that `model` has from `start` on. Pieces without a frame get `frame`.
    pub(super) fn push_like(
        &mut self,
        part: &str,
        model: &TracedText<'_>,
        start: usize,
        frame: u32,
    ) {
        if part.is_empty() || self.is_full() {
            return;
        }
        let offset = self.text.len() as u32;
        self.text.push_str(part);
        model.each_segment(start..start + part.len(), |mut new| {
            new.end += offset;
            if new.frame == 0 {
                new.frame = frame;
            }
            match self.segments.last_mut() {
                Some(last)
                    if !new.source.is_verbatim
                        && last.source == new.source
                        && last.frame == new.frame =>
                {
                    last.end = new.end
                }
                _ => self.segments.push(new),
            }
        });
    }

    /// Appends the text, replacing the characters for which `escape` returns something.
    pub(super) fn push_escaped(
        &mut self,
        text: &TracedText<'_>,
        mut escape: impl FnMut(char) -> Option<String>,
    ) {
        let mut from = 0;
        for (at, c) in text.text.char_indices() {
            if let Some(escaped) = escape(c) {
                self.push_range(text, from..at);
                from = at + c.len_utf8();
                self.push_from(&escaped, text.source_of(at..from));
            }
        }
        self.push_range(text, from..text.text.len());
    }

    pub(super) fn push_quoted(
        &mut self,
        quote: &str,
        text: &TracedText<'_>,
        escape: impl FnMut(char) -> Option<String>,
    ) {
        self.push_from(quote, text.quote_source());
        self.push_escaped(text, escape);
        self.push_from(quote, text.quote_source());
    }

    /// The text without the given ranges, which must be in order.
    pub(crate) fn without(
        text: &TracedText<'_>,
        ranges: impl Iterator<Item = Range<usize>>,
    ) -> Self {
        let (mut out, mut from) = (Self::default(), 0);
        for range in ranges {
            out.push_range(text, from..range.start);
            from = range.end;
        }
        out.push_range(text, from..text.text.len());
        out
    }
}

/// Go's strings can hold any bytes. A byte that is not UTF-8 is stored as the private-use character at this offset.
const RAW_BYTES: u32 = 0x10_FE00;

/// The byte that a character represents, if it represents one that is not UTF-8.
pub(super) fn raw_byte(c: char) -> Option<u8> {
    u8::try_from(u32::from(c).checked_sub(RAW_BYTES)?).ok()
}

/// Converts bytes to a string from which [`to_bytes`] restores them.
pub(crate) fn from_bytes(bytes: &[u8]) -> String {
    if let Ok(text) = str::from_utf8(bytes) {
        return text.to_owned();
    }
    let mut text = String::new();
    for chunk in bytes.utf8_chunks() {
        text.push_str(chunk.valid());
        text.extend(
            chunk
                .invalid()
                .iter()
                .filter_map(|&byte| char::from_u32(RAW_BYTES + u32::from(byte))),
        );
    }
    text
}

pub(super) fn to_bytes(text: &str) -> Cow<'_, [u8]> {
    if !text.as_bytes().contains(&0xF4) {
        return text.as_bytes().into();
    }
    let mut bytes = Vec::new();
    for c in text.chars() {
        match raw_byte(c) {
            Some(byte) => bytes.push(byte),
            None => bytes.extend(c.encode_utf8(&mut [0; 4]).bytes()),
        }
    }
    bytes.into()
}
