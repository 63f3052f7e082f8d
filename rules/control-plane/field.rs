//! Finds the fields of cluster definitions that a table lists.

use seaworthy_model::{Object, select_all};
use seaworthy_yaml::Node;

/// A field of one kind, and what it means to the rule.
pub(super) struct KindField<T> {
    pub(super) group: &'static str,
    pub(super) kind: &'static str,
    /// A JSON pointer, with `*` for every item.
    pub(super) pointer: &'static str,
    pub(super) meaning: T,
}

impl<T: Copy> KindField<T> {
    /// Returns the listed fields that the object sets.
    pub(super) fn find<'t>(table: &[Self], object: &Object<'t>) -> Vec<(Node<'t>, T)> {
        let mut found = Vec::new();
        for row in table.iter().filter(|row| object.is(row.group, row.kind)) {
            let nodes = select_all(object.root, row.pointer).into_iter();
            found.extend(nodes.map(|node| (node, row.meaning)));
        }
        found
    }
}
