//! The runtime values of expressions.

use std::cmp::Ordering;
use std::net::IpAddr;
use std::sync::Arc;

use seaworthy_base::value::{Quantity, SemVer};

use super::data::ManifestValue;
use super::time::Time;
use super::types::ShapeId;
use super::url::Url;

/// A value.
#[derive(Clone, Debug)]
pub(super) enum CelValue<'v> {
    Null,
    Bool(bool),
    Int(i64),
    Uint(u64),
    Double(f64),
    Text(Arc<str>),
    Bytes(Arc<[u8]>),
    List(Arc<Vec<Self>>),
    /// Keys and values, in insertion order.
    Map(Arc<Vec<(Self, Self)>>),
    /// A mapping of the manifest, converted lazily.
    Object(ManifestValue<'v>, ShapeId),
    /// A list of the manifest.
    Items(ManifestValue<'v>, ShapeId),
    Timestamp(Time),
    /// In nanoseconds.
    Duration(i64),
    Optional(Option<Arc<Self>>),
    /// A type, by its name.
    Type(&'static str),
    Quantity(Quantity),
    Url(Arc<Url>),
    Ip(IpAddr),
    Cidr(IpAddr, u8),
    Semver(Arc<SemVer>),
    /// A named format, `format.dns1123Label()`.
    Format(&'static str),
}

/// The reason why evaluation has no result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum EvalError {
    /// The API server fails with this message.
    Error(String),
    /// A value is unknown, a feature is unsupported, or the budget is exhausted.
    Unknown,
}

/// The result of an evaluation.
pub(super) type EvalResult<'v> = Result<CelValue<'v>, EvalError>;

/// Fails with a message of the API server.
pub(super) fn error<T>(words: impl Into<String>) -> Result<T, EvalError> {
    Err(EvalError::Error(words.into()))
}

/// Fails as the API server does if no overload accepts the arguments.
pub(super) fn no_such_overload<T>() -> Result<T, EvalError> {
    error("no such overload")
}

impl<'v> CelValue<'v> {
    pub(super) fn text(text: &str) -> Self {
        Self::Text(text.into())
    }

    pub(super) fn list(items: Vec<Self>) -> Self {
        Self::List(Arc::new(items))
    }

    pub(super) fn texts<'a>(items: impl IntoIterator<Item = &'a str>) -> Self {
        Self::list(items.into_iter().map(Self::text).collect())
    }

    pub(super) fn size(length: usize) -> Self {
        Self::Int(i64::try_from(length).unwrap_or(i64::MAX))
    }

    pub(super) fn some(value: Self) -> Self {
        Self::Optional(Some(Arc::new(value)))
    }

    /// The boolean that an operator needs.
    pub(super) fn as_bool(&self) -> Result<bool, EvalError> {
        match self {
            Self::Bool(value) => Ok(*value),
            _ => no_such_overload(),
        }
    }

    /// The name of its type, as `type()` compares it.
    pub(super) fn type_name(&self) -> &'static str {
        match self {
            Self::Null => "null_type",
            Self::Bool(_) => "bool",
            Self::Int(_) => "int",
            Self::Uint(_) => "uint",
            Self::Double(_) => "double",
            Self::Text(_) => "string",
            Self::Bytes(_) => "bytes",
            Self::List(_) | Self::Items(..) => "list",
            Self::Map(_) | Self::Object(..) => "map",
            Self::Timestamp(_) => "google.protobuf.Timestamp",
            Self::Duration(_) => "google.protobuf.Duration",
            Self::Optional(_) => "optional_type",
            Self::Type(_) => "type",
            Self::Quantity(_) => "kubernetes.Quantity",
            Self::Url(_) => "kubernetes.URL",
            Self::Ip(_) => "net.IP",
            Self::Cidr(..) => "net.CIDR",
            Self::Semver(_) => "kubernetes.Semver",
            Self::Format(_) => "kubernetes.NamedFormat",
        }
    }

    /// Compares two scalars; `None` if they have no order.
    pub(super) fn compare(&self, other: &Self) -> Option<Ordering> {
        match (self, other) {
            (Self::Bool(one), Self::Bool(other)) => Some(one.cmp(other)),
            (Self::Text(one), Self::Text(other)) => Some(one.cmp(other)),
            (Self::Bytes(one), Self::Bytes(other)) => Some(one.cmp(other)),
            (Self::Timestamp(one), Self::Timestamp(other)) => Some(one.cmp(other)),
            (Self::Duration(one), Self::Duration(other)) => Some(one.cmp(other)),
            (one, other) => one.compare_numbers(other),
        }
    }

    fn compare_numbers(&self, other: &Self) -> Option<Ordering> {
        match (self, other) {
            (Self::Double(one), Self::Double(other)) => one.partial_cmp(other),
            (Self::Double(one), other) => compare_double(*one, other.as_integer()?),
            (one, Self::Double(other)) => {
                compare_double(*other, one.as_integer()?).map(Ordering::reverse)
            }
            (one, other) => Some(one.as_integer()?.cmp(&other.as_integer()?)),
        }
    }

    fn as_integer(&self) -> Option<i128> {
        match self {
            Self::Int(value) => Some(i128::from(*value)),
            Self::Uint(value) => Some(i128::from(*value)),
            _ => None,
        }
    }

    pub(super) fn is_number(&self) -> bool {
        matches!(self, Self::Int(_) | Self::Uint(_) | Self::Double(_))
    }

    /// Returns whether two scalars are equal; `None` for collections.
    pub(super) fn is_equal_leaf(&self, other: &Self) -> Option<bool> {
        Some(match (self, other) {
            (Self::Null, Self::Null) => true,
            (Self::Type(one), Self::Type(other)) => one == other,
            (Self::Quantity(one), Self::Quantity(other)) => one == other,
            (Self::Url(one), Self::Url(other)) => one.text == other.text,
            (Self::Ip(one), Self::Ip(other)) => one == other,
            (Self::Cidr(one, bits), Self::Cidr(other, other_bits)) => {
                one == other && bits == other_bits
            }
            (Self::Semver(one), Self::Semver(other)) => one.compare(other) == Ordering::Equal,
            (Self::Format(one), Self::Format(other)) => one == other,
            (one, other) if one.holds_values() && other.holds_values() => return None,
            (one, other) => one.compare(other) == Some(Ordering::Equal),
        })
    }

    fn holds_values(&self) -> bool {
        matches!(
            self,
            Self::List(_) | Self::Map(_) | Self::Object(..) | Self::Items(..) | Self::Optional(_)
        )
    }
}

fn compare_double(double: f64, integer: i128) -> Option<Ordering> {
    if double.is_nan() {
        return None;
    }
    let whole = double.floor();
    // A double above 2^100 is larger than any integer.
    if whole.abs() > 1e30 {
        return double.partial_cmp(&0.0);
    }
    let order = (whole as i128).cmp(&integer);
    Some(if order == Ordering::Equal && double > whole {
        Ordering::Greater
    } else {
        order
    })
}
