//! The origin of each range of a rendered text: the template, values file, patch or base that the user can edit.

use std::iter;
use std::num::NonZeroU32;
use std::sync::Arc;

use super::{Location, SourceId, Span};

/// An [`Origin`] of one [`RenderedText`]. It counts from 1, so that an `Option` of it takes no more space.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct OriginId(NonZeroU32);

/// The kind of source of a range of rendered text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum OriginRole {
    /// A manifest that was taken over as it is.
    Manifest,
    /// The text or an action of a template.
    Template,
    /// A key in a values file, or in the values of a release.
    Value,
    /// A call in a template whose real result is random or unknown.
    Placeholder,
    /// A patch.
    Patch,
    /// An option of a kustomization, such as `namePrefix` or an entry of `images`.
    Option,
    /// An input of a generator: a literal, a line of a file, or a whole file.
    Generator,
}

/// The source of a piece of rendered text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Origin {
    /// The characters to edit; its source is an index into [`RenderedText::files`].
    pub location: Location,
    /// The kind of source text at that location.
    pub role: OriginRole,
    /// The earlier origin: the field in the base under a patch, or the template action that printed a value.
    pub previous: Option<OriginId>,
}

/// Something that could not be rendered. Objects that it might contain are not reported as missing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gap {
    /// The entry that asks for it, such as a remote base or a dependency that was not downloaded.
    pub location: Location,
    /// The message for the user: "remote base `https://…` is not downloaded".
    pub reason: String,
}

/// The output of a chart or kustomization, with the origin of each character.
#[derive(Clone, Debug, Default)]
pub struct RenderedText {
    /// YAML documents.
    pub text: String,
    /// The files that origins point into, by their paths relative to the project's root.
    pub files: Vec<Arc<str>>,
    /// The origin of each part of the text.
    pub origins: Origins,
    /// The inputs that could not be rendered.
    pub gaps: Vec<Gap>,
}

/// For consecutive ranges of a text, where they come from.
#[derive(Clone, Debug, Default)]
pub struct Origins {
    all: Vec<Origin>,
    /// The end of each range, in bytes, and its origin. A range begins where the one before it ends.
    ranges: Vec<(u32, Option<OriginId>)>,
    /// Sorted by the origin of their scalar.
    parts: Vec<(OriginId, ScalarPart)>,
}

/// A piece of a scalar that has become one range, although it was put together from several sources.
#[derive(Clone, Debug)]
pub struct ScalarPart {
    /// Where the piece comes from.
    pub origin: OriginId,
    /// The piece, as it was written before the scalar was parsed.
    pub text: Box<str>,
}

impl RenderedText {
    /// The text of a file as its own origin.
    #[must_use]
    pub fn verbatim(path: &str, text: String) -> Self {
        let mut origins = Origins::default();
        let location = Location {
            source: SourceId(0),
            span: Span::new(0, text.len()),
        };
        let origin = origins.add(Origin {
            location,
            role: OriginRole::Manifest,
            previous: None,
        });
        origins.extend_to(text.len(), Some(origin));
        Self {
            text,
            files: vec![path.into()],
            origins,
            gaps: Vec::new(),
        }
    }

    /// Releases spare capacity. A finished rendering stays in memory for the whole run.
    pub fn shrink_to_fit(&mut self) {
        self.text.shrink_to_fit();
        self.origins.all.shrink_to_fit();
        self.origins.ranges.shrink_to_fit();
    }

    /// Returns the index of a file in [`Self::files`], where it is added if necessary.
    pub fn add_file(&mut self, path: &str) -> SourceId {
        let index = self
            .files
            .iter()
            .position(|file| **file == *path)
            .unwrap_or_else(|| {
                self.files.push(path.into());
                self.files.len() - 1
            });
        SourceId(index as u32)
    }

    /// The earliest origin of the start of a span: in the base, or in the outermost template.
    #[must_use]
    pub fn first_written(&self, span: Span) -> Option<Location> {
        let (_, id) = self.origins.within(span).next()?;
        Some(self.origins.chain(id).last()?.location)
    }

    /// Moves every origin and gap to the file and span that `place` returns for it.
    pub fn relocate(&mut self, place: impl Fn(&Arc<str>, Span) -> (Arc<str>, Span)) {
        let old = std::mem::take(&mut self.files);
        let mut sources = std::collections::HashMap::new();
        let origins = self
            .origins
            .all
            .iter_mut()
            .map(|origin| &mut origin.location);
        for location in origins.chain(self.gaps.iter_mut().map(|gap| &mut gap.location)) {
            let (path, span) = place(&old[location.source.0 as usize], location.span);
            let source = *sources.entry(path).or_insert_with_key(|path| {
                self.files.push(path.clone());
                SourceId(self.files.len() as u32 - 1)
            });
            *location = Location { source, span };
        }
    }
}

/// Finds the first line of a span of `text` in `written`, which is the same text with other quotes or indentation.
#[must_use]
pub fn narrow(text: &str, span: Span, written: &str) -> Option<Span> {
    if text == written {
        return Some(span);
    }
    let part = text
        .get(span.first_line(text).range())
        .filter(|part| !part.is_empty())?;
    let earlier = text[..span.start as usize].matches(part).count();
    let (start, _) = written.match_indices(part).nth(earlier)?;
    Some(Span::new(start, start + part.len()))
}

impl Origins {
    /// Adds an origin that ranges and other origins can refer to.
    pub fn add(&mut self, origin: Origin) -> OriginId {
        let id = OriginId(NonZeroU32::MIN.saturating_add(self.all.len() as u32));
        self.all.push(origin);
        id
    }

    /// Records a piece of the scalar whose origin is `whole`. Call it in the order in which these origins were added.
    pub fn add_part(&mut self, whole: OriginId, part: ScalarPart) {
        self.parts.push((whole, part));
    }

    /// The pieces of the scalar with this origin, and of those that it replaced or came through.
    pub fn parts(&self, id: OriginId) -> impl Iterator<Item = &ScalarPart> {
        let ids = iter::successors(Some(id), |id| self.get(*id)?.previous);
        ids.flat_map(|id| {
            let rest = &self.parts[self.parts.partition_point(|(whole, _)| *whole < id)..];
            let own = rest.iter().take_while(move |(whole, _)| *whole == id);
            own.map(|(_, part)| part)
        })
    }

    /// Gives all bytes from the end of the last range up to `end` this origin; `None` for generated text, such as separators.
    pub fn extend_to(&mut self, end: usize, origin: Option<OriginId>) {
        let end = end as u32;
        match self.ranges.last_mut() {
            Some((last, _)) if *last >= end => {}
            Some((last, same)) if *same == origin => *last = end,
            None if end == 0 => {}
            _ => self.ranges.push((end, origin)),
        }
    }

    /// The ranges that share bytes with `span`, in order, each cut to it. An empty span has the origin of the byte before it.
    pub fn within(&self, span: Span) -> impl Iterator<Item = (Span, OriginId)> + '_ {
        let start = if span.is_empty() {
            span.start.saturating_sub(1)
        } else {
            span.start
        };
        let first = self.ranges.partition_point(|(end, _)| *end <= start);
        let mut from = start;
        let ranges = self.ranges[first..].iter();
        let ranges = ranges.map_while(move |&(end, origin)| {
            let begin = from;
            from = end;
            (begin < span.end.max(start + 1)).then_some((begin, end.min(span.end), origin))
        });
        ranges.filter_map(|(begin, end, origin)| {
            let span = Span::new(begin as usize, end.max(begin) as usize);
            Some((span, origin?))
        })
    }

    /// The whole range that contains the byte at `offset`.
    #[must_use]
    pub fn range_at(&self, offset: u32) -> Span {
        let index = self.ranges.partition_point(|(end, _)| *end <= offset);
        let start = self.ranges[..index].last().map_or(0, |(end, _)| *end);
        let end = self.ranges.get(index).map_or(start, |(end, _)| *end);
        Span { start, end }
    }

    /// An origin, then what it replaced or came through, and so on.
    pub fn chain(&self, id: OriginId) -> impl Iterator<Item = &Origin> {
        iter::successors(self.get(id), |origin| self.get(origin.previous?))
    }

    /// As [`Self::within`], but with the whole ranges.
    pub fn overlapping(&self, span: Span) -> impl Iterator<Item = (Span, OriginId)> + '_ {
        self.within(span)
            .map(|(part, id)| (self.range_at(part.start), id))
    }

    fn get(&self, id: OriginId) -> Option<&Origin> {
        self.all.get(id.0.get() as usize - 1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn origin(start: usize, end: usize, previous: Option<OriginId>) -> Origin {
        Origin {
            location: Location {
                source: SourceId(0),
                span: Span::new(start, end),
            },
            role: OriginRole::Manifest,
            previous,
        }
    }

    #[test]
    fn ranges_are_found_by_the_bytes_that_they_share() {
        let mut origins = Origins::default();
        let base = origins.add(origin(3, 5, None));
        let patch = origins.add(origin(7, 9, Some(base)));
        origins.extend_to(4, Some(base));
        origins.extend_to(6, None);
        origins.extend_to(10, Some(patch));
        let within = |start, end| origins.within(Span::new(start, end)).collect::<Vec<_>>();
        assert_eq!(within(0, 2), [(Span::new(0, 2), base)]);
        assert_eq!(within(4, 6), []);
        assert_eq!(
            within(2, 8),
            [(Span::new(2, 4), base), (Span::new(6, 8), patch)]
        );
        assert_eq!(within(10, 10), [(Span::new(9, 10), patch)]);
        assert_eq!(within(12, 14), []);
        let starts = origins
            .chain(patch)
            .map(|origin| origin.location.span.start);
        assert_eq!(starts.collect::<Vec<_>>(), [7, 3]);
    }
}
