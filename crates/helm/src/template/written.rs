//! YAML or JSON as Helm reads it, with positions: all numbers are floats and all keys are strings.

use seaworthy_base::span::Span;
use seaworthy_yaml::{Kind, Node, Scalar, Style, Syntax, Tree};

use super::heap::{Heap, MAX_DEPTH};
use super::parse::SyntaxError;
use super::text::{MAX_TEXT, TextBuilder, TracedText};
use super::value::{GoData, GoMapEntry, GoValue, ListKind, MapKind};

/// A value in a file, with aliases and merges resolved. Unlike a [`GoValue`], it outlives a rendering.
#[derive(Clone, Debug, Default)]
pub(crate) struct WrittenValue {
    /// For a string without escapes, the characters between the quotes.
    pub span: Span,
    pub content: WrittenContent,
}

#[derive(Clone, Debug, Default)]
pub(crate) enum WrittenContent {
    #[default]
    Null,
    Bool(bool),
    Number(f64),
    /// A string and, for a literal block, the offset of each of its lines.
    Str(Box<str>, Box<[u32]>),
    List(Vec<WrittenValue>),
    Map(Vec<WrittenEntry>),
}

#[derive(Clone, Debug)]
pub(crate) struct WrittenEntry {
    pub key: Box<str>,
    pub key_span: Span,
    /// Whether it has an anchor, or came through an alias or a merge.
    pub is_shared: bool,
    pub value: WrittenValue,
}

impl WrittenValue {
    /// Reads the documents that are not empty.
    pub(crate) fn parse_all(text: &str, syntax: Syntax) -> Vec<Result<Self, SyntaxError>> {
        let mut tree = Tree::default();
        tree.parse(text, syntax);
        let mut room = MAX_TEXT;
        let documents = tree
            .documents()
            .filter_map(|document| match document.error() {
                Some(error) => Some(Err(SyntaxError::new(error.span, yaml_error(text, error)))),
                None => document.root().map(|root| convert(root, 0, &mut room)),
            });
        // Finding the line of each error takes time, and only the first one matters.
        let mut has_failed = false;
        documents
            .take_while(|document| !std::mem::replace(&mut has_failed, document.is_err()))
            .collect()
    }

    /// Reads the first document.
    pub(crate) fn parse(text: &str, syntax: Syntax) -> Result<Self, SyntaxError> {
        Self::parse_all(text, syntax)
            .into_iter()
            .next()
            .unwrap_or_else(|| Ok(Self::default()))
    }

    /// The bytes of memory that it takes.
    pub(crate) fn size(&self) -> usize {
        let of_entry =
            |entry: &WrittenEntry| size_of::<WrittenEntry>() + entry.key.len() + entry.value.size();
        size_of::<Self>()
            + match &self.content {
                WrittenContent::Str(text, _) => text.len(),
                WrittenContent::List(items) => items.iter().map(Self::size).sum(),
                WrittenContent::Map(entries) => entries.iter().map(of_entry).sum(),
                _ => 0,
            }
    }

    pub(crate) fn entries(&self) -> &[WrittenEntry] {
        match &self.content {
            WrittenContent::Map(entries) => entries,
            _ => &[],
        }
    }

    pub(crate) fn items(&self) -> &[Self] {
        match &self.content {
            WrittenContent::List(items) => items,
            _ => &[],
        }
    }

    pub(crate) fn get(&self, key: &str) -> Option<&Self> {
        self.entries()
            .iter()
            .find(|entry| &*entry.key == key)
            .map(|entry| &entry.value)
    }

    pub(crate) fn items_at(&self, key: &str) -> &[Self] {
        self.get(key).map_or(&[], Self::items)
    }

    pub(crate) fn text_at(&self, key: &str) -> String {
        self.get(key).map(Self::text).unwrap_or_default()
    }

    /// The span of a field, or of the mapping that lacks it.
    pub(crate) fn span_at(&self, key: &str) -> Span {
        self.get(key).unwrap_or(self).span
    }

    /// The scalar as Helm decodes it into a string field; empty for anything else.
    pub(crate) fn text(&self) -> String {
        match &self.content {
            WrittenContent::Str(text, _) => text.to_string(),
            WrittenContent::Bool(value) => value.to_string(),
            WrittenContent::Number(value) if value.fract() == 0.0 => value.to_string(),
            // `sigs.k8s.io/yaml` formats a float for a string field with 32 bits, so `appVersion: 1.10` becomes `1.1`.
            WrittenContent::Number(value) => (*value as f32).to_string(),
            _ => String::new(),
        }
    }

    /// Go's message for decoding this into another type.
    pub(crate) fn mismatch(&self, go_type: &str) -> String {
        let found = match self.content {
            WrittenContent::Null => "null",
            WrittenContent::Bool(_) => "bool",
            WrittenContent::Number(_) => "number",
            WrittenContent::Str(..) => "string",
            WrittenContent::List(_) => "array",
            WrittenContent::Map(_) => "object",
        };
        format!("json: cannot unmarshal {found} into Go value of type {go_type}")
    }

    /// Converts it to a value. `document` has the sources of the text that was parsed.
    pub(crate) fn to_value<'a>(&self, heap: &'a Heap, document: &TracedText<'_>) -> GoValue<'a> {
        let mut source = document.source_of(self.span.range());
        let data = match &self.content {
            WrittenContent::Null => GoData::Nil,
            WrittenContent::Bool(value) => GoData::Bool(*value),
            WrittenContent::Number(value) => GoData::Float(*value),
            WrittenContent::Str(text, lines) => {
                let is_copy = text.len() == self.span.len();
                let mut out = TextBuilder::default();
                if !lines.is_empty() {
                    for (line, start) in text.split_inclusive('\n').zip(lines) {
                        let content = line.trim_end_matches('\n');
                        out.push_like(content, document, *start as usize, 0);
                        out.push_from(&line[content.len()..], source);
                    }
                } else if is_copy && !document.segments.is_empty() {
                    out.push_like(text, document, self.span.start as usize, 0);
                } else {
                    source.is_verbatim = is_copy && document.source.is_verbatim;
                    return heap.str(heap.alloc_str(text), source);
                }
                heap.text(&out).data
            }
            WrittenContent::List(items) => heap.list(
                ListKind::Any,
                items.iter().map(|item| item.to_value(heap, document)),
            ),
            WrittenContent::Map(entries) => GoData::Map(heap.map(
                MapKind::Any,
                entries.iter().map(|entry| GoMapEntry {
                    key: heap.alloc_str(&entry.key),
                    key_source: document.source_of(entry.key_span.range()),
                    value: entry.value.to_value(heap, document),
                }),
            )),
        };
        data.at(source)
    }
}

/// A YAML error in the words of `sigs.k8s.io/yaml`.
pub(crate) fn yaml_error(text: &str, error: &seaworthy_yaml::Error) -> String {
    let before = text
        .get(..error.span.start as usize)
        .unwrap_or(text)
        .matches('\n')
        .count();
    // go-yaml counts lines from 0 in its parser and from 1 in its scanner, which leaves out the first line.
    let line = match before {
        _ if error.message.starts_with("did not find expected") => {
            format!("line {}: ", before.max(1))
        }
        0 => String::new(),
        _ => format!("line {}: ", before + 1),
    };
    let stage = if error.message.starts_with("json: ") {
        String::new()
    } else {
        format!("yaml: {line}")
    };
    format!("error converting YAML to JSON: {stage}{}", error.message)
}

/// `room` is the number of bytes that the result can still take: aliases multiply their content.
fn convert(node: Node<'_>, depth: usize, room: &mut usize) -> Result<WrittenValue, SyntaxError> {
    let mut span = node.span();
    let key_span = node.key().map(Node::span);
    let own_bytes = if node.kind() == Kind::Scalar {
        span.len()
    } else {
        0
    };
    *room =
        room.saturating_sub(size_of::<WrittenEntry>() + own_bytes + key_span.map_or(0, Span::len));
    if depth > MAX_DEPTH / 2 || *room == 0 {
        return Err(SyntaxError::new(
            span,
            "the values are too large or nested too deeply",
        ));
    }
    let content = match (node.kind(), node.scalar()) {
        (Kind::Sequence, _) => WrittenContent::List(
            node.items()
                .map(|item| convert(item, depth + 1, room))
                .collect::<Result<_, _>>()?,
        ),
        (Kind::Mapping, _) => {
            let entries = node.entries_and_nulls().map(|value| {
                Ok(WrittenEntry {
                    key: value.key_text().unwrap_or_default().into(),
                    key_span: value.key().map_or(span, Node::span),
                    is_shared: value.anchor().is_some() || !node.contains(value.id()),
                    value: convert(value, depth + 1, room)?,
                })
            });
            WrittenContent::Map(entries.collect::<Result<_, SyntaxError>>()?)
        }
        (_, Scalar::Null) => WrittenContent::Null,
        (_, Scalar::Bool(value)) => WrittenContent::Bool(value),
        (_, Scalar::Str(text)) => {
            let is_quoted = matches!(node.style(), Style::Single | Style::Double);
            if is_quoted && !text.is_empty() && text.len() + 2 == span.len() {
                span = Span {
                    start: span.start + 1,
                    end: span.end - 1,
                };
            }
            let lines = line_offsets(node, &text).unwrap_or_default();
            WrittenContent::Str(text.into(), lines)
        }
        (_, Scalar::Int(0)) if node.raw().starts_with("-0.") => WrittenContent::Number(-0.0),
        _ => WrittenContent::Number(node.as_f64().unwrap_or_default()),
    };
    // A collection or an absent value is best shown by its key.
    if span.is_empty() || node.kind() != Kind::Scalar && !node.is_empty() {
        span = key_span.unwrap_or(Span {
            end: span
                .end
                .min(span.start + u32::from(node.raw().is_char_boundary(1))),
            ..span
        });
    }
    Ok(WrittenValue { span, content })
}

fn line_offsets(node: Node<'_>, text: &str) -> Option<Box<[u32]>> {
    if node.style() != Style::Literal {
        return None;
    }
    let whole = TracedText::new(node.source_text(), super::TextSource::default());
    let mut written = node.raw().lines().skip(1);
    let offsets = text.lines().map(|line| {
        let written = written.next().unwrap_or_default();
        written
            .ends_with(line)
            .then(|| (whole.range_of(written).end - line.len()) as u32)
    });
    offsets.collect()
}
