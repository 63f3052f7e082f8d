//! Unambiguous corrections for rejected fields.

use seaworthy_base::value::near;
use seaworthy_yaml::Node;
use serde_json::Value;

/// How to correct a [`Fault`](super::Fault).
#[derive(Debug)]
pub enum Correction {
    /// The key is a misspelling of this one.
    Key(String),
    /// The field belongs under this path, such as `spec.containers[]`.
    Parent(String),
    /// The value is this one, written in another type or letter case.
    Value(Value),
}

impl Correction {
    /// The only field that differs from `name` by a typing error.
    pub(super) fn key<'n>(name: &str, fields: impl Iterator<Item = &'n str>) -> Option<Self> {
        let near: Vec<_> = fields.filter(|field| near::is_typo(name, field)).collect();
        let [field] = near[..] else { return None };
        Some(Self::Key(field.to_owned()))
    }

    /// The integer in quotes. With a leading zero it might be octal.
    pub(super) fn integer(node: Node<'_>) -> Option<Self> {
        let text = node.as_str()?;
        let number: i32 = text.parse().ok()?;
        (number.to_string() == text).then(|| Self::Value(number.into()))
    }

    /// The boolean in quotes.
    pub(super) fn boolean(node: Node<'_>) -> Option<Self> {
        let value: bool = node.as_str()?.to_ascii_lowercase().parse().ok()?;
        Some(Self::Value(value.into()))
    }

    /// The word in another letter case.
    pub(super) fn word(node: Node<'_>, words: &[&str]) -> Option<Self> {
        let text = node.as_str()?;
        let word = words.iter().find(|word| word.eq_ignore_ascii_case(&text))?;
        Some(Self::Value((*word).into()))
    }
}
