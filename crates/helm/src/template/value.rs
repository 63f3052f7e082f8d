//! The values of templates. They keep the Go types that templates can observe.

use std::cell::{Cell, Ref, RefCell};

use super::heap::{Heap, HeapVec};
use super::text::{Segment, SourceRole, TextSource, TracedText};

#[derive(Clone, Copy, Default)]
pub(crate) struct GoValue<'a> {
    pub data: GoData<'a>,
    pub source: TextSource,
}

#[derive(Clone, Copy, Default)]
pub(crate) enum GoData<'a> {
    /// `null` or a missing key. Reading a field of it is an error.
    #[default]
    Nil,
    /// Nil after it went through a pipeline. Its fields are invalid as well, which is why `(.a).b` does not fail.
    Invalid,
    Bool(bool),
    Int(i64),
    Int64(i64),
    Float(f64),
    Str(&'a Str<'a>),
    Bytes(&'a Str<'a>),
    List(&'a List<'a>),
    Map(&'a GoMap<'a>),
    /// Seconds since 1970.
    Time(i64),
    /// Nanoseconds.
    Duration(i64),
}

pub(crate) struct Str<'a> {
    pub text: &'a str,
    pub segments: &'a [Segment],
}

pub(crate) struct List<'a> {
    pub kind: ListKind,
    pub items: &'a [GoValue<'a>],
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ListKind {
    Any,
    /// Go's nil slice: empty, but `null` in JSON and YAML.
    Nil,
    Strings,
    Ints,
    /// `.Capabilities.APIVersions`.
    Versions,
}

/// A map or struct, shared by reference, with its entries sorted by key.
pub(crate) struct GoMap<'a> {
    pub kind: Cell<MapKind>,
    /// Whether the defaults of a missing dependency belong here, so that an absent key is unknown.
    pub is_incomplete: Cell<bool>,
    /// Its place in the values, if a [`super::Trace`] is kept.
    pub(super) key: Cell<Option<super::ValueKey>>,
    /// Whether it is a copy of the mapping at that place.
    pub(super) is_copy: Cell<bool>,
    pub(super) heap: &'a Heap,
    pub(super) entries: RefCell<HeapVec<'a, GoMapEntry<'a>>>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum MapKind {
    Any,
    /// `.Values` and the root context, with the name of their Go type.
    Values(&'static str),
    Strings,
    /// Go's nil map of strings: empty, but `null` in JSON and YAML.
    Nil,
    Files,
    Struct(&'static StructType),
}

/// A Go struct. An entry named `String` is the result of its `String` method.
#[derive(PartialEq, Eq)]
pub(crate) struct StructType {
    pub name: &'static str,
    /// The name in Go and in JSON. A field whose names differ is left out of JSON when it is empty.
    pub fields: &'static [(&'static str, &'static str)],
}

#[derive(Clone, Copy)]
pub(crate) struct GoMapEntry<'a> {
    pub key: &'a str,
    pub key_source: TextSource,
    pub value: GoValue<'a>,
}

impl<'a> GoMapEntry<'a> {
    pub(crate) fn new(key: &'a str, value: GoValue<'a>) -> Self {
        Self {
            key,
            key_source: TextSource::default(),
            value,
        }
    }

    pub(super) fn key_text(&self) -> TracedText<'a> {
        TracedText::new(self.key, self.key_source)
    }
}

impl<'a> GoMap<'a> {
    pub(crate) fn entries(&self) -> Ref<'_, [GoMapEntry<'a>]> {
        Ref::map(self.entries.borrow(), |entries| &entries[..])
    }

    /// A copy of the entries, for loops that might change the map.
    pub(crate) fn snapshot(&self) -> Vec<GoMapEntry<'a>> {
        self.heap.spend(self.entries().len());
        self.entries().to_vec()
    }

    pub(crate) fn entry(&self, key: &str) -> Option<GoMapEntry<'a>> {
        let entries = self.entries.borrow();
        let at = entries.binary_search_by(|entry| entry.key.cmp(key)).ok()?;
        Some(entries[at])
    }

    pub(crate) fn get(&self, key: &str) -> Option<GoValue<'a>> {
        self.entry(key).map(|entry| entry.value)
    }

    /// The value at a path such as `image.tag`.
    pub(crate) fn at(&'a self, path: &str) -> Option<GoValue<'a>> {
        path.split('.')
            .try_fold(GoValue::from(self), |value, key| value.as_map()?.get(key))
    }

    /// The value that Go returns for a missing key.
    pub(super) fn zero(&self) -> GoValue<'a> {
        match self.kind.get() {
            MapKind::Strings | MapKind::Nil => self.heap.string(""),
            MapKind::Files => self.heap.bytes("", TextSource::default()),
            _ => GoValue::default(),
        }
    }

    pub(crate) fn insert(&self, new: GoMapEntry<'a>) {
        let mut entries = self.entries.borrow_mut();
        match entries.binary_search_by(|entry| entry.key.cmp(new.key)) {
            Ok(at) => entries[at] = new,
            Err(at) if self.heap.spend_bytes(entries.len() - at) => entries.insert(at, new),
            Err(_) => {}
        }
    }

    pub(crate) fn remove(&self, key: &str) {
        let mut entries = self.entries.borrow_mut();
        if let Ok(at) = entries.binary_search_by(|entry| entry.key.cmp(key))
            && self.heap.spend_bytes(entries.len() - at)
        {
            entries.remove(at);
        }
    }

    /// The entries that JSON has for it.
    pub(super) fn json_entries(&self) -> Vec<GoMapEntry<'a>> {
        let MapKind::Struct(shape) = self.kind.get() else {
            return self.snapshot();
        };
        let field = |&(name, json): &(&str, &'static str)| {
            let value = self.get(name)?;
            (name == json || value.is_true()).then(|| GoMapEntry::new(json, value))
        };
        shape.fields.iter().filter_map(field).collect()
    }
}

impl<'a> GoData<'a> {
    pub(crate) fn at(self, source: TextSource) -> GoValue<'a> {
        GoValue { data: self, source }
    }
}

impl<'a> From<GoData<'a>> for GoValue<'a> {
    fn from(data: GoData<'a>) -> Self {
        data.at(TextSource::default())
    }
}

impl<'a> From<&'a GoMap<'a>> for GoValue<'a> {
    fn from(map: &'a GoMap<'a>) -> Self {
        GoData::Map(map).into()
    }
}

impl<'a> GoValue<'a> {
    pub(crate) fn is_nil(&self) -> bool {
        matches!(self.data, GoData::Nil | GoData::Invalid)
    }

    pub(super) fn is_unknown(&self) -> bool {
        self.source.role == SourceRole::Gap
    }

    /// Whether `if` takes it as true; the opposite of Sprig's `empty`.
    pub(crate) fn is_true(&self) -> bool {
        match self.data {
            GoData::Nil | GoData::Invalid => false,
            GoData::Bool(value) => value,
            GoData::Int(value) | GoData::Int64(value) | GoData::Duration(value) => value != 0,
            GoData::Float(value) => value != 0.0,
            GoData::Str(text) | GoData::Bytes(text) => !text.text.is_empty(),
            GoData::List(list) => !list.items.is_empty(),
            GoData::Map(map) => !map.entries().is_empty(),
            GoData::Time(_) => true,
        }
    }

    pub(crate) fn as_text(&self) -> Option<TracedText<'a>> {
        match self.data {
            GoData::Str(text) => Some(TracedText {
                text: text.text,
                segments: text.segments,
                source: self.source,
            }),
            _ => None,
        }
    }

    pub(super) fn as_str(&self) -> Option<&'a str> {
        self.as_text().map(|text| text.text)
    }

    pub(crate) fn as_bool(&self) -> Option<bool> {
        match self.data {
            GoData::Bool(value) => Some(value),
            _ => None,
        }
    }

    pub(super) fn as_int(&self) -> Option<i64> {
        match self.data {
            GoData::Int(value) | GoData::Int64(value) | GoData::Duration(value) => Some(value),
            _ => None,
        }
    }

    pub(crate) fn as_list(&self) -> Option<&'a [GoValue<'a>]> {
        match self.data {
            GoData::List(list) => Some(list.items),
            _ => None,
        }
    }

    /// The map, unless it is a struct.
    pub(crate) fn as_map(&self) -> Option<&'a GoMap<'a>> {
        match self.data {
            GoData::Map(map) if !matches!(map.kind.get(), MapKind::Struct(_)) => Some(map),
            _ => None,
        }
    }

    /// The name of its Go type.
    pub(super) fn type_name(&self) -> &'static str {
        match self.data {
            GoData::Nil | GoData::Invalid => "<nil>",
            GoData::Bool(_) => "bool",
            GoData::Int(_) => "int",
            GoData::Int64(_) => "int64",
            GoData::Float(_) => "float64",
            GoData::Str(_) => "string",
            GoData::Bytes(_) => "[]uint8",
            GoData::Time(_) => "time.Time",
            GoData::Duration(_) => "time.Duration",
            GoData::List(list) => match list.kind {
                ListKind::Any | ListKind::Nil => "[]interface {}",
                ListKind::Strings => "[]string",
                ListKind::Ints => "[]int",
                ListKind::Versions => "common.VersionSet",
            },
            GoData::Map(map) => match map.kind.get() {
                MapKind::Any => "map[string]interface {}",
                MapKind::Values(name) => name,
                MapKind::Strings | MapKind::Nil => "map[string]string",
                MapKind::Files => "engine.files",
                MapKind::Struct(shape) => shape.name,
            },
        }
    }

    /// The name of its `reflect.Kind`.
    pub(super) fn kind_name(&self) -> &'static str {
        match self.data {
            GoData::Nil | GoData::Invalid => "invalid",
            GoData::Bytes(_) | GoData::List(_) => "slice",
            GoData::Duration(_) => "int64",
            GoData::Map(_) if self.as_map().is_some() => "map",
            GoData::Map(_) if self.type_name().starts_with('*') => "ptr",
            GoData::Map(_) | GoData::Time(_) => "struct",
            _ => self.type_name(),
        }
    }

    /// Go's `reflect.DeepEqual`. One of the two values must be finite.
    pub(super) fn equals(&self, other: &Self) -> bool {
        match (self.data, other.data) {
            (GoData::Bool(a), GoData::Bool(b)) => a == b,
            (GoData::Int(a), GoData::Int(b))
            | (GoData::Int64(a), GoData::Int64(b))
            | (GoData::Time(a), GoData::Time(b))
            | (GoData::Duration(a), GoData::Duration(b)) => a == b,
            (GoData::Float(a), GoData::Float(b)) => a == b,
            (GoData::Str(a), GoData::Str(b)) | (GoData::Bytes(a), GoData::Bytes(b)) => {
                a.text == b.text
            }
            (GoData::List(a), GoData::List(b)) => {
                a.kind == b.kind
                    && a.items.len() == b.items.len()
                    && a.items.iter().zip(b.items).all(|(a, b)| a.equals(b))
            }
            (GoData::Map(a), GoData::Map(b)) if a.kind == b.kind => {
                let (a, b) = (a.entries(), b.entries());
                a.len() == b.len()
                    && a.iter()
                        .zip(b.iter())
                        .all(|(a, b)| a.key == b.key && a.value.equals(&b.value))
            }
            _ => self.is_nil() && other.is_nil(),
        }
    }
}
