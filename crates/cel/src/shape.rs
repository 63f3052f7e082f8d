//! The CEL types that a schema declares for the values of an object.

use rustc_hash::FxHashMap;
use seaworthy_yaml::Node;

use super::types::{CelType, ShapeId};

/// The shapes of one schema, which refer to each other by index.
#[derive(Debug, Default)]
pub struct Shapes {
    all: Vec<Shape>,
}

/// The type, nullability and default of a value.
#[derive(Debug, Default)]
pub struct Shape {
    /// Its type.
    pub of: ShapeKind,
    /// Whether null is allowed.
    pub is_nullable: bool,
    /// The value of the field if it is not set.
    pub default: Option<serde_json::Value>,
}

/// The type of a value, which determines how manifest data is converted.
#[derive(Debug, Default)]
pub enum ShapeKind {
    /// Any value.
    #[default]
    Anything,
    /// Any value. The function returns the server's default for an absent field.
    Served(fn(Node<'_>, &str) -> Absence),
    /// A value without a schema, which expressions cannot access.
    Hidden,
    /// A boolean.
    Bool,
    /// An integer.
    Int,
    /// Any number, including integers.
    Double,
    /// A string.
    String,
    /// Base64-encoded bytes.
    Bytes,
    /// A date or timestamp.
    Timestamp,
    /// A duration.
    Duration,
    /// A list of values of one shape.
    List(ShapeId, ListOrder),
    /// Values of one shape under any keys.
    Map(ShapeId),
    /// Declared fields, by the name that expressions use.
    Object(FxHashMap<Box<str>, ShapeField>),
    /// A library type, which never occurs in a manifest.
    Opaque(&'static str),
}

/// The value of an unset field after the API server has applied defaults.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Absence {
    /// The field stays absent.
    Nothing,
    /// An empty object.
    Empty,
    /// The value is unknown.
    Unknown,
}

/// A field of an object.
#[derive(Clone, Debug)]
pub struct ShapeField {
    /// The key in the manifest.
    pub key: Box<str>,
    /// The shape of the value.
    pub shape: ShapeId,
}

/// `x-kubernetes-list-type`, which determines how lists are compared and concatenated.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum ListOrder {
    /// The order matters.
    #[default]
    Atomic,
    /// Unordered; items are identified by their value.
    Set,
    /// Unordered; items are identified by these fields.
    Keys(Vec<Box<str>>),
}

impl Shapes {
    /// Adds a shape.
    pub fn add(&mut self, shape: Shape) -> ShapeId {
        self.all.push(shape);
        self.all.len() - 1
    }

    /// Replaces a shape.
    pub fn replace(&mut self, id: ShapeId, shape: Shape) {
        if let Some(place) = self.all.get_mut(id) {
            *place = shape;
        }
    }

    pub(super) fn get(&self, id: ShapeId) -> Option<&Shape> {
        self.all.get(id)
    }

    /// How many fields are declared.
    pub(super) fn fields(&self, object: ShapeId) -> usize {
        match self.get(object).map(|shape| &shape.of) {
            Some(ShapeKind::Object(fields)) => fields.len(),
            _ => 0,
        }
    }

    /// The field of an object by the name that expressions use.
    pub(super) fn field(&self, object: ShapeId, name: &str) -> Option<&ShapeField> {
        match &self.get(object)?.of {
            ShapeKind::Object(fields) => field_named(fields, name),
            _ => None,
        }
    }

    /// Returns the type of a shape, or `None` if expressions cannot access it.
    #[must_use]
    pub fn type_of(&self, id: ShapeId) -> Option<CelType> {
        Some(match &self.get(id)?.of {
            ShapeKind::Anything | ShapeKind::Served(_) => CelType::Dyn,
            ShapeKind::Hidden => return None,
            ShapeKind::Bool => CelType::Bool,
            ShapeKind::Int => CelType::Int,
            ShapeKind::Double => CelType::Double,
            ShapeKind::String => CelType::String,
            ShapeKind::Bytes => CelType::Bytes,
            ShapeKind::Timestamp => CelType::Timestamp,
            ShapeKind::Duration => CelType::Duration,
            ShapeKind::List(of, _) => CelType::list(self.type_of(*of)?),
            ShapeKind::Map(of) => CelType::map(CelType::String, self.type_of(*of)?),
            ShapeKind::Object(_) => CelType::Object(id),
            ShapeKind::Opaque(name) => CelType::Opaque(name),
        })
    }
}

/// Looks up a field by its name in expressions. Reserved words also match without escaping.
pub(super) fn field_named<'f>(
    fields: &'f FxHashMap<Box<str>, ShapeField>,
    name: &str,
) -> Option<&'f ShapeField> {
    let reserved = || {
        RESERVED
            .contains(&name)
            .then(|| fields.get(&*format!("__{name}__")))
    };
    fields.get(name).or_else(|| reserved().flatten())
}

/// The reserved words of CEL.
const RESERVED: &[&str] = &[
    "true",
    "false",
    "null",
    "in",
    "as",
    "break",
    "const",
    "continue",
    "else",
    "for",
    "function",
    "if",
    "import",
    "let",
    "loop",
    "package",
    "namespace",
    "return",
    "var",
    "void",
    "while",
];

/// Escapes a property name for expressions (`k8s.io/apiserver/pkg/cel/escaping.go`). Returns `None` if that is impossible.
#[must_use]
pub fn escaped(name: &str) -> Option<String> {
    if name.is_empty() || name.starts_with(|c: char| c.is_ascii_digit()) {
        return None;
    }
    if RESERVED.contains(&name) {
        return Some(format!("__{name}__"));
    }
    if name.bytes().all(|byte| byte.is_ascii_alphanumeric()) {
        return Some(name.to_owned());
    }
    let mut text = String::with_capacity(name.len());
    let mut rest = name;
    while let Some(c) = rest.chars().next() {
        let part = if rest.starts_with("__") {
            "__"
        } else {
            rest.get(..c.len_utf8())?
        };
        text.push_str(match part {
            "__" => "__underscores__",
            "." => "__dot__",
            "-" => "__dash__",
            "/" => "__slash__",
            _ if c.is_ascii_alphanumeric() || c == '_' => part,
            _ => return None,
        });
        rest = rest.get(part.len()..)?;
    }
    Some(text)
}

#[cfg(test)]
mod tests {
    use super::escaped;

    /// From `escaping_test.go` of `k8s.io/apiserver/pkg/cel`.
    #[test]
    fn names() {
        let cases = [
            ("a", Some("a")),
            ("namespace", Some("__namespace__")),
            ("a-b", Some("a__dash__b")),
            ("a.b/c", Some("a__dot__b__slash__c")),
            ("__a_b", Some("__underscores__a_b")),
            ("___a", Some("__underscores___a")),
            ("1a", None),
            ("", None),
            ("a b", None),
            ("$ref", None),
        ];
        for (name, wanted) in cases {
            assert_eq!(escaped(name).as_deref(), wanted, "{name}");
        }
    }
}
