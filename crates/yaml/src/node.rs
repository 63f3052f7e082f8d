//! A view of one value: aliases followed, nulls absent, scalars as Kubernetes reads them.

use std::borrow::Cow;
use std::fmt;

use super::Tree;
use super::arena::{
    DUPLICATES, KEY, MERGES, NONE, NULLS, ODD_KEY, PROPERTIES, Property, Slot, SlotKind, Style,
};
use super::entries::{EffectiveEntries, Entries, Items, Written};
use super::key_set::{KeyHash, TAG, is_same_key};
use crate::Span;

/// The kind of a value, with aliases resolved.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A string, number, boolean or null.
    Scalar,
    /// A list.
    Sequence,
    /// An object.
    Mapping,
}

/// One value of a document.
#[derive(Clone, Copy)]
pub struct Node<'t> {
    tree: &'t Tree,
    /// [`Self::id`] in the low half and [`Self::own_index`] in the high half. With two fields, a node is passed in registers.
    indices: u64,
}

const EMPTY: Slot = Slot {
    start: 0,
    end: 0,
    more: 0,
    form: SlotKind::Scalar,
    style: Style::Plain,
    flags: 0,
};

impl<'t> Node<'t> {
    /// Returns the node at `index`, or its target if it is an alias.
    #[inline(always)]
    pub(super) fn new(tree: &'t Tree, own: u32) -> Self {
        let slot = tree.nodes.get(own as usize).unwrap_or(&EMPTY);
        let is_alias = slot.form == SlotKind::Alias && slot.more != NONE;
        let index = if is_alias { slot.more } else { own };
        Self {
            tree,
            indices: u64::from(own) << 32 | u64::from(index),
        }
    }

    /// Returns a node past the end of the tree, which reads as an empty scalar.
    pub(super) fn absent(self) -> Self {
        self.other(self.tree.nodes.len() as u32)
    }

    pub(super) fn is_alias(self) -> bool {
        self.own_index() != self.id()
    }

    #[inline(always)]
    pub(super) fn slot(self) -> &'t Slot {
        self.tree.nodes.get(self.id() as usize).unwrap_or(&EMPTY)
    }

    /// Returns another node of the same tree.
    #[inline(always)]
    pub(super) fn other(self, index: u32) -> Self {
        Self::new(self.tree, index)
    }

    #[inline(always)]
    pub(super) fn slot_at(self, index: u32) -> &'t Slot {
        self.tree.nodes.get(index as usize).unwrap_or(&EMPTY)
    }

    /// Returns the index after the last descendant.
    #[inline(always)]
    pub(super) fn end(self) -> u32 {
        self.slot().next(self.id())
    }

    /// Returns the whole parsed text.
    #[must_use]
    pub fn source_text(self) -> &'t str {
        &self.tree.text
    }

    /// The keys of the whole text that contains the node.
    #[must_use]
    pub fn keys_of_text(self) -> &'t super::KeySet {
        &self.tree.keys
    }

    /// Returns an ID that is unique in the tree. An alias has the ID of its target.
    #[must_use]
    #[inline]
    pub fn id(self) -> u32 {
        self.indices as u32
    }

    /// Returns whether the ID belongs to this node or to a descendant.
    #[must_use]
    #[inline]
    pub fn contains(self, id: u32) -> bool {
        (self.id()..self.end()).contains(&id)
    }

    /// Returns the range of the value without its properties. A block scalar starts at its indicator.
    ///
    /// For an alias, this is the range of its target.
    #[must_use]
    pub fn span(self) -> Span {
        self.slot().span()
    }

    /// The `*name` through which the value was reached.
    #[must_use]
    #[inline]
    pub fn alias(self) -> Option<Span> {
        self.is_alias()
            .then(|| self.slot_at(self.own_index()).span())
    }

    /// Returns the key of this value.
    #[must_use]
    pub fn key(self) -> Option<Self> {
        self.key_slot().map(|_| self.other(self.own_index() - 1))
    }

    /// Returns the slot of this value's key.
    #[inline(always)]
    pub(super) fn key_slot(self) -> Option<&'t Slot> {
        // A key is a scalar or an alias, and its value comes right after it.
        let before = self
            .tree
            .nodes
            .get(self.own_index().wrapping_sub(1) as usize)?;
        let is_key = before.has(KEY) && matches!(before.form, SlotKind::Scalar | SlotKind::Alias);
        is_key.then_some(before)
    }

    /// Returns the node index without resolving an alias.
    #[inline]
    pub(super) fn own_index(self) -> u32 {
        (self.indices >> 32) as u32
    }

    /// Returns the kind of the value.
    #[must_use]
    #[inline]
    pub fn kind(self) -> Kind {
        match self.slot().form {
            SlotKind::Scalar | SlotKind::Alias => Kind::Scalar,
            SlotKind::Sequence => Kind::Sequence,
            SlotKind::Mapping => Kind::Mapping,
        }
    }

    /// Returns the style that the value is written in.
    #[must_use]
    #[inline]
    pub fn style(self) -> Style {
        self.slot().style
    }

    /// The value under a key of a mapping. Null is absent; merges are followed.
    #[must_use]
    #[inline]
    pub fn get(self, key: &str) -> Option<Self> {
        self.find(key, KeyHash::of(key.as_bytes()), false)
    }

    /// The value under a key of a mapping, null or not. Merges are followed; the mapping's own keys come first.
    #[must_use]
    #[inline]
    pub fn get_written(self, key: &str) -> Option<Self> {
        self.find(key, KeyHash::of(key.as_bytes()), true)
    }

    #[inline(never)]
    fn find(self, key: &str, hash: KeyHash, with_null: bool) -> Option<Self> {
        let nodes = self.tree.nodes.get(self.id() as usize..)?;
        let [slot, first, ..] = nodes else {
            return None;
        };
        let may_have =
            slot.form == SlotKind::Mapping && (first.more & hash.bit() != 0 || !first.keeps_keys());
        if !may_have {
            return None;
        }
        if slot.has(MERGES | DUPLICATES | NULLS | ODD_KEY) {
            return self.find_odd(key, with_null);
        }
        self.scan(key, hash, slot.more)
    }

    /// Searches a regular mapping, which ends before the node `end`. It is separate because most lookups do not get this far.
    #[inline(never)]
    fn scan(self, key: &str, hash: KeyHash, end: u32) -> Option<Self> {
        let nodes = self.tree.nodes.get(..end as usize)?;
        let mut at = self.id() as usize + 2;
        let name = loop {
            let (value, name) = (nodes.get(at)?, nodes.get(at - 1)?);
            if (name.flags ^ hash.tag()) & TAG == 0 {
                break self.tree.text.as_bytes().get(name.content())?;
            }
            // A collection that is still open has no end.
            at = value.next(at as u32).checked_sub(1)? as usize + 2;
        };
        // Few keys are longer, and few have the tag of a sibling.
        if (2..32).contains(&key.len()) && is_same_key(key.as_bytes(), name) {
            Some(self.other(at as u32))
        } else {
            self.find_odd(key, true)
        }
    }

    /// The slow path of [`Self::find`], for a mapping with merges, duplicates, nulls or keys that need decoding.
    #[cold]
    #[inline(never)]
    fn find_odd(self, key: &str, with_null: bool) -> Option<Self> {
        let has_key = |value: &Self| self.is_key(value.own_index() - 1, key);
        let value = if self.slot().has(MERGES) {
            EffectiveEntries::new(self).find(has_key)
        } else if self.slot().has(DUPLICATES) {
            self.entries_written().filter(has_key).last()
        } else {
            self.entries_written().find(has_key)
        };
        value.filter(|value| with_null || !value.is_null())
    }

    /// Returns whether the key at `index` equals `key`.
    #[inline(always)]
    fn is_key(self, index: u32, key: &str) -> bool {
        let slot = self.slot_at(index);
        if slot.has(ODD_KEY) {
            return self.other(index).key_string().as_deref() == Some(key);
        }
        let content = slot.content();
        content.len() == key.len() && self.tree.text.as_bytes().get(content) == Some(key.as_bytes())
    }

    /// Returns the value of `key` if that is the mapping's only key.
    #[must_use]
    #[inline]
    pub fn only(self, key: &str) -> Option<Self> {
        let slot = self.slot();
        let (at, value) = (self.id() + 1, self.id() + 2);
        let is_one = slot.form == SlotKind::Mapping
            && slot.more > value
            && self.slot_at(value).next(value) == slot.more;
        (is_one && self.is_key(at, key)).then(|| self.other(value))
    }

    /// Resolves a JSON pointer (RFC 6901). Null is absent.
    #[must_use]
    pub fn at(self, pointer: &str) -> Option<Self> {
        let mut node = self;
        let mut start = 1;
        if !pointer.starts_with('/') {
            return pointer.is_empty().then_some(self);
        }
        // Tokens are too short to benefit from `memchr`.
        for (end, byte) in pointer.bytes().enumerate().skip(1) {
            match byte {
                b'/' => (node, start) = (node.step(pointer.get(start..end)?)?, end + 1),
                b'~' => return node.at_escaped(pointer.get(start..)?),
                _ => {}
            }
        }
        node.step(pointer.get(start..)?)
    }

    #[cold]
    fn at_escaped(self, tokens: &str) -> Option<Self> {
        tokens.split('/').try_fold(self, |node, token| {
            node.step(&token.replace("~1", "/").replace("~0", "~"))
        })
    }

    /// Resolves one token of a JSON pointer that has no escapes.
    #[inline]
    fn step(self, token: &str) -> Option<Self> {
        match self.kind() {
            Kind::Mapping => self.get(token),
            Kind::Sequence => {
                let item = self.items().nth(array_index(token)?);
                item.filter(|item| !item.is_null())
            }
            Kind::Scalar => None,
        }
    }

    /// Returns whether this key differs from its source text.
    #[inline]
    pub(super) fn is_odd_key(self) -> bool {
        self.slot_at(self.own_index()).has(ODD_KEY)
    }

    /// Returns the non-null values of a mapping. Merges are resolved, and the last duplicate key wins.
    #[must_use]
    #[inline]
    pub fn entries(self) -> Entries<'t> {
        Entries::new(self)
    }

    /// Like [`Self::entries`], including nulls.
    #[inline]
    pub fn entries_and_nulls(self) -> impl Iterator<Item = Self> {
        EffectiveEntries::new(self)
    }

    /// The values of a mapping as written: nulls, duplicates and `<<` included.
    #[must_use]
    #[inline]
    pub fn entries_written(self) -> Written<'t> {
        Written::new(self)
    }

    /// Like `entries_written`, for a mapping that might still be open. `end` is the index after its last node.
    pub(super) fn entries_until(self, end: u32) -> Written<'t> {
        Written::up_to(self, end)
    }

    /// The values of a mapping that are null, as written.
    pub fn nulls(self) -> impl Iterator<Item = Self> {
        let end = if self.slot().has(NULLS) {
            self.end()
        } else {
            0
        };
        self.entries_until(end).filter(|value| value.is_null())
    }

    /// The items of a sequence.
    #[must_use]
    #[inline]
    pub fn items(self) -> Items<'t> {
        Items::new(self)
    }

    /// Every scalar value that is written inside it, at any depth. Aliases are not followed.
    pub fn scalars_within(self) -> impl Iterator<Item = Self> {
        let slots = self.tree.nodes.get(self.id() as usize..self.end() as usize);
        let slots = slots.unwrap_or_default().iter().zip(self.id()..);
        let values = slots.filter(|(slot, _)| slot.form == SlotKind::Scalar && !slot.has(KEY));
        values.map(move |(_, index)| self.other(index))
    }

    /// Returns the number of items or non-null entries.
    #[must_use]
    pub fn len(self) -> usize {
        match self.kind() {
            Kind::Sequence => self.items().count(),
            Kind::Mapping => self.entries().count(),
            Kind::Scalar => 0,
        }
    }

    /// Whether there are no items or entries.
    #[must_use]
    pub fn is_empty(self) -> bool {
        self.items().next().is_none() && self.entries().next().is_none()
    }

    /// Its bytes in the source.
    #[must_use]
    pub fn raw(self) -> &'t str {
        self.tree.text.get(self.span().range()).unwrap_or_default()
    }

    #[inline]
    fn property(self) -> Option<&'t Property> {
        if self.slot().has(PROPERTIES) {
            self.written_property()
        } else {
            None
        }
    }

    fn written_property(self) -> Option<&'t Property> {
        let properties = &self.tree.properties;
        let i = properties
            .binary_search_by_key(&self.id(), |property| property.node)
            .ok()?;
        properties.get(i)
    }

    /// Its tag in full: `tag:yaml.org,2002:str` for `!!str`, `!Ref` for `!Ref`.
    #[must_use]
    #[inline]
    pub fn tag(self) -> Option<Cow<'t, str>> {
        let span = self.property()?.tag;
        if span.is_empty() {
            return None;
        }
        Some(super::tags::full(
            self.tree,
            &self.tree.text,
            self.id(),
            self.tree.text.get(span.range())?,
        ))
    }

    /// The name of its anchor.
    #[must_use]
    pub fn anchor(self) -> Option<&'t str> {
        let span = self.property()?.anchor;
        if span.is_empty() {
            None
        } else {
            self.tree.text.get(span.range())
        }
    }
}

/// An index of an array in a JSON pointer: digits without leading zeros.
fn array_index(token: &str) -> Option<usize> {
    let canonical = token == "0" || !token.starts_with(['0', '+']);
    if canonical { token.parse().ok() } else { None }
}

impl fmt::Debug for Node<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Node")
            .field("kind", &self.kind())
            .field("span", &self.span())
            .finish_non_exhaustive()
    }
}
