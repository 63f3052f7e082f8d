//! The types of CEL.

use std::fmt;
use std::sync::Arc;

/// The static type of an expression.
#[derive(Clone, Debug)]
pub enum CelType {
    /// Any type, determined during evaluation.
    Dyn,
    /// The type of an invalid expression, which prevents follow-up errors.
    Error,
    /// `null`.
    Null,
    /// `true` or `false`.
    Bool,
    /// A signed 64-bit integer.
    Int,
    /// An unsigned 64-bit integer.
    Uint,
    /// A floating point number.
    Double,
    /// Text.
    String,
    /// Bytes.
    Bytes,
    /// A point in time.
    Timestamp,
    /// A duration.
    Duration,
    /// A list.
    List(Arc<CelType>),
    /// A map: its keys and its values.
    Map(Arc<CelType>, Arc<CelType>),
    /// An object with declared fields.
    Object(ShapeId),
    /// A type of a library, such as `kubernetes.Quantity`.
    Opaque(&'static str),
    /// An optional value.
    Optional(Arc<CelType>),
    /// A type itself.
    Type(Arc<CelType>),
    /// A type parameter that is not inferred yet.
    Param(u32),
}

impl CelType {
    pub(super) fn list(of: Self) -> Self {
        Self::List(Arc::new(of))
    }

    pub(super) fn map(key: Self, value: Self) -> Self {
        Self::Map(Arc::new(key), Arc::new(value))
    }

    pub(super) fn optional(of: Self) -> Self {
        Self::Optional(Arc::new(of))
    }

    pub(super) fn is_dyn_or_error(&self) -> bool {
        matches!(self, Self::Dyn | Self::Error)
    }

    /// Reads a type as `functions.txt` writes it; `<T>` becomes the parameter numbered by its letter.
    pub(super) fn parse(text: &'static str) -> Self {
        let text = text.trim();
        if let Some((name, rest)) = text.split_once('(') {
            let inner = rest.strip_suffix(')').unwrap_or(rest);
            return match name {
                "list" => Self::list(Self::parse(inner)),
                "optional" => Self::optional(Self::parse(inner)),
                "map" => match split(inner).as_slice() {
                    [key, value] => Self::map(Self::parse(key), Self::parse(value)),
                    _ => Self::Error,
                },
                _ => Self::Type(Arc::new(Self::parse(inner))),
            };
        }
        Self::named(text).unwrap_or_else(|| match text.as_bytes() {
            [b'<', letter, b'>'] => Self::Param(u32::from(*letter)),
            _ => Self::Opaque(text),
        })
    }

    /// Looks up a type by its name in expressions, without parameters.
    pub(super) fn named(name: &str) -> Option<Self> {
        Some(match name {
            "dyn" => Self::Dyn,
            "null_type" => Self::Null,
            "bool" => Self::Bool,
            "int" => Self::Int,
            "uint" => Self::Uint,
            "double" => Self::Double,
            "string" => Self::String,
            "bytes" => Self::Bytes,
            "timestamp" | "google.protobuf.Timestamp" => Self::Timestamp,
            "duration" | "google.protobuf.Duration" => Self::Duration,
            _ => return None,
        })
    }
}

/// Splits a list of types at top-level commas.
pub(super) fn split(text: &'static str) -> Vec<&'static str> {
    let (mut parts, mut depth, mut start) = (Vec::new(), 0, 0);
    for (at, byte) in text.bytes().enumerate() {
        match byte {
            b'(' => depth += 1,
            b')' => depth -= 1,
            b',' if depth == 0 => {
                parts.extend(text.get(start..at));
                start = at + 1;
            }
            _ => {}
        }
    }
    parts.extend(text.get(start..).filter(|last| !last.trim().is_empty()));
    parts
}

/// Uses the notation of the API server.
impl fmt::Display for CelType {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Dyn | Self::Param(_) => f.write_str("dyn"),
            Self::Error => f.write_str("!error!"),
            Self::Null => f.write_str("null_type"),
            Self::Bool => f.write_str("bool"),
            Self::Int => f.write_str("int"),
            Self::Uint => f.write_str("uint"),
            Self::Double => f.write_str("double"),
            Self::String => f.write_str("string"),
            Self::Bytes => f.write_str("bytes"),
            Self::Timestamp => f.write_str("timestamp"),
            Self::Duration => f.write_str("duration"),
            Self::List(of) => write!(f, "list({of})"),
            Self::Map(key, value) => write!(f, "map({key}, {value})"),
            Self::Object(_) => f.write_str("object"),
            Self::Opaque(name) => f.write_str(name),
            Self::Optional(of) => write!(f, "optional_type({of})"),
            Self::Type(of) => write!(f, "type({of})"),
        }
    }
}

/// An index into `Shapes`.
pub type ShapeId = usize;
