//! Scalars as the API server's decoders read them.

use std::borrow::Cow;

use seaworthy_base::value::quantity::Quantity;
use seaworthy_yaml::{Kind, Node, Scalar, Style};

use super::{Type, time};

/// Returns the message that follows the field name, if the scalar cannot be decoded.
pub(super) fn fault(node: Node<'_>, of: Type) -> Option<Cow<'static, str>> {
    if matches!(of, Type::String | Type::IntOrString) && node.is_str() {
        return None;
    }
    let scalar = node.scalar();
    let said = match (of, &scalar) {
        (Type::Any, _) | (_, Scalar::Null) => return None,
        (Type::Object(_) | Type::Map(_), _) => {
            format!("must be a mapping, not {}", what(&scalar))
        }
        (Type::List(_), _) => format!("must be a list, not {}", what(&scalar)),
        (Type::Bool, Scalar::Bool(_)) => return None,
        (Type::Number | Type::Quantity, Scalar::Int(_) | Scalar::UInt(_) | Scalar::Float(_)) => {
            return None;
        }
        (Type::Int64, Scalar::Int(_)) => return None,
        (Type::Int32 | Type::IntOrString, Scalar::Int(value)) => {
            return i32::try_from(*value)
                .is_err()
                .then_some(Cow::Borrowed("must fit in a 32-bit integer"));
        }
        (Type::Enum(words), Scalar::Str(text)) => return not_a_word(words, text),
        (Type::Quantity, Scalar::Str(text)) => return not_a_quantity(text),
        (Type::Bytes, Scalar::Str(text)) => {
            return seaworthy_yaml::base64(text)
                .is_none()
                .then_some(Cow::Borrowed("must be base64"));
        }
        (Type::Time, Scalar::Str(text)) => {
            return (!time::is_time(text)).then_some(Cow::Borrowed(
                "must be a time such as `2025-01-02T15:04:05Z`",
            ));
        }
        (Type::MicroTime, Scalar::Str(text)) => {
            return (!time::is_micro_time(text)).then_some(Cow::Borrowed(
                "must be a time such as `2025-01-02T15:04:05.000000Z`",
            ));
        }
        _ => format!("must be {}, not {}", describe_type(of), what(&scalar)),
    };
    Some(Cow::Owned(said))
}

/// Returns the type name with its article.
pub(super) fn what(scalar: &Scalar<'_>) -> &'static str {
    match scalar {
        Scalar::Null => "nothing",
        Scalar::Bool(_) => "a boolean",
        Scalar::Int(_) | Scalar::UInt(_) => "an integer",
        Scalar::Float(_) => "a number with a fraction",
        Scalar::Str(_) => "a string",
    }
}

/// Returns the type of an unquoted scalar that is not a string.
pub(super) fn unquoted(node: Node<'_>) -> Option<&'static str> {
    let scalar = node.scalar();
    let is_other = !matches!(scalar, Scalar::Str(_) | Scalar::Null);
    (node.style() == Style::Plain && is_other).then(|| what(&scalar))
}

/// Describes the values that a type accepts.
pub(super) fn describe_type(of: Type) -> &'static str {
    match of {
        Type::Any => "anything",
        Type::String | Type::Enum(_) => "a string",
        Type::Int32 | Type::Int64 => "an integer",
        Type::Number => "a number",
        Type::Bool => "a boolean",
        Type::Bytes => "a base64 string",
        Type::Time | Type::MicroTime => "a timestamp",
        Type::IntOrString => "an integer or a string",
        Type::Quantity => "a quantity such as `500m` or `1Gi`",
        Type::Object(_) | Type::Map(_) => "a mapping",
        Type::Either(_, other) => describe_type(*other),
        Type::List(_) => "a list",
    }
}

/// An empty string is valid, because it gets the default.
fn not_a_word(words: &[&str], text: &str) -> Option<Cow<'static, str>> {
    if text.is_empty() || words.contains(&text) {
        return None;
    }
    Some(one_of(words))
}

/// Returns the message for an empty item in a list of enum values, which gets no default.
pub(super) fn fault_of_blank(item: Node<'_>, of: Type) -> Option<Cow<'static, str>> {
    let is_blank = || {
        matches!(item.scalar(), Scalar::Null) || item.as_str().is_some_and(|text| text.is_empty())
    };
    match of {
        Type::Enum(words) if item.kind() == Kind::Scalar && is_blank() => Some(one_of(words)),
        _ => None,
    }
}

fn one_of(words: &[&str]) -> Cow<'static, str> {
    let words: Vec<_> = words
        .iter()
        .filter(|word| !word.is_empty())
        .map(|word| format!("`{word}`"))
        .collect();
    Cow::Owned(format!("must be one of {}", words.join(", ")))
}

/// `Quantity.UnmarshalJSON` of `k8s.io/apimachinery` trims spaces.
fn not_a_quantity(text: &str) -> Option<Cow<'static, str>> {
    let is_one = Quantity::parse(text.trim()).is_some();
    (!is_one).then_some(Cow::Borrowed("must be a quantity such as `500m` or `1Gi`"))
}
