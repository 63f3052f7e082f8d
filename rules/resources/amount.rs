//! Reads resource quantities with their locations.

use std::borrow::Cow;

use seaworthy_base::value::{Quantity, placeholder};
use seaworthy_yaml::{Node, Scalar};

/// A quantity in a manifest.
#[derive(Clone)]
pub(super) struct WrittenQuantity<'t> {
    /// The scalar.
    pub(super) node: Node<'t>,
    /// The text that the API server parses.
    pub(super) text: Cow<'t, str>,
    /// The parsed value.
    pub(super) value: Quantity,
}

/// Parses a node; `None` for invalid quantities and placeholders.
pub(super) fn amount(node: Node<'_>) -> Option<WrittenQuantity<'_>> {
    let text = text(node)?;
    let value = Quantity::parse(&text)?;
    Some(WrittenQuantity { node, text, value })
}

/// Parses the value of a key. Null is zero, as in the API server.
pub(super) fn amount_under<'t>(mapping: Node<'t>, key: &str) -> Option<WrittenQuantity<'t>> {
    let node = mapping.get_written(key)?;
    if node.is_null() {
        let (text, value) = (Cow::Borrowed("null"), Quantity::from_units(0));
        return Some(WrittenQuantity { node, text, value });
    }
    amount(node)
}

/// The entries of a list of resources that are quantities.
pub(super) fn amounts(
    list: Option<Node<'_>>,
) -> impl Iterator<Item = (Cow<'_, str>, WrittenQuantity<'_>)> {
    let entries = list.into_iter().flat_map(Node::entries);
    entries.filter_map(|node| Some((node.key_text()?, amount(node)?)))
}

/// Returns the text that the API server parses; `None` for placeholders.
pub(super) fn text(node: Node<'_>) -> Option<Cow<'_, str>> {
    match node.scalar() {
        Scalar::Str(text) => {
            Some(trimmed(text)).filter(|text| !placeholder::looks_like_placeholder(text))
        }
        Scalar::Int(value) => Some(value.to_string().into()),
        Scalar::UInt(value) => Some(value.to_string().into()),
        Scalar::Float(value) => Some(value.to_string().into()),
        Scalar::Null | Scalar::Bool(_) => None,
    }
}

/// The server reads quantities without the spaces around them.
fn trimmed(text: Cow<'_, str>) -> Cow<'_, str> {
    match text {
        Cow::Borrowed(text) => Cow::Borrowed(text.trim()),
        Cow::Owned(text) => Cow::Owned(text.trim().to_owned()),
    }
}
