//! Adapts nodes to the JSON value interface of `jsonschema`.

use std::borrow::Cow;

use jsonschema::JsonType;
use jsonschema::json::{Array, Json, JsonNumber, Node as JsonNode, NodeIdentity, Object};
use serde_json::Value;

use crate::yaml::{Kind, Node, Scalar};

#[derive(Debug)]
pub(super) struct Nodes;

impl Json for Nodes {
    type Node<'a> = View<'a>;
    type PreparedKey = Box<str>;
    type StringBuffer = String;

    fn prepare_key(key: &str) -> Box<str> {
        key.into()
    }

    fn with_string_node<T>(_: &mut String, text: &str, f: impl FnOnce(View<'_>) -> T) -> T {
        f(View::Text(text))
    }
}

/// A node, or a key, which is text.
#[derive(Clone, Copy)]
pub(super) enum View<'a> {
    Node(Node<'a>),
    Text(&'a str),
}

impl<'a> View<'a> {
    fn collection(self, kind: Kind) -> Option<Node<'a>> {
        match self {
            Self::Node(node) if node.kind() == kind => Some(node),
            _ => None,
        }
    }

    fn scalar(self) -> Option<Scalar<'a>> {
        match self {
            Self::Text(text) => Some(Scalar::Str(Cow::Borrowed(text))),
            Self::Node(node) if node.kind() == Kind::Scalar => Some(node.scalar()),
            Self::Node(_) => None,
        }
    }
}

impl<'a> JsonNode<'a, Nodes> for View<'a> {
    type Object = Mapping<'a>;
    type Array = Sequence<'a>;
    type Number = Number;

    fn as_object(&self) -> Option<Mapping<'a>> {
        self.collection(Kind::Mapping).map(Mapping)
    }

    fn as_array(&self) -> Option<Sequence<'a>> {
        self.collection(Kind::Sequence).map(Sequence)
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
            None if self.collection(Kind::Mapping).is_some() => JsonType::Object,
            None => JsonType::Array,
        }
    }

    /// Collections never equal a value, because comparing them would expand hostile aliases.
    fn equals_value(&self, expected: &Value) -> bool {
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
        Cow::Owned(self.scalar().map_or(Value::Null, Value::from))
    }

    fn identity(&self) -> Option<NodeIdentity> {
        match self {
            Self::Node(node) => Some(NodeIdentity::tagged(0, node.id())),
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

#[derive(Clone, Copy)]
pub(super) struct Mapping<'a>(Node<'a>);

impl<'a> Object<'a, Nodes> for Mapping<'a> {
    type Node = View<'a>;
    type MemberName = Cow<'a, str>;
    type MembersIter = Box<dyn Iterator<Item = (Cow<'a, str>, View<'a>)> + 'a>;

    fn len(&self) -> usize {
        self.0.len()
    }

    fn get(&self, key: &Box<str>) -> Option<View<'a>> {
        self.0.get(key).map(View::Node)
    }

    fn members(&self) -> Self::MembersIter {
        let member = |node: Node<'a>| (node.key_text().unwrap_or_default(), View::Node(node));
        Box::new(self.0.entries().map(member))
    }
}

#[derive(Clone, Copy)]
pub(super) struct Sequence<'a>(Node<'a>);

impl<'a> Array<'a, Nodes> for Sequence<'a> {
    type Node = View<'a>;
    type ElementsIter = Box<dyn Iterator<Item = View<'a>> + 'a>;

    fn len(&self) -> usize {
        self.0.len()
    }

    fn elements(&self) -> Self::ElementsIter {
        Box::new(self.0.items().map(View::Node))
    }
}
