//! Accessors for scalars, as typed values and as text.

use std::borrow::Cow;

use super::arena::{JSON, LAZY, ODD_KEY, PROPERTIES, SlotKind, Style};
use super::node::{Kind, Node};
use super::resolve::{self, Plain, Tag};
use super::{binary, decode};

/// A scalar as Kubernetes reads it: parsed by go-yaml v2 and converted to JSON by `sigs.k8s.io/yaml`.
#[derive(Clone, Debug, PartialEq)]
pub enum Scalar<'t> {
    /// `null`, `~` or an empty value.
    Null,
    /// `true`, `yes`, `on`, `y` and their opposites.
    Bool(bool),
    /// An integer, or a float without fraction.
    Int(i64),
    /// An integer above [`i64::MAX`].
    UInt(u64),
    /// Any other number.
    Float(f64),
    /// Everything else.
    Str(Cow<'t, str>),
}

impl<'t> Scalar<'t> {
    /// Resolves a text as if it were written without quotes.
    #[must_use]
    pub fn from_plain(text: &'t str) -> Self {
        Self::new(resolve::plain(text), || text.into())
    }

    fn new(plain: Plain, string: impl FnOnce() -> Cow<'t, str>) -> Self {
        match resolve::through_json(plain) {
            Plain::Null => Scalar::Null,
            Plain::Bool(value) => Scalar::Bool(value),
            Plain::Int(value) => Scalar::Int(value),
            Plain::UInt(value) => Scalar::UInt(value),
            Plain::Float(value) => Scalar::Float(value),
            Plain::String => Scalar::Str(string()),
        }
    }
}

impl<'t> Node<'t> {
    /// Returns the scalar as Kubernetes reads it; null for a collection.
    #[must_use]
    pub fn scalar(self) -> Scalar<'t> {
        Scalar::new(self.resolved(), || self.string())
    }

    #[inline]
    pub(super) fn resolved(self) -> Plain {
        let slot = self.slot();
        if slot.form != SlotKind::Scalar {
            return Plain::Null;
        }
        if slot.has(PROPERTIES)
            && let Some(tag) = self.tag()
        {
            return resolve::tagged(resolve::tag(&tag), &self.text()).unwrap_or(Plain::String);
        }
        match slot.style {
            Style::Plain if slot.has(LAZY) => Plain::String,
            Style::Plain => resolve::plain(self.content()),
            _ => Plain::String,
        }
    }

    /// Returns the decoded text of a scalar of any type; empty for a collection.
    #[must_use]
    #[inline]
    pub fn text(self) -> Cow<'t, str> {
        let slot = self.slot();
        if slot.form != SlotKind::Scalar {
            return Cow::Borrowed("");
        }
        if slot.has(LAZY) {
            Cow::Owned(self.decoded())
        } else {
            Cow::Borrowed(self.content())
        }
    }

    /// Returns the string value, with `!!binary` decoded.
    #[inline]
    fn string(self) -> Cow<'t, str> {
        if self.slot().has(PROPERTIES) {
            self.tagged_string()
        } else {
            self.text()
        }
    }

    #[cold]
    fn tagged_string(self) -> Cow<'t, str> {
        let text = self.text();
        if self
            .tag()
            .is_some_and(|tag| resolve::tag(&tag) == Tag::Binary)
        {
            return binary::decode(&text).map_or(text, |bytes| {
                String::from_utf8_lossy(&bytes).into_owned().into()
            });
        }
        text
    }

    #[inline(always)]
    pub(super) fn content(self) -> &'t str {
        self.source_text()
            .get(self.slot().content())
            .unwrap_or_default()
    }

    #[cold]
    fn decoded(self) -> String {
        let slot = self.slot();
        match slot.style {
            Style::Double if slot.has(JSON) => decode::json(self.content()),
            Style::Double => decode::double(self.content()),
            Style::Single => decode::single(self.content()),
            Style::Literal | Style::Folded => {
                let rest = self
                    .source_text()
                    .get(slot.start as usize..)
                    .unwrap_or_default();
                decode::block(rest, slot.more as usize)
            }
            _ => decode::plain(self.content()),
        }
    }

    /// Returns whether the value is a string, without decoding it.
    #[must_use]
    #[inline]
    pub fn is_str(self) -> bool {
        let slot = self.slot();
        slot.form == SlotKind::Scalar
            && match slot.style {
                _ if slot.has(PROPERTIES) => self.resolved() == Plain::String,
                Style::Plain if !slot.has(LAZY) => resolve::plain(self.content()) == Plain::String,
                _ => true,
            }
    }

    /// The string, if it is one.
    #[must_use]
    pub fn as_str(self) -> Option<Cow<'t, str>> {
        self.is_str().then(|| self.string())
    }

    /// The boolean, if it is one.
    #[must_use]
    pub fn as_bool(self) -> Option<bool> {
        match self.resolved() {
            Plain::Bool(value) => Some(value),
            _ => None,
        }
    }

    /// The integer, if it is one and fits.
    #[must_use]
    pub fn as_i64(self) -> Option<i64> {
        match resolve::through_json(self.resolved()) {
            Plain::Int(value) => Some(value),
            _ => None,
        }
    }

    /// The number, if it is one.
    #[must_use]
    pub fn as_f64(self) -> Option<f64> {
        match resolve::through_json(self.resolved()) {
            Plain::Int(value) => Some(value as f64),
            Plain::UInt(value) => Some(value as f64),
            Plain::Float(value) => Some(value),
            _ => None,
        }
    }

    /// Returns whether the value is null, which Kubernetes treats as absent.
    #[must_use]
    #[inline]
    pub fn is_null(self) -> bool {
        let slot = self.slot();
        match slot.form {
            SlotKind::Scalar if slot.has(PROPERTIES) => self.resolved() == Plain::Null,
            SlotKind::Scalar => {
                slot.style == Style::Plain
                    && slot.span().len() <= 4
                    && resolve::is_null(self.content())
            }
            SlotKind::Alias => true,
            SlotKind::Sequence | SlotKind::Mapping => false,
        }
    }

    /// Returns the key of this value, converted to a JSON string.
    #[must_use]
    #[inline]
    pub fn key_text(self) -> Option<Cow<'t, str>> {
        let slot = self.key_slot()?;
        if slot.has(ODD_KEY) {
            return self.odd_key_text();
        }
        let text = self.source_text().get(slot.content());
        Some(Cow::Borrowed(text.unwrap_or_default()))
    }

    #[cold]
    #[inline(never)]
    fn odd_key_text(self) -> Option<Cow<'t, str>> {
        self.key()?.key_string()
    }

    /// Converts this key to a JSON string; `None` for null, collections and oversized numbers.
    pub(super) fn key_string(self) -> Option<Cow<'t, str>> {
        if self.kind() != Kind::Scalar {
            return None;
        }
        match self.resolved() {
            Plain::Null | Plain::UInt(_) => None,
            Plain::Bool(value) => Some(Cow::Borrowed(if value { "true" } else { "false" })),
            Plain::Int(value) => Some(value.to_string().into()),
            Plain::Float(value) => Some(super::number::float_key(value).into()),
            Plain::String => Some(self.string()),
        }
    }

    /// Whether this key is `<<`, which merges another mapping into its own.
    pub(super) fn merges(self) -> bool {
        let slot = self.slot();
        if slot.form != SlotKind::Scalar
            || self.is_alias()
            || slot.has(LAZY)
            || self.content() != "<<"
        {
            return false;
        }
        match self.tag() {
            None => slot.style == Style::Plain,
            Some(tag) => tag == "!" || resolve::tag(&tag) == Tag::Merge,
        }
    }
}

impl From<Scalar<'_>> for serde_json::Value {
    fn from(scalar: Scalar<'_>) -> Self {
        match scalar {
            Scalar::Null => Self::Null,
            Scalar::Bool(value) => value.into(),
            Scalar::Int(value) => value.into(),
            Scalar::UInt(value) => value.into(),
            Scalar::Float(value) => value.into(),
            Scalar::Str(text) => text.into(),
        }
    }
}
