//! Reads fields as the API server's decoder does: an absent, null or mistyped field has the zero value.

use std::borrow::Cow;

use seaworthy_base::value::{Quantity, placeholder};
use seaworthy_yaml::{Kind, Node, Scalar};

/// Returns the text of a field; empty if it is absent.
pub(super) fn text<'t>(node: Node<'t>, field: &str) -> Cow<'t, str> {
    node.get(field).and_then(Node::as_str).unwrap_or_default()
}

/// Returns the text of a field; `None` for a placeholder.
pub(super) fn known<'t>(node: Node<'t>, field: &str) -> Option<Cow<'t, str>> {
    let text = text(node, field);
    (!placeholder::is_placeholder(&text)).then_some(text)
}

/// Returns whether a field is set.
pub(super) fn has(node: Node<'_>, field: &str) -> bool {
    node.get(field).is_some()
}

/// Returns whether a field is set, and not to the zero value.
pub(super) fn is_filled(node: Node<'_>, field: &str) -> bool {
    node.get(field).is_some_and(|value| !is_zero(value))
}

/// Returns whether the value is null, `""`, zero, false or an empty list. An empty mapping is not zero.
pub(super) fn is_zero(node: Node<'_>) -> bool {
    match node.kind() {
        Kind::Mapping => false,
        Kind::Sequence => node.is_empty(),
        Kind::Scalar => match node.as_str() {
            Some(text) => text.is_empty(),
            None => matches!(
                node.scalar(),
                Scalar::Null | Scalar::Bool(false) | Scalar::Int(0)
            ),
        },
    }
}

/// Returns whether a string item is empty or null.
pub(super) fn is_blank(item: Node<'_>) -> bool {
    item.is_null() || item.kind() == Kind::Scalar && item.text().is_empty()
}

/// The items of a field.
pub(super) fn list<'t>(node: Node<'t>, field: &str) -> impl Iterator<Item = Node<'t>> {
    node.items_at(field)
}

/// Returns the entries of a field, including nulls, which are zero values in a map.
pub(super) fn map<'t>(
    node: Node<'t>,
    field: &str,
) -> impl Iterator<Item = (Cow<'t, str>, Node<'t>)> {
    node.get(field)
        .into_iter()
        .flat_map(entries)
        .filter_map(|value| Some((value.key_text()?, value)))
}

/// Returns the entries of a map with merges resolved, including nulls.
pub(super) fn entries<'t>(map: Node<'t>) -> impl Iterator<Item = Node<'t>> {
    map.entries().chain(map.nulls())
}

/// Parses a scalar as a quantity.
pub(super) fn quantity(node: Node<'_>) -> Option<Quantity> {
    match node.scalar() {
        Scalar::Str(text) => Quantity::parse(text.trim()),
        Scalar::Int(value) => Some(Quantity::from_units(value)),
        Scalar::UInt(_) | Scalar::Float(_) => Quantity::parse(node.raw()),
        Scalar::Bool(_) | Scalar::Null => None,
    }
}
