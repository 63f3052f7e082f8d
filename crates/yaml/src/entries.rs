//! Iterators over collections.

use std::collections::HashMap;
use std::collections::hash_map::Entry;

use super::arena::{DUPLICATES, MERGES, NULLS, SlotKind};
use super::node::{Kind, Node};

/// The values of a mapping as written.
#[derive(Clone, Debug)]
pub struct Written<'t> {
    mapping: Node<'t>,
    at: u32,
    end: u32,
}

impl<'t> Written<'t> {
    #[inline]
    pub(super) fn new(mapping: Node<'t>) -> Self {
        Self::up_to(mapping, mapping.end())
    }

    #[inline]
    pub(super) fn up_to(mapping: Node<'t>, end: u32) -> Self {
        let end = if mapping.slot().form == SlotKind::Mapping {
            end
        } else {
            0
        };
        Self {
            mapping,
            at: mapping.id() + 1,
            end,
        }
    }
}

impl<'t> Iterator for Written<'t> {
    type Item = Node<'t>;

    #[inline]
    fn next(&mut self) -> Option<Node<'t>> {
        // A key is a scalar or an alias, so its value is the next node.
        let value = self.at + 1;
        if value >= self.end {
            return None;
        }
        self.at = match self.mapping.slot_at(value).next(value) {
            0 => self.end,
            next => next,
        };
        Some(self.mapping.other(value))
    }
}

/// The effective values of a mapping, without nulls.
#[derive(Clone, Debug)]
pub struct Entries<'t> {
    counting: EffectiveEntries<'t>,
    may_be_null: bool,
}

/// The effective values of a mapping, including nulls.
#[derive(Clone, Debug)]
pub(super) enum EffectiveEntries<'t> {
    /// The mapping has no merges or duplicate keys.
    Written(Written<'t>),
    /// Merges and duplicates were resolved in advance.
    Listed(std::vec::IntoIter<Node<'t>>),
}

impl<'t> Entries<'t> {
    #[inline]
    pub(super) fn new(mapping: Node<'t>) -> Self {
        Self {
            counting: EffectiveEntries::new(mapping),
            may_be_null: mapping.slot().has(NULLS | MERGES),
        }
    }

    #[cold]
    #[inline(never)]
    fn next_not_null(&mut self) -> Option<Node<'t>> {
        self.counting.find(|value| !value.is_null())
    }
}

impl<'t> EffectiveEntries<'t> {
    #[inline]
    pub(super) fn new(mapping: Node<'t>) -> Self {
        if mapping.slot().has(MERGES | DUPLICATES) {
            return Self::Listed(merged(mapping).into_iter());
        }
        Self::Written(Written::new(mapping))
    }
}

impl<'t> Iterator for EffectiveEntries<'t> {
    type Item = Node<'t>;

    #[inline]
    fn next(&mut self) -> Option<Node<'t>> {
        match self {
            Self::Written(written) => written.next(),
            Self::Listed(listed) => listed.next(),
        }
    }
}

impl<'t> Iterator for Entries<'t> {
    type Item = Node<'t>;

    #[inline]
    fn next(&mut self) -> Option<Node<'t>> {
        if !self.may_be_null {
            return self.counting.next();
        }
        self.next_not_null()
    }
}

/// Returns the entries of a mapping with merges resolved, including nulls.
///
/// As in go-yaml v2, later keys take precedence, and `<<` inserts its keys at its own position. In a list of merged mappings, the
/// first takes precedence.
pub(super) fn merged(mapping: Node<'_>) -> Vec<Node<'_>> {
    let mut entries: Vec<Node<'_>> = Vec::new();
    let mut places = HashMap::new();
    let mut open = vec![Written::new(mapping)];
    while let Some(written) = open.last_mut() {
        let Some(value) = written.next() else {
            open.pop();
            continue;
        };
        let Some(key) = value.key() else { continue };
        if key.merges() {
            match value.kind() {
                Kind::Mapping => open.push(Written::new(value)),
                Kind::Sequence => open.extend(value.items().map(Written::new)),
                Kind::Scalar => {}
            }
        } else if let Some(text) = key.key_string() {
            match places.entry(text) {
                Entry::Occupied(place) => entries[*place.get()] = value,
                Entry::Vacant(place) => {
                    place.insert(entries.len());
                    entries.push(value);
                }
            }
        }
    }
    entries
}

/// The items of a sequence.
#[derive(Clone, Debug)]
pub struct Items<'t> {
    sequence: Node<'t>,
    at: u32,
    end: u32,
}

impl<'t> Items<'t> {
    #[inline]
    pub(super) fn new(sequence: Node<'t>) -> Self {
        let slot = sequence.slot();
        Self {
            sequence,
            at: sequence.id() + 1,
            end: if slot.form == SlotKind::Sequence {
                sequence.end()
            } else {
                0
            },
        }
    }
}

impl<'t> Iterator for Items<'t> {
    type Item = Node<'t>;

    #[inline]
    fn next(&mut self) -> Option<Node<'t>> {
        if self.at >= self.end {
            return None;
        }
        let item = self.at;
        self.at = self.sequence.slot_at(item).next(item).max(item + 1);
        Some(self.sequence.other(item))
    }
}
