//! A YAML value that can be changed, and that knows where each of its keys and values was written.

use std::rc::Rc;

use seaworthy_base::span::OriginId;

/// A scalar, list or mapping with its origin.
#[derive(Clone, Debug)]
pub struct Value {
    /// The content.
    pub data: ValueContent,
    /// The origin of the value. Only valid for the [`Builder`](super::Builder) that it came from.
    pub origin: OriginId,
}

/// The content of a [`Value`].
#[derive(Clone, Debug)]
pub enum ValueContent {
    /// A string, number, boolean or null.
    Scalar(SpelledScalar),
    /// A list.
    List(Vec<Value>),
    /// A mapping, in the order in which its keys were written.
    Map(Vec<MappingEntry>),
}

/// A key of a mapping and its value.
#[derive(Clone, Debug)]
pub struct MappingEntry {
    /// The key.
    pub key: Rc<str>,
    /// The origin of the key.
    pub origin: OriginId,
    /// The value.
    pub value: Value,
}

/// A scalar as it was spelled: kustomize compares and copies text, and only the output turns `0x1F` into 31.
#[derive(Clone, Debug)]
pub struct SpelledScalar {
    /// The text, without quotes and escapes.
    pub text: Rc<str>,
    /// How the text is read.
    pub kind: ScalarKind,
}

/// How the text of a [`SpelledScalar`] is read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScalarKind {
    /// A string without quotes.
    String,
    /// A string in quotes or in a block. A field keeps its quotes when a patch gives it a number.
    Quoted,
    /// Null.
    Null,
    /// A number, boolean or timestamp: the text decides.
    Typed,
}

impl ScalarKind {
    /// The kind of a scalar without quotes in YAML 1.2, where `yes` and `on` are strings.
    pub(super) fn from_plain(text: &str) -> Self {
        match seaworthy_yaml::Scalar::from_plain(text) {
            seaworthy_yaml::Scalar::Null => Self::Null,
            seaworthy_yaml::Scalar::Bool(_) if text.len() < "true".len() => Self::String,
            seaworthy_yaml::Scalar::Str(_) if seaworthy_yaml::write::timestamp(text).is_none() => {
                Self::String
            }
            _ => Self::Typed,
        }
    }
}

impl Value {
    /// A string.
    pub fn string(text: impl Into<Rc<str>>, origin: OriginId) -> Self {
        Self::scalar(text, ScalarKind::String, origin)
    }

    /// A scalar as if it were written without quotes: `3` is a number and `true` a boolean.
    #[must_use]
    pub fn plain(text: &str, origin: OriginId) -> Self {
        Self::scalar(text, ScalarKind::from_plain(text), origin)
    }

    pub(super) fn scalar(text: impl Into<Rc<str>>, kind: ScalarKind, origin: OriginId) -> Self {
        let text = text.into();
        let data = ValueContent::Scalar(SpelledScalar { text, kind });
        Self { data, origin }
    }

    /// A list.
    #[must_use]
    pub fn list(items: Vec<Self>, origin: OriginId) -> Self {
        let data = ValueContent::List(items);
        Self { data, origin }
    }

    /// An empty mapping.
    #[must_use]
    pub fn map(origin: OriginId) -> Self {
        let data = ValueContent::Map(Vec::new());
        Self { data, origin }
    }

    /// The text of a scalar; empty for null, lists and mappings.
    #[must_use]
    pub fn text(&self) -> &str {
        match &self.data {
            ValueContent::Scalar(scalar) if scalar.kind != ScalarKind::Null => &scalar.text,
            _ => "",
        }
    }

    /// As `text`, but with the spelling of a null.
    pub(super) fn spelling(&self) -> &str {
        match &self.data {
            ValueContent::Scalar(scalar) => &scalar.text,
            _ => "",
        }
    }

    /// Gives a scalar a new text. Unless it was in quotes, the text decides the type.
    pub(super) fn respell(&mut self, text: &str, origin: OriginId) {
        *self = match self.scalar_kind() {
            Some(ScalarKind::Quoted) => Self::scalar(text, ScalarKind::Quoted, origin),
            _ => Self::plain(text, origin),
        };
    }

    /// A scalar that a transformer creates in order to fill it.
    pub(super) fn blank(origin: OriginId) -> Self {
        Self::scalar("", ScalarKind::Typed, origin)
    }

    /// The value of a key, unless it is an empty string.
    #[must_use]
    pub fn non_empty(&self, key: &str) -> Option<&Self> {
        self.get(key).filter(|value| !value.text().is_empty())
    }

    /// The integer under a key; 0 if there is none.
    pub(super) fn integer_of(&self, key: &str) -> i64 {
        match seaworthy_yaml::Scalar::from_plain(self.text_of(key)) {
            seaworthy_yaml::Scalar::Int(number) => number,
            _ => 0,
        }
    }

    pub(super) fn scalar_kind(&self) -> Option<ScalarKind> {
        match &self.data {
            ValueContent::Scalar(scalar) => Some(scalar.kind),
            _ => None,
        }
    }

    /// Whether it is null.
    #[must_use]
    pub fn is_null(&self) -> bool {
        self.scalar_kind() == Some(ScalarKind::Null)
    }

    /// Whether it is a string.
    #[must_use]
    pub fn is_string(&self) -> bool {
        matches!(
            self.scalar_kind(),
            Some(ScalarKind::String | ScalarKind::Quoted)
        )
    }

    /// Whether it is a mapping.
    #[must_use]
    pub fn is_map(&self) -> bool {
        matches!(self.data, ValueContent::Map(_))
    }

    /// Whether it is a list.
    #[must_use]
    pub fn is_list(&self) -> bool {
        matches!(self.data, ValueContent::List(_))
    }

    pub(super) fn is_scalar(&self) -> bool {
        self.scalar_kind().is_some()
    }

    /// Whether it is null, `[]` or `{}`.
    pub(super) fn is_empty(&self) -> bool {
        self.is_null() || !self.is_scalar() && self.items().is_empty() && self.entries().is_empty()
    }

    /// The items of a list; none for other values.
    #[must_use]
    pub fn items(&self) -> &[Self] {
        match &self.data {
            ValueContent::List(items) => items,
            _ => &[],
        }
    }

    /// As [`items`](Self::items), to change them.
    pub fn items_mut(&mut self) -> &mut [Self] {
        match &mut self.data {
            ValueContent::List(items) => items,
            _ => &mut [],
        }
    }

    /// The entries of a mapping; none for other values.
    #[must_use]
    pub fn entries(&self) -> &[MappingEntry] {
        match &self.data {
            ValueContent::Map(entries) => entries,
            _ => &[],
        }
    }

    /// As [`entries`](Self::entries), to change them.
    pub fn entries_mut(&mut self) -> &mut [MappingEntry] {
        match &mut self.data {
            ValueContent::Map(entries) => entries,
            _ => &mut [],
        }
    }

    /// The entry with this key, even if its value is null.
    #[must_use]
    pub fn entry(&self, key: &str) -> Option<&MappingEntry> {
        self.entries().iter().find(|entry| &*entry.key == key)
    }

    /// The value of a key. Null counts as absent.
    #[must_use]
    pub fn get(&self, key: &str) -> Option<&Self> {
        Some(&self.entry(key)?.value).filter(|value| !value.is_null())
    }

    /// The value of a key, even if it is null.
    pub fn get_mut(&mut self, key: &str) -> Option<&mut Self> {
        let mut entries = self.entries_mut().iter_mut();
        Some(&mut entries.find(|entry| &*entry.key == key)?.value)
    }

    /// The value that these keys lead to.
    #[must_use]
    pub fn at(&self, keys: &[&str]) -> Option<&Self> {
        keys.iter().try_fold(self, |value, key| value.get(key))
    }

    /// The text under a key; empty if there is none.
    #[must_use]
    pub fn text_of(&self, key: &str) -> &str {
        self.get(key).map_or("", Self::text)
    }

    /// The items of the list under a key; none if there is no list.
    #[must_use]
    pub fn items_of(&self, key: &str) -> &[Self] {
        self.get(key).map_or(&[], Self::items)
    }

    /// The entries of the mapping under a key; none if there is no mapping.
    #[must_use]
    pub fn entries_of(&self, key: &str) -> &[MappingEntry] {
        self.get(key).map_or(&[], Self::entries)
    }

    /// Whether the value of a key is `true`.
    #[must_use]
    pub fn flag(&self, key: &str) -> bool {
        self.text_of(key) == "true"
    }

    /// Sets a key of a mapping. The key gets the origin of the value.
    pub fn set(&mut self, key: &str, value: Self) {
        let (key, origin) = (key.into(), value.origin);
        self.insert(MappingEntry { key, origin, value });
    }

    /// Adds an entry to a mapping, or replaces the one with its key. Other values do not change.
    pub fn insert(&mut self, entry: MappingEntry) {
        if let ValueContent::Map(entries) = &mut self.data {
            match entries.iter_mut().find(|old| old.key == entry.key) {
                Some(old) => *old = entry,
                None => entries.push(entry),
            }
        }
    }

    /// The value of a key, which is set to `default` if it is absent or null; `None` if this is not a mapping.
    pub fn get_or_insert(&mut self, key: &str, default: Self) -> Option<&mut Self> {
        if self.get(key).is_none() {
            self.set(key, default);
        }
        self.get_mut(key)
    }

    /// Removes a key of a mapping.
    pub fn remove(&mut self, key: &str) -> Option<Self> {
        let ValueContent::Map(entries) = &mut self.data else {
            return None;
        };
        let index = entries.iter().position(|entry| &*entry.key == key)?;
        Some(entries.remove(index).value)
    }

    /// Appends an item to a list. Other values do not change.
    pub fn push(&mut self, item: Self) {
        if let ValueContent::List(items) = &mut self.data {
            items.push(item);
        }
    }

    /// The items of a list, or the values of a mapping.
    pub(super) fn children(&self) -> impl Iterator<Item = &Self> {
        let values = self.entries().iter().map(|entry| &entry.value);
        self.items().iter().chain(values)
    }

    pub(super) fn children_mut(&mut self) -> impl Iterator<Item = &mut Self> {
        let (items, entries): (&mut [Self], &mut [MappingEntry]) = match &mut self.data {
            ValueContent::List(items) => (items, &mut []),
            ValueContent::Map(entries) => (&mut [], entries),
            ValueContent::Scalar(_) => (&mut [], &mut []),
        };
        items
            .iter_mut()
            .chain(entries.iter_mut().map(|entry| &mut entry.value))
    }

    /// Describes the type for a message: "a list".
    pub(super) fn type_name(&self) -> &'static str {
        match &self.data {
            ValueContent::List(_) => "a list",
            ValueContent::Map(_) => "a mapping",
            _ if self.is_null() => "null",
            _ if self.is_string() => "a string",
            _ if self.text().starts_with(char::is_alphabetic) => "a boolean",
            _ => "a number",
        }
    }
}
