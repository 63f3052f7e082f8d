//! Converts mapping keys to strings as Kubernetes does, and detects duplicates.

use std::borrow::Cow;
use std::collections::hash_map::RandomState;
use std::hash::BuildHasher;

use super::arena::{DUPLICATES, KEY, LAZY, MERGES, ODD_KEY, Style};
use super::key_set::KeyHash;
use super::node::{Kind, Node};
use super::parser::{OpenCollection, Parser, ScalarToken};
use super::resolve::{Plain, plain};

/// Set in a frame whose keys must be compared one by one when it closes.
const COMPARE: u16 = 1 << 15;

/// Up to this many keys, each new key is compared with all earlier keys.
const FEW: u32 = 128;

impl Parser<'_> {
    /// Adds a scalar as the key of the innermost mapping.
    #[inline(always)]
    pub(super) fn push_key(&mut self, scalar: ScalarToken) {
        let index = self.upcoming();
        let odd = scalar.flags & LAZY != 0
            || scalar.content().1 == 0
            || self.held.is_some()
            || scalar.style == Style::Plain && self.converts(scalar);
        self.push(scalar.slot());
        if odd {
            self.odd_key(index);
        } else {
            self.remember_key(index, scalar);
        }
    }

    /// The null key of `? ` or `:` without one.
    pub(super) fn empty_key(&mut self, at: usize) {
        self.push_key(ScalarToken::plain(at, at));
    }

    /// Returns whether a plain key needs conversion to a string.
    #[inline(always)]
    fn converts(&self, scalar: ScalarToken) -> bool {
        let (start, length) = scalar.content();
        match self.at(start) {
            b'0'..=b'9' | b'+' | b'-' | b'.' => self.resolves(start, length),
            b'y' | b'Y' | b'n' | b'N' | b't' | b'T' | b'f' | b'F' | b'o' | b'O' | b'~'
                if length <= 5 =>
            {
                self.resolves(start, length)
            }
            b'<' if length == 2 => self.at(start + 1) == b'<',
            _ => false,
        }
    }

    #[inline]
    fn resolves(&self, start: usize, length: usize) -> bool {
        plain(&self.text[start..start + length]) != Plain::String
    }

    /// Checks whether a key that needs no conversion is a duplicate.
    #[inline(always)]
    fn remember_key(&mut self, index: u32, scalar: ScalarToken) {
        let (start, length) = scalar.content();
        let word = match self.bytes.get(start..).and_then(|rest| rest.first_chunk()) {
            Some(chunk) if length >= 8 => u64::from_le_bytes(*chunk),
            Some(chunk) => u64::from_le_bytes(*chunk) & ((1 << (length * 8)) - 1),
            None => (start..start + length)
                .rev()
                .fold(0, |word, p| word << 8 | u64::from(self.at(p))),
        };
        let written = self.text.as_bytes().get(start..start + length);
        let key = KeyHash::of(written.unwrap_or_default());
        let known = self.tree.keys.insert(key);
        if let Some(slot) = self.tree.nodes.get_mut(index as usize) {
            slot.flags |= KEY | key.tag();
        }
        let last = u64::from(self.at(start + length - 1));
        let hash = (word ^ (length as u64) << 56 ^ last << 48).wrapping_mul(0x9E37_79B9_7F4A_7C15);
        let bit = 1 << (hash >> 58);
        let Some(frame) = self.frames.last_mut() else {
            return;
        };
        let seen = frame.seen & bit != 0;
        frame.seen |= bit;
        frame.keys |= key.bit();
        if seen && known {
            self.compare_key(index);
        }
    }

    /// Compares a key with earlier keys, or defers that until the mapping closes.
    fn compare_key(&mut self, index: u32) {
        let frame = self.top();
        if frame.count > FEW {
            return self.add_flags(COMPARE);
        }
        let nodes = &self.tree.nodes;
        let bytes = |key: u32| &self.bytes[nodes[key as usize].content()];
        let new = bytes(index);
        let mut key = frame.node + 1;
        while key < index {
            if bytes(key) == new && !nodes[key as usize].has(ODD_KEY) {
                return self.add_flags(DUPLICATES);
            }
            key = nodes[key as usize + 1].next(key + 1);
        }
    }

    /// Checks a key that is decoded, converted, tagged or an alias.
    #[cold]
    pub(super) fn odd_key(&mut self, index: u32) {
        let key = Node::new(self.tree, index);
        let text = key.key_string().map(Cow::into_owned);
        let merge = key.merges();
        let kind = key.kind();
        let span = key.alias().unwrap_or(key.span());
        if merge {
            self.add_flags(MERGES);
        } else if kind != Kind::Scalar {
            // The hint scans the whole line, so compute it only once.
            if self.error.is_none() {
                self.note(self.collection_as_key(span.start as usize));
            }
        } else if text.is_none() {
            let message = match key.resolved() {
                Plain::UInt(_) => "unsupported map key of type: uint64",
                _ => "map key is null",
            };
            // For an omitted key, point at the preceding `?` or property.
            let start = if span.is_empty() {
                span.start.saturating_sub(1)
            } else {
                span.start
            };
            let error = self.problem(start as usize, span.end as usize, message);
            self.note(error.hint("keys must be strings; quote this key"));
        }
        let key = KeyHash::of(text.unwrap_or_default().as_bytes());
        self.tree.keys.insert(key);
        if let Some(frame) = self.frames.last_mut() {
            // A merged mapping can have any key.
            frame.keys |= if merge { u32::MAX } else { key.bit() };
        }
        if let Some(slot) = self.tree.nodes.get_mut(index as usize) {
            slot.flags |= ODD_KEY | KEY | key.tag();
        }
        self.add_flags(COMPARE | ODD_KEY);
    }

    fn add_flags(&mut self, flags: u16) {
        if let Some(frame) = self.frames.last_mut() {
            frame.flags |= flags;
        }
    }

    #[cold]
    fn close_keys(&mut self, frame: OpenCollection) -> u16 {
        if frame.flags & MERGES != 0 {
            self.check_merges(frame.node);
        }
        if frame.flags & DUPLICATES != 0 {
            return 0;
        }
        let mapping = Node::new(self.tree, frame.node);
        if FirstKeys::new(mapping, self.upcoming()).duplicates {
            DUPLICATES
        } else {
            0
        }
    }

    /// Only mappings can be merged.
    fn check_merges(&mut self, mapping: u32) {
        let end = self.upcoming();
        let node = Node::new(self.tree, mapping);
        let wrong = node
            .entries_until(end)
            .filter(|value| value.key().is_some_and(Node::merges))
            .find(|value| match value.kind() {
                Kind::Mapping => false,
                Kind::Sequence => value.items().any(|item| item.kind() != Kind::Mapping),
                Kind::Scalar => true,
            });
        if let Some(value) = wrong {
            let span = value.alias().unwrap_or(value.span());
            let message = "map merge requires map or sequence of maps as the value";
            let error = self.problem(span.start as usize, span.end as usize, message);
            self.note(error.hint("`<<` takes an alias of a mapping, or a list of them"));
        }
    }
}

/// Returns [`DUPLICATES`] if the closing mapping has duplicate keys, and 0 otherwise.
#[inline(always)]
pub(super) fn duplicate_flag(parser: &mut Parser<'_>, frame: OpenCollection) -> u16 {
    if frame.flags & COMPARE == 0 {
        0
    } else {
        parser.close_keys(frame)
    }
}

/// Returns each duplicate key of a mapping, as a pair of first and repeated occurrence.
pub(super) fn duplicates(mapping: Node<'_>) -> impl Iterator<Item = (Node<'_>, Node<'_>)> {
    let firsts = FirstKeys::new(mapping, mapping.end());
    let keys = mapping.entries_until(mapping.end()).filter_map(Node::key);
    keys.filter_map(move |key| {
        let first = firsts.find(key)?;
        (first.own_index() != key.own_index()).then_some((first, key))
    })
}

/// The first occurrence of each key in a mapping.
///
/// Keys are sorted by a randomly seeded hash, so hostile input cannot cause quadratic time.
struct FirstKeys<'t> {
    mapping: Node<'t>,
    secret: RandomState,
    /// The hash and node index of each key.
    keys: Vec<(u32, u32)>,
    /// Whether any key is repeated.
    duplicates: bool,
}

impl<'t> FirstKeys<'t> {
    /// Indexes a mapping. `end` is the index after its last node.
    fn new(mapping: Node<'t>, end: u32) -> Self {
        let mut firsts = Self {
            mapping,
            secret: RandomState::new(),
            keys: Vec::new(),
            duplicates: false,
        };
        // Remove duplicates early, because every two bytes of text can add one.
        let mut most = 1024;
        for key in mapping.entries_until(end).filter_map(Node::key) {
            let Some(hash) = firsts.hash(key) else {
                continue;
            };
            firsts.keys.push((hash, key.own_index()));
            if firsts.keys.len() == most {
                firsts.sort();
                most = most.max(2 * firsts.keys.len());
            }
        }
        firsts.sort();
        firsts
    }

    /// Returns `None` for `<<`, null and collections.
    fn hash(&self, key: Node<'_>) -> Option<u32> {
        if !key.is_odd_key() {
            return Some(self.secret.hash_one(key.content()) as u32);
        }
        let text = key.key_string().filter(|_| !key.merges())?;
        Some(self.secret.hash_one(&*text) as u32)
    }

    /// Sorts the keys, and keeps the first of each string.
    fn sort(&mut self) {
        self.keys.sort_unstable();
        let (mut same_hash, mut kept) = (0, 0);
        for i in 0..self.keys.len() {
            let key = self.keys[i];
            if self.keys[same_hash].0 != key.0 {
                same_hash = kept;
            }
            let same =
                |first: &(u32, u32)| self.key(*first).key_string() == self.key(key).key_string();
            if self.keys[same_hash..kept].iter().any(same) {
                self.duplicates = true;
            } else {
                self.keys[kept] = key;
                kept += 1;
            }
        }
        self.keys.truncate(kept);
    }

    fn key(&self, (_, index): (u32, u32)) -> Node<'t> {
        self.mapping.other(index)
    }

    /// Returns the first occurrence of this key.
    fn find(&self, key: Node<'_>) -> Option<Node<'t>> {
        let (hash, text) = (self.hash(key)?, key.key_string());
        let start = self.keys.partition_point(|first| first.0 < hash);
        let same_hash = self.keys[start..]
            .iter()
            .take_while(|first| first.0 == hash);
        same_hash
            .map(|&first| self.key(first))
            .find(|first| first.key_string() == text)
    }
}
