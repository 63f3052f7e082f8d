//! The values that a user gives, and how Helm merges them.

use std::sync::Arc;

use seaworthy_base::span::Span;
use seaworthy_yaml::Syntax;

use super::context::Context;
use super::template::{GoMap, SourceRole, SyntaxError, TextSource, TracedText, WrittenValue};
use super::{Error, ErrorKind, FileSpan, HelmVersion, SetKind, set};

/// One source of values: a file or a `--set`. If it is invalid, rendering reports that.
#[derive(Clone, Debug)]
pub struct ValuesLayer {
    pub(super) path: Option<Arc<str>>,
    input: LayerContent,
}

#[derive(Clone, Debug)]
enum LayerContent {
    Documents(Arc<[Result<WrittenValue, SyntaxError>]>),
    Set(SetKind, String, Span),
}

impl ValuesLayer {
    /// A values file. `path` is only used to name it in origins.
    #[must_use]
    pub fn file(path: &str, text: &str) -> Self {
        Self {
            path: Some(path.into()),
            input: LayerContent::Documents(WrittenValue::parse_all(text, Syntax::Yaml).into()),
        }
    }

    /// Values that are written in no file, so that no origin leads to them.
    #[must_use]
    pub fn unwritten(text: &str) -> Self {
        Self {
            path: None,
            ..Self::file("", text)
        }
    }

    /// The argument of `--set` or a similar flag, such as `a.b=1,c=2`.
    #[must_use]
    pub fn set(kind: SetKind, assignments: &str, place: Option<FileSpan>) -> Self {
        let (path, span) = place.map(|place| (place.path, place.span)).unzip();
        Self {
            path,
            input: LayerContent::Set(kind, assignments.to_owned(), span.unwrap_or_default()),
        }
    }

    /// The file that it comes from.
    #[must_use]
    pub fn path(&self) -> Option<&Arc<str>> {
        self.path.as_ref()
    }

    /// The documents that could be read.
    pub(super) fn documents(&self) -> impl Iterator<Item = &WrittenValue> {
        let documents = match &self.input {
            LayerContent::Documents(documents) => &documents[..],
            LayerContent::Set(..) => &[],
        };
        documents.iter().flatten()
    }
}

/// Merges layers. `null` is kept, to delete a default later.
pub(super) fn merge_layers<'a>(
    context: &Context<'a>,
    layers: &[ValuesLayer],
) -> Result<&'a GoMap<'a>, Error> {
    let merged = context.heap.empty_map();
    for layer in layers {
        let source = layer
            .path
            .as_ref()
            .map_or_else(TextSource::default, |path| {
                TextSource::file(context.file_index(path), SourceRole::Value)
            });
        let fail = |span, message| {
            Error::new(
                ErrorKind::Values,
                message,
                context.locate(TextSource { span, ..source }),
            )
        };
        let unreadable = |span, cause: &str| {
            fail(span, format!("cannot load values: {cause}")).with_helm_wording(format!(
                "failed to parse {}: {cause}",
                layer.path.as_deref().unwrap_or("values")
            ))
        };
        match &layer.input {
            LayerContent::Set(kind, text, span) => set::apply(
                context,
                merged,
                *kind,
                text,
                TextSource {
                    span: *span,
                    ..source.derived()
                },
            )
            .map_err(|message| fail(*span, message))?,
            LayerContent::Documents(documents) => {
                // Helm 3 reads only the first document of a values file. Helm 4 merges all of them.
                let count = if context.release.helm_version == HelmVersion::V3 {
                    1
                } else {
                    documents.len()
                };
                for document in documents.iter().take(count) {
                    let written = document
                        .as_ref()
                        .map_err(|error| unreadable(error.span, &error.message))?;
                    let value = written.to_value(context.heap, &TracedText::new("", source));
                    match value.as_map() {
                        Some(map) => overlay(merged, map),
                        None if value.is_nil() => {}
                        None => {
                            return Err(unreadable(written.span, "the document is not a mapping"));
                        }
                    }
                }
            }
        }
    }
    Ok(merged)
}

pub(super) fn overlay<'a>(target: &GoMap<'a>, upper: &GoMap<'a>) {
    for entry in upper.snapshot() {
        match target
            .get(entry.key)
            .and_then(|old| old.as_map())
            .zip(entry.value.as_map())
        {
            Some((old, new)) => overlay(old, new),
            None => target.insert(entry),
        }
    }
}

/// Adds the defaults that `target` lacks. Unless `keeps_nulls` is set, a `null` in `target` deletes a default.
pub(super) fn underlay<'a>(target: &GoMap<'a>, defaults: &GoMap<'a>, keeps_nulls: bool) {
    for default in defaults.snapshot() {
        match target.get(default.key) {
            None => target.insert(default),
            // Helm keeps a nested `null` if the default is also `null`.
            Some(own) if own.is_nil() && !keeps_nulls && !default.value.is_nil() => {
                target.remove(default.key)
            }
            Some(own) => {
                if let Some((own, default)) = own.as_map().zip(default.value.as_map()) {
                    underlay(own, default, keeps_nulls);
                }
            }
        }
    }
}
