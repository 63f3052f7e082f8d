//! The characters that a violation marks.

use seaworthy_base::span::Span;
use seaworthy_model::{Setting, source_span};
use seaworthy_yaml::{Kind, Node};

/// The part of a node that a violation marks.
#[derive(Clone, Copy, Debug)]
pub enum Anchor<'f, 't> {
    /// The node's key. Use it if the whole field is unwanted or wrong.
    Key(Node<'t>),
    /// The value: a scalar itself, the key of a mapping or sequence.
    Value(Node<'t>),
    /// A field that is not there.
    Missing {
        /// The mapping that lacks it.
        parent: Node<'t>,
        /// Its name.
        field: &'f str,
    },
    /// Part of a scalar.
    Bytes {
        /// The scalar.
        node: Node<'t>,
        /// The bytes of the source.
        span: Span,
    },
}

impl<'t> From<Node<'t>> for Anchor<'_, 't> {
    fn from(node: Node<'t>) -> Self {
        Self::Value(node)
    }
}

impl<'t> From<&Setting<'t>> for Anchor<'_, 't> {
    fn from(setting: &Setting<'t>) -> Self {
        Self::at_setting(setting)
    }
}

impl<'f, 't> Anchor<'f, 't> {
    /// A field that `parent` lacks.
    #[must_use]
    pub fn missing(parent: Node<'t>, field: &'f str) -> Self {
        Self::Missing { parent, field }
    }

    /// The value of a field, or its absence.
    #[must_use]
    pub fn field(parent: Node<'t>, field: &'f str) -> Self {
        parent
            .get(field)
            .map_or(Self::missing(parent, field), Self::Value)
    }

    /// A value, or the field that a mapping lacks.
    #[must_use]
    pub fn of(node: Node<'t>, missing: Option<&'f str>) -> Self {
        missing.map_or(Self::Value(node), |field| Self::missing(node, field))
    }

    /// The place where a component's setting is written.
    #[must_use]
    pub fn at_setting(setting: &Setting<'t>) -> Self {
        match setting.span {
            Some(span) => Self::Bytes {
                node: setting.node,
                span,
            },
            None => Self::Value(setting.node),
        }
    }

    /// The first `len` bytes of `text` in a scalar, or the whole scalar if it has escapes.
    #[must_use]
    pub fn start_of(node: Node<'t>, text: &str, len: usize) -> Self {
        let at = node.raw().find(text).filter(|_| len <= text.len());
        Self::part(node, at, len)
    }

    /// The first occurrence of `text` in a scalar as it is written, or the whole scalar if there is none.
    #[must_use]
    pub fn text_in(node: Node<'t>, text: &str) -> Self {
        Self::part(node, node.raw().find(text), text.len())
    }

    /// The registry host of an image, or the whole scalar if it has none.
    #[must_use]
    pub fn image_host(node: Node<'t>, image: &str) -> Self {
        let host = seaworthy_base::value::ImageReference::parse(image).and_then(|image| image.host);
        Self::start_of(node, image, host.map_or(0, str::len))
    }

    /// One item of a list setting, or the whole setting if the item cannot be located.
    #[must_use]
    pub fn item_of(setting: &Setting<'t>, item: &str) -> Self {
        let node = setting.node;
        let listed = node.items().find(|child| child.text() == item);
        if let Some(child) = listed.filter(|_| setting.span.is_none()) {
            return Self::Value(child);
        }
        let span = setting.span.unwrap_or_else(|| node.span());
        let text = node.source_text().get(span.range()).unwrap_or_default();
        let is_letter = |c: char| c.is_ascii_alphanumeric();
        let is_word = |at: usize| {
            !text[..at].ends_with(is_letter) && !text[at + item.len()..].starts_with(is_letter)
        };
        let Some((at, _)) = text.match_indices(item).find(|(at, _)| is_word(*at)) else {
            return setting.into();
        };
        let start = span.start as usize + at;
        let span = Span::new(start, start + item.len());
        Self::Bytes { node, span }
    }

    /// `len` bytes at an offset into a scalar as it is written. Without an offset or a length, the whole scalar.
    #[must_use]
    pub fn part(node: Node<'t>, offset: Option<usize>, len: usize) -> Self {
        let Some(offset) = offset.filter(|_| len > 0) else {
            return Self::Value(node);
        };
        let start = node.span().start as usize + offset;
        let span = Span::new(start, start + len);
        Self::Bytes { node, span }
    }

    /// The last `len` bytes of `text` in a scalar, or the whole scalar if it has escapes.
    #[must_use]
    pub fn end_of(node: Node<'t>, text: &str, len: usize) -> Self {
        let at = node.raw().find(text).filter(|_| len <= text.len());
        Self::part(node, at.map(|at| at + text.len() - len), len)
    }

    /// A part of a scalar's decoded `text`, or the whole scalar if that part is not written literally.
    #[must_use]
    pub fn within(value: Node<'t>, text: &str, part: Span) -> Self {
        match source_span(value, text, part) {
            Some(span) => Self::Bytes { node: value, span },
            None => Self::Value(value),
        }
    }

    /// The node it is about; for a missing field, the mapping that lacks it.
    #[must_use]
    pub fn node(&self) -> Node<'t> {
        match *self {
            Self::Key(node)
            | Self::Value(node)
            | Self::Missing { parent: node, .. }
            | Self::Bytes { node, .. } => node,
        }
    }

    /// The bytes to mark, on one line.
    ///
    /// A scalar marks itself. An empty value, a mapping or a list marks its key; without one, its `name` key or first key.
    #[must_use]
    pub fn span(&self) -> Span {
        let (node, span) = match *self {
            Self::Bytes { node, span } => (node, span),
            Self::Key(node) => (node, node.key().map_or_else(|| span_of(node), Node::span)),
            Self::Value(node) | Self::Missing { parent: node, .. } => (node, span_of(node)),
        };
        // GitHub shows a finding on a pull request only when all its lines are in the diff: one line is enough.
        span.first_line(node.source_text())
    }
}

fn span_of(node: Node<'_>) -> Span {
    if node.kind() == Kind::Scalar && !node.span().is_empty() {
        return node.span();
    }
    if let Some(key) = node.key() {
        return key.span();
    }
    let named = node
        .get("name")
        .or_else(|| node.get("metadata")?.get("name"));
    let child = named.or_else(|| node.entries_written().next());
    child
        .and_then(Node::key)
        .map_or_else(|| node.span(), Node::span)
}
