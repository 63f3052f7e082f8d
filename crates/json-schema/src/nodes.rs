//! Adapts nodes to the JSON value interface of `jsonschema`.
//!
//! JSON values use the same adapter, because each representation compiles its own copy of the library: about 1 MB of code.

use std::borrow::Cow;
use std::iter;

use jsonschema::JsonType;
use jsonschema::json::{
    Array, Json, JsonNumber, Node as JsonNode, NodeIdentity, Object, cmp, unique,
};
use rustc_hash::FxHashSet;
use seaworthy_yaml::{Kind, Node, Scalar};
use serde_json::Value;

#[derive(Debug)]
pub(super) struct Nodes;

impl Json for Nodes {
    type Node<'a> = JsonView<'a>;
    type PreparedKey = Box<str>;
    type StringBuffer = String;

    fn prepare_key(key: &str) -> Box<str> {
        key.into()
    }

    fn with_string_node<T>(_: &mut String, text: &str, f: impl FnOnce(JsonView<'_>) -> T) -> T {
        f(JsonView::Text(text))
    }
}

/// A node, a key, or a JSON value.
#[derive(Clone, Copy)]
pub(super) enum JsonView<'a> {
    Node(Node<'a>),
    Text(&'a str),
    Json(&'a Value),
}

impl<'a> JsonView<'a> {
    fn kind(self) -> Kind {
        match self {
            Self::Node(node) => node.kind(),
            Self::Json(Value::Object(_)) => Kind::Mapping,
            Self::Json(Value::Array(_)) => Kind::Sequence,
            Self::Json(_) | Self::Text(_) => Kind::Scalar,
        }
    }

    fn len(self) -> usize {
        match self {
            Self::Node(node) => node.len(),
            Self::Json(Value::Object(entries)) => entries.len(),
            Self::Json(Value::Array(items)) => items.len(),
            Self::Json(_) | Self::Text(_) => 0,
        }
    }

    fn scalar(self) -> Option<Scalar<'a>> {
        match self {
            Self::Text(text) => Some(Scalar::Str(Cow::Borrowed(text))),
            Self::Node(node) if node.kind() == Kind::Scalar => Some(node.scalar()),
            Self::Json(Value::Null) => Some(Scalar::Null),
            Self::Json(Value::Bool(value)) => Some(Scalar::Bool(*value)),
            Self::Json(Value::String(text)) => Some(Scalar::Str(text.into())),
            Self::Json(Value::Number(number)) => number
                .as_i64()
                .map(Scalar::Int)
                .or(number.as_u64().map(Scalar::UInt))
                .or(number.as_f64().map(Scalar::Float)),
            Self::Node(_) | Self::Json(_) => None,
        }
    }
}

impl<'a> JsonNode<'a, Nodes> for JsonView<'a> {
    type Object = Self;
    type Array = Self;
    type Number = Number;

    fn as_object(&self) -> Option<Self> {
        (self.kind() == Kind::Mapping).then_some(*self)
    }

    fn as_array(&self) -> Option<Self> {
        (self.kind() == Kind::Sequence).then_some(*self)
    }

    fn as_string(&self) -> Option<Cow<'a, str>> {
        match self.scalar()? {
            Scalar::Str(text) => Some(text),
            _ => None,
        }
    }

    fn as_number(&self) -> Option<Number> {
        match self.scalar()? {
            Scalar::Int(value) => Some(Number::Int(value)),
            Scalar::UInt(value) => Some(Number::UInt(value)),
            Scalar::Float(value) => Some(Number::Float(value)),
            _ => None,
        }
    }

    fn as_boolean(&self) -> Option<bool> {
        match self.scalar()? {
            Scalar::Bool(value) => Some(value),
            _ => None,
        }
    }

    fn is_null(&self) -> bool {
        matches!(self.scalar(), Some(Scalar::Null))
    }

    fn json_type(&self) -> JsonType {
        match self.scalar() {
            Some(Scalar::Null) => JsonType::Null,
            Some(Scalar::Bool(_)) => JsonType::Boolean,
            Some(Scalar::Str(_)) => JsonType::String,
            Some(_) => JsonType::Number,
            None if self.kind() == Kind::Mapping => JsonType::Object,
            None => JsonType::Array,
        }
    }

    /// YAML collections never equal a value, because comparing them would expand hostile aliases.
    fn equals_value(&self, expected: &Value) -> bool {
        if let Self::Json(value) = self {
            return cmp::equal(value, expected);
        }
        match (expected, self.scalar()) {
            (Value::String(expected), Some(Scalar::Str(text))) => *expected == text,
            (Value::Bool(expected), Some(Scalar::Bool(value))) => *expected == value,
            (Value::Null, Some(Scalar::Null)) => true,
            (Value::Number(expected), Some(Scalar::Int(value))) => {
                expected.as_i64() == Some(value) || expected.as_f64() == Some(value as f64)
            }
            (Value::Number(expected), Some(Scalar::UInt(value))) => {
                expected.as_u64() == Some(value)
            }
            (Value::Number(expected), Some(Scalar::Float(value))) => {
                expected.as_f64() == Some(value)
            }
            _ => false,
        }
    }

    /// `jsonschema` calls this for every error, but only names are used from the result.
    fn to_value(&self) -> Cow<'a, Value> {
        if let Self::Json(value) = self {
            return Cow::Borrowed(value);
        }
        Cow::Owned(self.scalar().map_or(Value::Null, Value::from))
    }

    fn identity(&self) -> Option<NodeIdentity> {
        match self {
            Self::Node(node) => Some(NodeIdentity::tagged(0, node.id())),
            Self::Json(value) => value.identity(),
            Self::Text(_) => None,
        }
    }
}

pub(super) enum Number {
    Int(i64),
    UInt(u64),
    Float(f64),
}

impl JsonNumber for Number {
    fn as_u64(&self) -> Option<u64> {
        match *self {
            Self::Int(value) => u64::try_from(value).ok(),
            Self::UInt(value) => Some(value),
            Self::Float(_) => None,
        }
    }

    fn as_i64(&self) -> Option<i64> {
        match *self {
            Self::Int(value) => Some(value),
            _ => None,
        }
    }

    fn as_f64(&self) -> Option<f64> {
        Some(match *self {
            Self::Int(value) => value as f64,
            Self::UInt(value) => value as f64,
            Self::Float(value) => value,
        })
    }

    fn as_str(&self) -> Cow<'_, str> {
        Cow::Owned(self.to_number().to_string())
    }

    fn to_number(&self) -> Cow<'_, serde_json::Number> {
        Cow::Owned(match *self {
            Self::Int(value) => value.into(),
            Self::UInt(value) => value.into(),
            Self::Float(value) => serde_json::Number::from_f64(value).unwrap_or_else(|| 0.into()),
        })
    }

    fn is_integer(&self) -> bool {
        match *self {
            Self::Float(value) => value.fract() == 0.0,
            _ => true,
        }
    }
}

impl<'a> Object<'a, Nodes> for JsonView<'a> {
    type Node = Self;
    type MemberName = Cow<'a, str>;
    type MembersIter = Box<dyn Iterator<Item = (Cow<'a, str>, Self)> + 'a>;

    fn len(&self) -> usize {
        JsonView::len(*self)
    }

    fn get(&self, key: &Box<str>) -> Option<Self> {
        match *self {
            Self::Node(node) => node.get(key).map(Self::Node),
            Self::Json(value) => value.get(&**key).map(Self::Json),
            Self::Text(_) => None,
        }
    }

    fn members(&self) -> Self::MembersIter {
        match *self {
            Self::Node(node) => Box::new(
                node.entries()
                    .map(|value| (value.key_text().unwrap_or_default(), Self::Node(value))),
            ),
            Self::Json(Value::Object(entries)) => Box::new(
                entries
                    .iter()
                    .map(|(key, value)| (key.into(), Self::Json(value))),
            ),
            _ => Box::new(iter::empty()),
        }
    }
}

impl<'a> Array<'a, Nodes> for JsonView<'a> {
    type Node = Self;
    type ElementsIter = Box<dyn Iterator<Item = Self> + 'a>;

    fn len(&self) -> usize {
        JsonView::len(*self)
    }

    fn elements(&self) -> Self::ElementsIter {
        match *self {
            Self::Node(node) => Box::new(node.items().map(Self::Node)),
            Self::Json(Value::Array(items)) => Box::new(items.iter().map(Self::Json)),
            _ => Box::new(iter::empty()),
        }
    }

    /// YAML collections are compared as they are written, so that no alias is expanded.
    fn is_unique(&self) -> bool {
        let (mut written, mut values) = (FxHashSet::default(), Vec::new());
        for item in self.elements() {
            match item {
                Self::Node(node) if !written.insert((node.tag(), node.raw())) => return false,
                Self::Node(node) if node.kind() != Kind::Scalar => {}
                _ => values.push(item.to_value()),
            }
        }
        unique::is_unique(&values)
    }
}

#[cfg(test)]
mod tests {
    use crate::Schema;
    use seaworthy_yaml::{Syntax, Tree};

    #[test]
    fn different_collections_are_unique() {
        let schema = Schema::new(&serde_json::json!({"uniqueItems": true})).unwrap();
        for (text, is_unique) in [
            ("[{a: 1}, {a: 2}, [1], null]", true),
            ("[{a: 1}, {a: 1}]", false),
            ("[&x [1], *x]", false),
            ("[a, 'a']", false),
            ("[1, '1']", true),
        ] {
            let tree = Tree::new(text, Syntax::Yaml);
            assert_eq!(
                schema.failures(tree.root().unwrap()).is_empty(),
                is_unique,
                "{text}"
            );
        }
    }
}
