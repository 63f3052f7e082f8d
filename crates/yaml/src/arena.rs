//! The storage of a tree: one array of nodes in source order, and side tables for rare properties.

use std::ops::Range;

use crate::Span;

/// No node.
pub(super) const NONE: u32 = u32::MAX;

/// The text of the scalar is not a slice of the source: it must be decoded.
pub(super) const LAZY: u16 = 1;
/// The node has an anchor or a tag, to be found in [`Property`].
pub(super) const PROPERTIES: u16 = 2;
/// A key that differs from its source text: decoded, converted, tagged or an alias.
pub(super) const ODD_KEY: u16 = 4;
/// A mapping with a `<<` key.
pub(super) const MERGES: u16 = 8;
/// A mapping in which two keys are the same string.
pub(super) const DUPLICATES: u16 = 16;
/// A mapping with a null value, or with an alias that might be null.
pub(super) const NULLS: u16 = 32;
/// A string by the rules of JSON.
pub(super) const JSON: u16 = 64;
/// A quoted scalar. The quotes are not part of its content.
pub(super) const QUOTED: u16 = 128;

/// A key. The upper bits are its tag: see [`TAG`](super::key_set::TAG).
pub(super) const KEY: u16 = 256;

/// Makes room for one more item of a table that `read` of `length` bytes have filled.
///
/// A large table grows to its extrapolated final size instead of doubling, because every two bytes can add an item.
#[cold]
#[inline(never)]
pub(super) fn grow<T>(items: &mut Vec<T>, read: usize, length: usize) {
    const LARGE: usize = 1 << 16;
    let now = items.len();
    if now >= LARGE {
        let whole = now as f64 * (length as f64 / read.max(1) as f64) * 1.01;
        items.reserve_exact((whole as usize).clamp(now + now / 16, 2 * now) - now);
    }
}

/// The type of a node in the array.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SlotKind {
    Scalar,
    Sequence,
    Mapping,
    Alias,
}

/// How a value is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Style {
    /// A scalar without quotes.
    Plain,
    /// A scalar in `'`.
    Single,
    /// A scalar in `"`.
    Double,
    /// A block scalar after `|`.
    Literal,
    /// A block scalar after `>`.
    Folded,
    /// A collection by indentation.
    Block,
    /// A collection in `[]` or `{}`.
    Flow,
}

/// One node. It is only 16 bytes, because every two bytes of text can add a node. Keys and values of a mapping alternate.
#[derive(Clone, Copy, Debug)]
pub(super) struct Slot {
    /// The first byte, properties excluded.
    pub(super) start: u32,
    /// The byte after the last one.
    pub(super) end: u32,
    /// Collection: the index after its last descendant; 0 while it is open. Alias: the target node, or [`NONE`]. Block scalar: its
    /// indentation. Any other scalar that is the first key of a mapping: the mapping's key bits (see
    /// [`KeySet`](super::key_set::KeySet)).
    pub(super) more: u32,
    pub(super) form: SlotKind,
    pub(super) style: Style,
    pub(super) flags: u16,
}

impl Slot {
    #[inline(always)]
    pub(super) fn has(&self, flag: u16) -> bool {
        self.flags & flag != 0
    }

    #[inline(always)]
    pub(super) fn span(&self) -> Span {
        Span {
            start: self.start,
            end: self.end,
        }
    }

    /// Returns the index after the last descendant of this node, which is at `index`; 0 while it is open.
    #[inline(always)]
    pub(super) fn next(&self, index: u32) -> u32 {
        match self.form {
            SlotKind::Scalar | SlotKind::Alias => index + 1,
            SlotKind::Sequence | SlotKind::Mapping => self.more,
        }
    }

    /// Returns whether this node, as a first key, stores the key bits of its mapping.
    #[inline(always)]
    pub(super) fn keeps_keys(&self) -> bool {
        self.form == SlotKind::Scalar && !matches!(self.style, Style::Literal | Style::Folded)
    }

    /// The bytes of a scalar between its quotes, if it has any.
    #[inline(always)]
    pub(super) fn content(&self) -> Range<usize> {
        let quote = usize::from(self.has(QUOTED));
        self.start as usize + quote..self.end as usize - quote
    }
}

/// The anchor and tag of a node. An empty span means absent.
#[derive(Clone, Copy, Debug)]
pub(super) struct Property {
    /// The node.
    pub(super) node: u32,
    /// The name, without `&`.
    pub(super) anchor: Span,
    /// The tag as written, with `!`.
    pub(super) tag: Span,
}

/// A `%TAG` directive, and the number of the document it is for.
#[derive(Clone, Copy, Debug)]
pub(super) struct TagDirective {
    pub(super) document: u32,
    pub(super) handle: Span,
    pub(super) prefix: Span,
}
