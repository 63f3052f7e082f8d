//! Locations that the Ceph rules share.

use crate::rule::Anchor;
use crate::yaml::Node;

/// Returns the field's value, or the location where it is missing.
pub(super) fn value_or_gap<'t>(parent: Node<'t>, field: &'static str) -> Anchor<'static, 't> {
    let missing = Anchor::missing(parent, field);
    parent.get(field).map_or(missing, Anchor::Value)
}
