//! Turns files, inline patches and rendered text into values with origins.

use std::rc::Rc;

use rustc_hash::FxHashSet;
use seaworthy_base::span::{
    Gap, Location, Origin, OriginId, OriginRole, RenderedText, ScalarPart, SourceId, Span,
};
use seaworthy_yaml::{Kind, Node, Style, Tree};

use super::builder::VALUE_WORK;
use super::{Builder, Error, MappingEntry, Result, ScalarKind, Value, ValueContent};

/// Kustomize reads objects and strategic patches as YAML 1.2, and everything else as YAML 1.1.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum YamlVersion {
    /// `yes` and `on` are strings.
    Object,
    /// `yes` and `on` are booleans, and the last of two equal keys counts.
    Config,
}

/// The source of a parsed text.
enum Provenance<'a> {
    File(SourceId),
    /// A string in a file, with the offsets of its lines in the string and in the file.
    Inline(Location, Vec<(u32, u32)>),
    Rendered(&'a RenderedText),
}

struct ValueReader<'a> {
    from: Provenance<'a>,
    role: OriginRole,
    dialect: YamlVersion,
}

impl<'a> Provenance<'a> {
    fn read_as(self, role: OriginRole, dialect: YamlVersion) -> ValueReader<'a> {
        ValueReader {
            from: self,
            role,
            dialect,
        }
    }
}

impl Builder<'_> {
    /// Copies a node of the file `path`.
    ///
    /// # Errors
    ///
    /// If it is too large or too deep.
    pub fn import_node(&mut self, node: Node<'_>, path: &str) -> Result<Value> {
        let from = Provenance::File(self.source(path));
        self.convert(
            node,
            &from.read_as(OriginRole::Option, YamlVersion::Config),
            0,
        )
    }

    /// Copies a node that was parsed from `rendered.text`, with its origins.
    ///
    /// # Errors
    ///
    /// If it is too large or too deep.
    pub fn import_rendered_node(
        &mut self,
        node: Node<'_>,
        rendered: &RenderedText,
    ) -> Result<Value> {
        let from = Provenance::Rendered(rendered);
        self.convert(
            node,
            &from.read_as(OriginRole::Option, YamlVersion::Config),
            0,
        )
    }

    /// Copies all documents and gaps of a rendered text, with their origins.
    ///
    /// # Errors
    ///
    /// If the text is not YAML.
    pub fn import_rendered(&mut self, rendered: &RenderedText) -> Result<Vec<Value>> {
        for path in &rendered.files {
            self.source(path);
        }
        for gap in &rendered.gaps {
            let location = self.import_location(gap.location, rendered);
            self.output.gaps.push(Gap {
                location,
                reason: gap.reason.clone(),
            });
        }
        let from = Provenance::Rendered(rendered);
        self.parse(
            &rendered.text,
            &from.read_as(OriginRole::Template, YamlVersion::Object),
        )
    }

    pub(super) fn parse_file(
        &mut self,
        path: &str,
        text: &str,
        role: OriginRole,
        dialect: YamlVersion,
    ) -> Result<Vec<Value>> {
        let from = Provenance::File(self.source(path));
        self.parse(text, &from.read_as(role, dialect))
    }

    /// The documents in a string, with origins inside the string where its lines are found in the file.
    pub(super) fn parse_inline(
        &mut self,
        string: &Value,
        role: OriginRole,
        dialect: YamlVersion,
    ) -> Result<Vec<Value>> {
        let location = self.location(string.origin);
        self.spend(string.text().len() + location.span.len(), string.origin)?;
        let file = self.files.read(self.path_of(string.origin)).ok();
        let written = file
            .as_ref()
            .and_then(|file| file.get(location.span.range()));
        let written = written.and_then(|bytes| str::from_utf8(bytes).ok());
        let lines = written.and_then(|written| align_lines(string.text(), written));
        let from = Provenance::Inline(location, lines.unwrap_or_default());
        self.parse(string.text(), &from.read_as(role, dialect))
    }

    fn parse(&mut self, text: &str, reader: &ValueReader<'_>) -> Result<Vec<Value>> {
        let tree = Tree::from_yaml(text);
        let mut values = Vec::new();
        for document in tree.documents() {
            if let Some(error) = document.error() {
                let at = self.origin_of(error.span, reader);
                let help = error.hint.as_deref().map(str::to_owned);
                return Err(Error {
                    help,
                    ..self.error(at, format!("invalid YAML: {}", error.message))
                });
            }
            if let Some(root) = document.root().filter(|root| !root.is_null()) {
                values.push(self.convert(root, reader, 0)?);
            }
        }
        Ok(values)
    }

    fn convert(&mut self, node: Node<'_>, reader: &ValueReader<'_>, depth: usize) -> Result<Value> {
        let origin = self.origin_of(node.span(), reader);
        self.check_depth(depth, origin)?;
        let value = match node.kind() {
            Kind::Scalar => {
                if let Provenance::Rendered(rendered) = &reader.from {
                    self.import_parts(node.span(), origin, rendered)?;
                }
                self.convert_scalar(node, reader.dialect, origin)
            }
            Kind::Sequence => {
                if node.style() == Style::Block
                    && let Some(key) = commented_merge_key(node)
                {
                    self.commented_merge_keys.insert(origin, key);
                }
                let items = node
                    .items()
                    .map(|item| self.convert(item, reader, depth + 1));
                Value::list(items.collect::<Result<_>>()?, origin)
            }
            Kind::Mapping => {
                let entries = match reader.dialect {
                    YamlVersion::Object => self.convert_object_entries(node, reader, depth)?,
                    YamlVersion::Config => {
                        let values = node.entries_and_nulls();
                        let entries = values.map(|value| self.convert_entry(value, reader, depth));
                        entries.collect::<Result<_>>()?
                    }
                };
                Value {
                    data: ValueContent::Map(entries),
                    origin,
                }
            }
        };
        self.spend(VALUE_WORK + value.text().len(), origin)?;
        Ok(value)
    }

    fn convert_scalar(&mut self, node: Node<'_>, dialect: YamlVersion, origin: OriginId) -> Value {
        let is_plain = node.style() == Style::Plain && node.tag().is_none();
        match node.scalar() {
            seaworthy_yaml::Scalar::Str(text) if !is_plain => {
                Value::scalar(text, ScalarKind::Quoted, origin)
            }
            seaworthy_yaml::Scalar::Str(text) if dialect == YamlVersion::Config => {
                Value::string(text, origin)
            }
            seaworthy_yaml::Scalar::Bool(flag) if dialect == YamlVersion::Config => {
                Value::plain(&flag.to_string(), origin)
            }
            seaworthy_yaml::Scalar::Float(number) if !number.is_finite() => {
                self.unwritable.insert(
                    origin,
                    format!("`{}` is not a valid number in JSON", node.raw()),
                );
                Value::plain(&node.text(), origin)
            }
            _ => Value::plain(&node.text(), origin),
        }
    }

    fn convert_entry(
        &mut self,
        value: Node<'_>,
        reader: &ValueReader<'_>,
        depth: usize,
    ) -> Result<MappingEntry> {
        let written = value.key().unwrap_or(value);
        let origin = self.origin_of(written.span(), reader);
        let key: Rc<str> = match reader.dialect {
            YamlVersion::Config => value.key_text().unwrap_or_default().into(),
            YamlVersion::Object => written.text().into(),
        };
        if reader.dialect == YamlVersion::Object
            && !written.is_str()
            && ScalarKind::from_plain(&key) != ScalarKind::String
        {
            self.unwritable.insert(
                origin,
                format!("key `{key}` is not a string; kustomize needs it in quotes"),
            );
        }
        self.spend(key.len(), origin)?;
        let value = self.convert(value, reader, depth + 1)?;
        Ok(MappingEntry { key, origin, value })
    }

    /// Unlike kubectl, kustomize keeps duplicate keys, and a mapping's own keys always win over those of `<<`.
    fn convert_object_entries(
        &mut self,
        node: Node<'_>,
        reader: &ValueReader<'_>,
        depth: usize,
    ) -> Result<Vec<MappingEntry>> {
        let mut entries = Vec::with_capacity(node.entries_written().count());
        let mut merged = Vec::new();
        for value in node.entries_written() {
            let mut entry = self.convert_entry(value, reader, depth)?;
            // `{key: }` is written as `{key: ''}` on the way to the output.
            if node.style() == Style::Flow
                && value.span().is_empty()
                && reader.role != OriginRole::Patch
            {
                entry.value = Value::string("", entry.origin);
            }
            if &*entry.key == "<<" && !entry.value.is_scalar() {
                let listed = entry.value.items().iter().flat_map(Value::entries);
                merged.extend(listed.chain(entry.value.entries()).cloned());
            } else {
                entries.push(entry);
            }
        }
        if merged.is_empty() && node.entries_and_nulls().count() == entries.len() {
            return Ok(entries);
        }
        let mut keys = FxHashSet::default();
        for entry in entries
            .iter()
            .filter(|entry| !keys.insert(entry.key.clone()))
        {
            self.unwritable
                .insert(entry.origin, format!("duplicate key `{}`", entry.key));
        }
        entries.extend(
            merged
                .into_iter()
                .filter(|entry| keys.insert(entry.key.clone())),
        );
        Ok(entries)
    }

    fn origin_of(&mut self, span: Span, reader: &ValueReader<'_>) -> OriginId {
        let location = match &reader.from {
            &Provenance::File(source) => Location { source, span },
            Provenance::Inline(whole, lines) => {
                let offset = |offset: u32| {
                    let line = lines.partition_point(|&(start, _)| start <= offset);
                    let (start, written) = lines.get(line.checked_sub(1)?)?;
                    Some((whole.span.start + written + offset - start).min(whole.span.end))
                };
                let span = offset(span.start).zip(offset(span.end));
                let span = span.map_or(whole.span, |(start, end)| Span {
                    start,
                    end: end.max(start),
                });
                Location { span, ..*whole }
            }
            Provenance::Rendered(rendered) => match self.import_origin(span, rendered) {
                Some(origin) => return origin,
                None => self.import_location(Location::default(), rendered),
            },
        };
        self.new_origin(location, reader.role)
    }

    /// Copies the origin of the first line of `span`. A value in that line wins over the template text around it.
    fn import_origin(&mut self, span: Span, rendered: &RenderedText) -> Option<OriginId> {
        let origins = &rendered.origins;
        // A string of several lines keeps them all if they were copied as one piece.
        let is_one_piece = origins.range_at(span.start).contains(span);
        let span = if is_one_piece {
            span
        } else {
            span.first_line(&rendered.text)
        };
        let is_value = |id| {
            origins
                .chain(id)
                .next()
                .is_some_and(|origin| origin.role == OriginRole::Value)
        };
        let value = origins.within(span).filter(|&(_, id)| is_value(id)).last();
        let (part, id) = value.or_else(|| origins.within(span).next())?;
        let mut chain: Vec<Origin> = origins.chain(id).copied().collect();
        let (range, written) = (
            origins.range_at(part.start),
            &mut chain.first_mut()?.location.span,
        );
        if range.len() == written.len() {
            let start = (written.start + part.start - range.start) as usize;
            *written = Span::new(start, start + part.len());
        }
        chain.iter().rev().fold(None, |previous, link| {
            let location = self.import_location(link.location, rendered);
            Some(self.output.origins.add(Origin {
                location,
                previous,
                ..*link
            }))
        })
    }

    /// Keeps the values and placeholders inside a scalar, so that reports can mask each of them.
    fn import_parts(&mut self, span: Span, whole: OriginId, rendered: &RenderedText) -> Result<()> {
        let origins = &rendered.origins;
        let is_one_piece = origins.range_at(span.start).contains(span);
        for (range, id) in origins.within(span) {
            let own = rendered.text.get(range.range()).filter(|_| !is_one_piece);
            let earlier = origins.parts(id).map(|part| (part.origin, &*part.text));
            for (id, text) in own.map(|text| (id, text)).into_iter().chain(earlier) {
                let first = origins.chain(id).next();
                let Some(first) = first.filter(|it| it.role != OriginRole::Template) else {
                    continue;
                };
                self.spend(1 + text.len(), whole)?;
                let location = self.import_location(first.location, rendered);
                let (origin, text) = (self.new_origin(location, first.role), text.into());
                self.output
                    .origins
                    .add_part(whole, ScalarPart { origin, text });
            }
        }
        Ok(())
    }

    fn import_location(&mut self, location: Location, rendered: &RenderedText) -> Location {
        let path = rendered.files.get(location.source.0 as usize);
        Location {
            source: self.source(path.map_or("", |path| path)),
            ..location
        }
    }
}

/// For each line of a string, the offsets of its first character in the string and in its spelling in the file.
fn align_lines(text: &str, written: &str) -> Option<Vec<(u32, u32)>> {
    let mut cursor = if written.starts_with(['|', '>']) {
        written.find('\n')?
    } else {
        0
    };
    let (mut start, mut lines) = (0, Vec::new());
    for line in text.split_inclusive('\n') {
        let content = line.trim();
        if !content.is_empty() {
            cursor += written[cursor..].find(content)?;
            lines.push((
                (start + line.len() - line.trim_start().len()) as u32,
                cursor as u32,
            ));
            cursor += content.len();
        }
        start += line.len();
    }
    Some(lines)
}

/// The merge key of a list that a JSON schema in a comment above or after its key makes merge; empty for a set.
fn commented_merge_key(list: Node<'_>) -> Option<Rc<str>> {
    let (text, key) = (list.source_text(), list.key()?.span().range());
    let lines = [
        text[key.end..].lines().next(),
        text[..key.start].rsplit('\n').nth(1),
    ];
    lines.into_iter().find_map(|line| {
        let comment = line?.trim_start_matches([':', ' ']).strip_prefix('#')?;
        let schema: serde_json::Value = serde_json::from_str(comment).ok()?;
        let key = schema["x-kubernetes-patch-merge-key"]
            .as_str()
            .unwrap_or_default();
        (schema["x-kubernetes-patch-strategy"] == "merge").then(|| key.into())
    })
}
