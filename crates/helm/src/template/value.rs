//! The values of templates. They keep the Go types that templates can observe.

use std::cell::{Cell, Ref, RefCell};

use super::heap::{Heap, HeapVec};
use super::text::{Role, Segment, Source, Text};

#[derive(Clone, Copy, Default)]
pub(crate) struct Value<'a> {
    pub data: Data<'a>,
    pub source: Source,
}

#[derive(Clone, Copy, Default)]
pub(crate) enum Data<'a> {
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
    Map(&'a Map<'a>),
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
    pub items: &'a [Value<'a>],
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
pub(crate) struct Map<'a> {
    pub kind: Cell<MapKind>,
    /// Whether the defaults of a missing dependency belong here, so that an absent key is unknown.
    pub is_incomplete: Cell<bool>,
    pub(super) heap: &'a Heap,
    pub(super) entries: RefCell<HeapVec<'a, Entry<'a>>>,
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
pub(crate) struct Entry<'a> {
    pub key: &'a str,
    pub key_source: Source,
    pub value: Value<'a>,
}

impl<'a> Entry<'a> {
    pub(crate) fn new(key: &'a str, value: Value<'a>) -> Self {
        Self {
            key,
            key_source: Source::default(),
            value,
        }
    }

    pub(super) fn key_text(&self) -> Text<'a> {
        Text::new(self.key, self.key_source)
    }
}

impl<'a> Map<'a> {
    pub(crate) fn entries(&self) -> Ref<'_, [Entry<'a>]> {
        Ref::map(self.entries.borrow(), |entries| &entries[..])
    }

    /// A copy of the entries, for loops that might change the map.
    pub(crate) fn snapshot(&self) -> Vec<Entry<'a>> {
        self.heap.spend(self.entries().len());
        self.entries().to_vec()
    }

    pub(crate) fn entry(&self, key: &str) -> Option<Entry<'a>> {
        let entries = self.entries.borrow();
        let at = entries.binary_search_by(|entry| entry.key.cmp(key)).ok()?;
        Some(entries[at])
    }

    pub(crate) fn get(&self, key: &str) -> Option<Value<'a>> {
        self.entry(key).map(|entry| entry.value)
    }

    /// The value at a path such as `image.tag`.
    pub(crate) fn at(&'a self, path: &str) -> Option<Value<'a>> {
        path.split('.')
            .try_fold(Value::from(self), |value, key| value.as_map()?.get(key))
    }

    /// The value that Go returns for a missing key.
    pub(super) fn zero(&self) -> Value<'a> {
        match self.kind.get() {
            MapKind::Strings | MapKind::Nil => self.heap.string(""),
            MapKind::Files => self.heap.bytes("", Source::default()),
            _ => Value::default(),
        }
    }

    pub(crate) fn insert(&self, new: Entry<'a>) {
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
    pub(super) fn json_entries(&self) -> Vec<Entry<'a>> {
        let MapKind::Struct(shape) = self.kind.get() else {
            return self.snapshot();
        };
        let field = |&(name, json): &(&str, &'static str)| {
            let value = self.get(name)?;
            (name == json || value.is_true()).then(|| Entry::new(json, value))
        };
        shape.fields.iter().filter_map(field).collect()
    }
}

impl<'a> Data<'a> {
    pub(crate) fn at(self, source: Source) -> Value<'a> {
        Value { data: self, source }
    }
}

impl<'a> From<Data<'a>> for Value<'a> {
    fn from(data: Data<'a>) -> Self {
        data.at(Source::default())
    }
}

impl<'a> From<&'a Map<'a>> for Value<'a> {
    fn from(map: &'a Map<'a>) -> Self {
        Data::Map(map).into()
    }
}

impl<'a> Value<'a> {
    pub(crate) fn is_nil(&self) -> bool {
        matches!(self.data, Data::Nil | Data::Invalid)
    }

    pub(super) fn is_unknown(&self) -> bool {
        self.source.role == Role::Gap
    }

    /// Whether `if` takes it as true; the opposite of Sprig's `empty`.
    pub(super) fn is_true(&self) -> bool {
        match self.data {
            Data::Nil | Data::Invalid => false,
            Data::Bool(value) => value,
            Data::Int(value) | Data::Int64(value) | Data::Duration(value) => value != 0,
            Data::Float(value) => value != 0.0,
            Data::Str(text) | Data::Bytes(text) => !text.text.is_empty(),
            Data::List(list) => !list.items.is_empty(),
            Data::Map(map) => !map.entries().is_empty(),
            Data::Time(_) => true,
        }
    }

    pub(crate) fn as_text(&self) -> Option<Text<'a>> {
        match self.data {
            Data::Str(text) => Some(Text {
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
            Data::Bool(value) => Some(value),
            _ => None,
        }
    }

    pub(super) fn as_int(&self) -> Option<i64> {
        match self.data {
            Data::Int(value) | Data::Int64(value) | Data::Duration(value) => Some(value),
            _ => None,
        }
    }

    pub(crate) fn as_list(&self) -> Option<&'a [Value<'a>]> {
        match self.data {
            Data::List(list) => Some(list.items),
            _ => None,
        }
    }

    /// The map, unless it is a struct.
    pub(crate) fn as_map(&self) -> Option<&'a Map<'a>> {
        match self.data {
            Data::Map(map) if !matches!(map.kind.get(), MapKind::Struct(_)) => Some(map),
            _ => None,
        }
    }

    /// The name of its Go type.
    pub(super) fn type_name(&self) -> &'static str {
        match self.data {
            Data::Nil | Data::Invalid => "<nil>",
            Data::Bool(_) => "bool",
            Data::Int(_) => "int",
            Data::Int64(_) => "int64",
            Data::Float(_) => "float64",
            Data::Str(_) => "string",
            Data::Bytes(_) => "[]uint8",
            Data::Time(_) => "time.Time",
            Data::Duration(_) => "time.Duration",
            Data::List(list) => match list.kind {
                ListKind::Any | ListKind::Nil => "[]interface {}",
                ListKind::Strings => "[]string",
                ListKind::Ints => "[]int",
                ListKind::Versions => "common.VersionSet",
            },
            Data::Map(map) => match map.kind.get() {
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
            Data::Nil | Data::Invalid => "invalid",
            Data::Bytes(_) | Data::List(_) => "slice",
            Data::Duration(_) => "int64",
            Data::Map(_) if self.as_map().is_some() => "map",
            Data::Map(_) if self.type_name().starts_with('*') => "ptr",
            Data::Map(_) | Data::Time(_) => "struct",
            _ => self.type_name(),
        }
    }

    /// Go's `reflect.DeepEqual`. One of the two values must be finite.
    pub(super) fn equals(&self, other: &Self) -> bool {
        match (self.data, other.data) {
            (Data::Bool(a), Data::Bool(b)) => a == b,
            (Data::Int(a), Data::Int(b))
            | (Data::Int64(a), Data::Int64(b))
            | (Data::Time(a), Data::Time(b))
            | (Data::Duration(a), Data::Duration(b)) => a == b,
            (Data::Float(a), Data::Float(b)) => a == b,
            (Data::Str(a), Data::Str(b)) | (Data::Bytes(a), Data::Bytes(b)) => a.text == b.text,
            (Data::List(a), Data::List(b)) => {
                a.kind == b.kind
                    && a.items.len() == b.items.len()
                    && a.items.iter().zip(b.items).all(|(a, b)| a.equals(b))
            }
            (Data::Map(a), Data::Map(b)) if a.kind == b.kind => {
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
