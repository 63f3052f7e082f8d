//! The input of an expression: the nodes of a manifest, or schema defaults.

use std::borrow::Cow;

use seaworthy_base::value::placeholder;
use seaworthy_yaml::{Kind, Node, Scalar};

/// A value in a manifest or in a default.
#[derive(Clone, Copy, Debug)]
pub(super) enum ManifestValue<'v> {
    Node(Node<'v>),
    Json(&'v serde_json::Value),
}

impl<'v> ManifestValue<'v> {
    pub(super) fn kind(self) -> Kind {
        match self {
            Self::Node(node) => node.kind(),
            Self::Json(serde_json::Value::Object(_)) => Kind::Mapping,
            Self::Json(serde_json::Value::Array(_)) => Kind::Sequence,
            Self::Json(_) => Kind::Scalar,
        }
    }

    /// Returns the scalar, or `None` for a placeholder.
    pub(super) fn scalar(self) -> Option<Scalar<'v>> {
        match self {
            Self::Node(node) => (!placeholder::is_placeholder(&node.text())).then(|| node.scalar()),
            Self::Json(value) => Some(match value {
                serde_json::Value::Bool(value) => Scalar::Bool(*value),
                serde_json::Value::String(text) => Scalar::Str(Cow::Borrowed(text)),
                serde_json::Value::Number(number) => match (number.as_i64(), number.as_u64()) {
                    (Some(value), _) => Scalar::Int(value),
                    (None, Some(value)) => Scalar::UInt(value),
                    (None, None) => Scalar::Float(number.as_f64()?),
                },
                _ => Scalar::Null,
            }),
        }
    }

    /// Returns the key of this value in the manifest.
    pub(super) fn key(self) -> Option<Cow<'v, str>> {
        match self {
            Self::Node(node) => node.key_text(),
            Self::Json(_) => None,
        }
    }

    /// Returns the text of a scalar of any type, or `None` for a placeholder.
    pub(super) fn scalar_text(self) -> Option<Cow<'v, str>> {
        match self {
            Self::Node(node) => Some(node.text()).filter(|text| !placeholder::is_placeholder(text)),
            Self::Json(_) => None,
        }
    }

    pub(super) fn is_null(self) -> bool {
        match self {
            Self::Node(node) => node.kind() == Kind::Scalar && node.is_null(),
            Self::Json(value) => value.is_null(),
        }
    }

    /// Returns the number of entries or items that a lookup scans.
    pub(super) fn len(self) -> usize {
        match self {
            Self::Node(node) => node.len(),
            Self::Json(_) => 0,
        }
    }

    /// Returns the value of a key, even if it is null.
    pub(super) fn get(self, key: &str) -> Option<Self> {
        match self {
            Self::Node(node) => node.get_written(key).map(Self::Node),
            Self::Json(value) => value.get(key).map(Self::Json),
        }
    }

    /// Returns all keys and values, including nulls.
    pub(super) fn entries(self) -> Vec<(Cow<'v, str>, Self)> {
        match self {
            Self::Node(node) => node
                .entries_and_nulls()
                .filter_map(|value| Some((value.key_text()?, Self::Node(value))))
                .collect(),
            Self::Json(value) => value
                .as_object()
                .into_iter()
                .flatten()
                .map(|(key, value)| (Cow::Borrowed(&**key), Self::Json(value)))
                .collect(),
        }
    }

    pub(super) fn items(self) -> Vec<Self> {
        match self {
            Self::Node(node) => node.items().map(Self::Node).collect(),
            Self::Json(value) => value
                .as_array()
                .into_iter()
                .flatten()
                .map(Self::Json)
                .collect(),
        }
    }
}
