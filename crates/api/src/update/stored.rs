//! An object as the API server stores it, so that two spellings of the same object are equal.

use std::borrow::Cow;
use std::collections::BTreeMap;

use seaworthy_base::value::{Quantity, placeholder};
use seaworthy_yaml::{Kind, Node, Scalar};

use super::defaults;
use crate::{Type, served};

/// Below this depth, and after this many values, subtrees are compared as text. Aliases can multiply a small file.
const MAX_DEPTH: usize = 100;
const MAX_VALUES: usize = 500_000;

/// A value without defaults and zero values, with quantities and base64 decoded.
#[derive(Clone, Debug)]
pub struct Stored<'t> {
    /// The node in the manifest.
    pub node: Node<'t>,
    pub(super) content: StoredContent<'t>,
}

pub(super) type StoredFields<'t> = BTreeMap<Cow<'t, str>, Stored<'t>>;

#[derive(Clone, Debug, PartialEq)]
pub(super) enum StoredContent<'t> {
    Scalar(Scalar<'t>),
    Quantity(Quantity),
    List(Vec<Stored<'t>>),
    Map(StoredFields<'t>),
}

/// A field in which two versions of an object differ.
#[derive(Clone, Debug)]
pub struct Difference<'t> {
    /// Its path, such as `spec.ports[0].port`.
    pub path: String,
    /// The new value; if that is gone, the nearest parent that is left.
    pub node: Node<'t>,
    /// The old and the new value; `None` for one that is absent or the default.
    pub values: [Option<Node<'t>>; 2],
    /// Whether one of the values is a placeholder, so that they might be equal after all.
    pub is_unknown: bool,
}

impl PartialEq for Stored<'_> {
    fn eq(&self, other: &Self) -> bool {
        self.content == other.content
    }
}

impl<'t> Stored<'t> {
    /// Reads an object for Kubernetes 1.`minor`. A custom resource is taken as it is written.
    #[must_use]
    pub fn new(root: Node<'t>, minor: u8) -> Self {
        let text = |key| root.get(key).map(Node::text).unwrap_or_default();
        let kind = served(&text("apiVersion"), &text("kind"), minor);
        let of = kind.map_or(Type::Any, |kind| Type::Object(kind.definition));
        let mut object = StoredReader {
            minor,
            left: MAX_VALUES,
        }
        .read(root, of, 0);
        object.remove("status");
        object
    }

    /// The value at a path with dots.
    #[must_use]
    pub fn at(&self, path: &str) -> Option<&Self> {
        path.split_terminator('.')
            .try_fold(self, |value, key| value.fields()?.get(key))
    }

    /// The differences from `old` at or below a path with dots, which can be empty.
    #[must_use]
    pub fn differences(&self, old: &Self, path: &str) -> Vec<Difference<'t>> {
        let mut found = Vec::new();
        compare(
            old.at(path),
            self.at(path),
            self.nearest(path),
            path,
            &mut found,
        );
        found
    }

    /// The node at a path with dots, or its nearest parent.
    #[must_use]
    pub fn nearest(&self, path: &str) -> Node<'t> {
        let found = path
            .split('.')
            .try_fold(self.node, |node, key| node.get(key).ok_or(node));
        found.unwrap_or_else(|parent| parent)
    }

    /// The text at a path with dots; empty if the field is absent or has its default.
    #[must_use]
    pub fn text(&self, path: &str) -> Cow<'t, str> {
        self.at(path)
            .map(|value| value.node.text())
            .unwrap_or_default()
    }

    pub(super) fn fields(&self) -> Option<&StoredFields<'t>> {
        match &self.content {
            StoredContent::Map(fields) => Some(fields),
            _ => None,
        }
    }

    pub(super) fn items(&self, path: &str) -> &[Self] {
        match self.at(path).map(|list| &list.content) {
            Some(StoredContent::List(items)) => items,
            _ => &[],
        }
    }

    /// Removes a field, from each item of the lists on the way, and then the mappings that it leaves empty.
    pub(super) fn remove(&mut self, path: &str) {
        match (&mut self.content, path.split_once('.')) {
            (StoredContent::List(items), _) => items.iter_mut().for_each(|item| item.remove(path)),
            (StoredContent::Map(fields), None) => _ = fields.remove(path),
            (StoredContent::Map(fields), Some((key, rest))) => {
                if let Some(child) = fields.get_mut(key) {
                    child.remove(rest);
                    if child.fields().is_some_and(StoredFields::is_empty) {
                        fields.remove(key);
                    }
                }
            }
            _ => {}
        }
    }
}

struct StoredReader {
    minor: u8,
    left: usize,
}

impl StoredReader {
    fn read<'t>(&mut self, node: Node<'t>, of: Type, depth: usize) -> Stored<'t> {
        self.left = self.left.saturating_sub(1);
        let content = match (node.kind(), of) {
            _ if self.left == 0 || depth > MAX_DEPTH => {
                StoredContent::Scalar(Scalar::Str(node.raw().into()))
            }
            (Kind::Scalar, _) => {
                decode(node, of).unwrap_or_else(|| StoredContent::Scalar(node.scalar()))
            }
            (Kind::Sequence, _) => {
                let of = if let Type::List(of) = of {
                    *of
                } else {
                    Type::Any
                };
                StoredContent::List(
                    node.items()
                        .map(|item| self.read(item, of, depth + 1))
                        .collect(),
                )
            }
            (Kind::Mapping, _) => StoredContent::Map(self.read_fields(node, of, depth)),
        };
        Stored { node, content }
    }

    fn read_fields<'t>(&mut self, node: Node<'t>, of: Type, depth: usize) -> StoredFields<'t> {
        let mut fields = StoredFields::new();
        for value in node.entries() {
            let key = value.key_text().unwrap_or_default();
            let inner = match of {
                Type::Object(definition) => definition
                    .field(&key, self.minor)
                    .filter(|field| field.is_kept(self.minor))
                    .map(|field| field.of),
                Type::Map(inner) => Some(*inner),
                _ => Some(Type::Any),
            };
            let Some(inner) = inner else { continue };
            let value = self.read(value, inner, depth + 1);
            if !matches!(of, Type::Object(parent) if defaults::is_implied(parent.name, &key, inner, &value))
            {
                fields.insert(key, value);
            }
        }
        if let Type::Object(definition) = of {
            defaults::normalize(definition.name, &mut fields);
        }
        fields
    }
}

fn decode(node: Node<'_>, of: Type) -> Option<StoredContent<'static>> {
    match of {
        Type::Quantity => Quantity::parse(&node.text()).map(StoredContent::Quantity),
        Type::Bytes => {
            let text = String::from_utf8(seaworthy_yaml::base64(&node.text())?)
                .unwrap_or_else(|_| node.text().replace('\n', ""));
            Some(StoredContent::Scalar(Scalar::Str(text.into())))
        }
        _ => None,
    }
}

fn compare<'t>(
    old: Option<&Stored<'t>>,
    new: Option<&Stored<'t>>,
    nearest: Node<'t>,
    path: &str,
    found: &mut Vec<Difference<'t>>,
) {
    if old == new {
        return;
    }
    let mut node = new.map_or(nearest, |new| new.node);
    match (old.map(|old| &old.content), new.map(|new| &new.content)) {
        (Some(StoredContent::Map(old)), Some(StoredContent::Map(new))) => {
            for key in new
                .keys()
                .chain(old.keys().filter(|key| !new.contains_key(*key)))
            {
                let written = (!new.contains_key(key)).then(|| node.get(key)).flatten();
                let path = if path.is_empty() {
                    key.to_string()
                } else {
                    format!("{path}.{key}")
                };
                compare(
                    old.get(key),
                    new.get(key),
                    written.unwrap_or(node),
                    &path,
                    found,
                );
            }
            return;
        }
        (Some(StoredContent::List(old)), Some(StoredContent::List(new)))
            if old.len() == new.len() =>
        {
            for (index, (old, new)) in old.iter().zip(new).enumerate() {
                compare(
                    Some(old),
                    Some(new),
                    node,
                    &format!("{path}[{index}]"),
                    found,
                );
            }
            return;
        }
        (Some(StoredContent::List(old)), Some(StoredContent::List(new)))
            if old.len() < new.len() =>
        {
            node = new[old
                .iter()
                .zip(new)
                .take_while(|(old, new)| old == new)
                .count()]
            .node;
        }
        (Some(StoredContent::Map(old)), None) => {
            // The mapping might still be written, with nothing but empty fields.
            node = old
                .keys()
                .find_map(|key| {
                    node.get(key)
                        .filter(|_| path.ends_with(&*node.key_text().unwrap_or_default()))
                })
                .unwrap_or(node);
        }
        _ => {}
    }
    let is_unknown = old
        .iter()
        .chain(&new)
        .any(|value| placeholder::is_placeholder(&value.node.text()));
    let values = [old, new].map(|value| Some(value?.node));
    found.push(Difference {
        path: path.to_owned(),
        node,
        values,
        is_unknown,
    });
}
