//! Shapes that the violations of this group share.

use crate::rule::Anchor;
use crate::yaml::Node;

/// The value of a field, or the place where the field is missing.
pub(super) fn value_or_gap<'t>(parent: Node<'t>, field: &'static str) -> Anchor<'static, 't> {
    let missing = Anchor::missing(parent, field);
    parent.get(field).map_or(missing, Anchor::Value)
}
