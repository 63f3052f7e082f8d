//! Converts between JSON pointers and nodes.

use std::fmt::Write as _;

use seaworthy_yaml::{Kind, Node};

/// Returns all nodes that match a JSON pointer. `*` matches every item and entry.
#[must_use]
pub fn select_all<'t>(root: Node<'t>, pointer: &str) -> Vec<Node<'t>> {
    fn collect<'t>(node: Node<'t>, pointer: &str, found: &mut Vec<Node<'t>>) {
        let Some(star) = pointer.as_bytes().windows(2).position(|pair| pair == b"/*") else {
            return found.extend(node.at(pointer));
        };
        if let Some(parent) = node.at(&pointer[..star]) {
            for child in parent.items().chain(parent.entries()) {
                collect(child, &pointer[star + 2..], found);
            }
        }
    }
    let mut found = Vec::new();
    collect(root, pointer, &mut found);
    found
}

/// Returns a node and all below it that are mappings. Aliases are not followed, so each comes once.
pub fn mappings_within(root: Node<'_>) -> impl Iterator<Item = Node<'_>> {
    let mut pending = vec![root];
    let all = std::iter::from_fn(move || {
        let node = pending.pop()?;
        let children = node.entries_written().chain(node.items());
        pending.extend(children.filter(|it| it.kind() != Kind::Scalar && it.alias().is_none()));
        Some(node)
    });
    all.filter(|node| node.kind() == Kind::Mapping)
}

/// The JSON pointer (RFC 6901) from `root` to the node with this id; empty for the root itself, and for one that is not below it.
#[must_use]
pub fn pointer_to(root: Node<'_>, id: u32) -> String {
    let mut pointer = String::with_capacity(56);
    let mut at = root;
    while at.id() != id {
        let Some(child) = child_towards(at, id, &mut pointer) else {
            return String::new();
        };
        at = child;
    }
    pointer
}

/// Adds the name of a field to a pointer.
pub fn push_field(pointer: &mut String, name: &str) {
    pointer.push('/');
    if name.bytes().any(|byte| matches!(byte, b'~' | b'/')) {
        pointer.push_str(&name.replace('~', "~0").replace('/', "~1"));
    } else {
        pointer.push_str(name);
    }
}

/// Returns the child of `parent` that contains the node.
fn child_towards<'t>(parent: Node<'t>, id: u32, pointer: &mut String) -> Option<Node<'t>> {
    match parent.kind() {
        Kind::Mapping => {
            let child = parent.entries_written().find(|child| child.contains(id))?;
            push_field(pointer, &child.key_text()?);
            Some(child)
        }
        Kind::Sequence => {
            let (index, child) = parent
                .items()
                .enumerate()
                .find(|(_, child)| child.contains(id))?;
            let _ = write!(pointer, "/{index}");
            Some(child)
        }
        Kind::Scalar => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use seaworthy_yaml::Tree;

    #[test]
    fn every_node() {
        let text = "{a: {x: {b: 1}, y: {c: 2}}, l: [{b: 3}, {b: 4}]}";
        let tree = Tree::from_yaml(text);
        let document = tree.documents().next().expect("there is one");
        let root = document.root().expect("it says something");
        for (pointer, expected) in [
            ("/a/*/b", &["1"][..]),
            ("/l/*/b", &["3", "4"]),
            ("/l/0/b", &["3"]),
            ("/a/z", &[]),
        ] {
            let found: Vec<_> = select_all(root, pointer)
                .into_iter()
                .map(Node::text)
                .collect();
            assert_eq!(found, expected, "{pointer}");
        }
    }
}
