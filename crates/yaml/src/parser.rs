//! The parser state, and the operations that add nodes to the tree.

use std::collections::HashMap;

use super::arena::{NONE, NULLS, PROPERTIES, Property, QUOTED, Slot, SlotKind, Style, grow};
use super::bytes::at;
use super::error::Error;
use super::node::Node;
use super::resolve::Plain;
use super::{Tree, keys};
use crate::Span;

/// The maximum nesting depth of collections.
pub(super) const DEPTH: usize = 1000;

/// The offset to continue at, or an error.
pub(super) type ParseResult<T = usize> = Result<T, Box<Error>>;

/// The kind of a stack frame.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum FrameKind {
    /// The document itself.
    Root,
    Mapping,
    Sequence,
    /// A block sequence at the same column as its key.
    Indentless,
    FlowMapping,
    FlowSequence,
    /// `a: b` as an entry of a flow sequence.
    FlowPair,
}

impl FrameKind {
    /// Returns the form and style of the frame's node. The document has no node.
    fn shape(self) -> (SlotKind, Style) {
        match self {
            Self::Root | Self::Mapping => (SlotKind::Mapping, Style::Block),
            Self::Sequence | Self::Indentless => (SlotKind::Sequence, Style::Block),
            Self::FlowMapping | Self::FlowPair => (SlotKind::Mapping, Style::Flow),
            Self::FlowSequence => (SlotKind::Sequence, Style::Flow),
        }
    }
}

/// The token that a frame expects next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Expectation {
    /// Its next entry, or its end.
    Entry,
    /// Flow only: a comma, or its end.
    Comma,
    /// The node of an entry, or the value of a key.
    Value,
    /// The key after `?`.
    Key,
    /// The `:` after a key that began with `?`.
    Colon,
}

/// A collection that is not yet closed.
#[derive(Clone, Copy, Debug)]
pub(super) struct OpenCollection {
    pub(super) holder: FrameKind,
    pub(super) state: Expectation,
    /// The column. An indentless sequence has the column of its mapping, and the document has -1.
    pub(super) indent: i32,
    /// Its node.
    pub(super) node: u32,
    /// The offset of an omitted value.
    pub(super) at: u32,
    /// The number of entries.
    pub(super) count: u32,
    /// The flags for the node.
    pub(super) flags: u16,
    /// A filter of the keys so far (see [`keys`]).
    pub(super) seen: u64,
    /// The key bits for the node.
    pub(super) keys: u32,
}

impl OpenCollection {
    /// The frame of a document whose content begins at `at`.
    pub(super) const fn root(at: usize) -> Self {
        Self {
            holder: FrameKind::Root,
            state: Expectation::Value,
            indent: -1,
            node: NONE,
            at: at as u32,
            count: 0,
            flags: 0,
            seen: 0,
            keys: 0,
        }
    }
}

/// Properties that have been read before the node they belong to.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct PendingProperties {
    pub(super) anchor: Span,
    pub(super) tag: Span,
}

impl PendingProperties {
    pub(super) fn is_none(self) -> bool {
        self.anchor.is_empty() && self.tag.is_empty()
    }
}

/// One pass over one text.
pub(super) struct Parser<'t> {
    pub(super) text: &'t str,
    /// The bytes of `text`, or a normalized copy of the same length.
    pub(super) bytes: &'t [u8],
    pub(super) tree: &'t mut Tree,
    pub(super) frames: Vec<OpenCollection>,
    pub(super) held: Option<PendingProperties>,
    /// The anchors of the document.
    pub(super) anchors: HashMap<&'t str, u32>,
    /// Alias nodes, each with the running totals of the nodes and the bytes that aliases expand to.
    pub(super) aliases: Vec<(u32, u64, usize)>,
    /// The first node of the document.
    pub(super) first: u32,
    /// The first recoverable error of the document.
    pub(super) error: Option<Box<Error>>,
    /// The last byte of the last value, the brackets of collections included.
    pub(super) end: u32,
    /// Whether the previous document was JSON, so another value can follow.
    pub(super) after_json: bool,
}

impl<'t> Parser<'t> {
    pub(super) fn new(tree: &'t mut Tree, text: &'t str, bytes: &'t [u8]) -> Self {
        Self {
            text,
            bytes,
            frames: std::mem::take(&mut tree.frames),
            tree,
            held: None,
            anchors: HashMap::new(),
            aliases: Vec::new(),
            first: 0,
            error: None,
            end: 0,
            after_json: false,
        }
    }

    /// Returns the buffers to the tree for the next parse.
    pub(super) fn finish(self) {
        self.tree.frames = self.frames;
    }

    #[inline(always)]
    pub(super) fn at(&self, p: usize) -> u8 {
        at(self.bytes, p)
    }

    /// The innermost open collection. There always is one while a document is read.
    #[inline(always)]
    pub(super) fn top(&self) -> OpenCollection {
        match self.frames.last() {
            Some(frame) => *frame,
            None => OpenCollection::root(0),
        }
    }

    #[inline(always)]
    pub(super) fn set(&mut self, state: Expectation, at: usize) {
        if let Some(frame) = self.frames.last_mut() {
            frame.state = state;
            frame.at = at as u32;
        }
    }

    /// Records that the expected node was read.
    #[inline(always)]
    pub(super) fn fill(&mut self) {
        if let Some(frame) = self.frames.last_mut() {
            frame.state = match frame.state {
                Expectation::Key => Expectation::Colon,
                _ => Expectation::Entry,
            };
        }
    }

    /// Counts an entry of the innermost collection.
    #[inline(always)]
    pub(super) fn count(&mut self) {
        if let Some(frame) = self.frames.last_mut() {
            frame.count += 1;
        }
    }

    /// The index of the node that comes next.
    #[inline(always)]
    pub(super) fn upcoming(&self) -> u32 {
        self.tree.nodes.len() as u32
    }

    #[inline(always)]
    pub(super) fn push(&mut self, slot: Slot) {
        self.end = slot.end;
        if self.tree.nodes.len() == self.tree.nodes.capacity() {
            grow(&mut self.tree.nodes, self.end as usize, self.text.len());
        }
        self.tree.nodes.push(slot);
        if self.held.is_some() {
            self.attach_properties();
        }
    }

    /// Attaches the pending properties to the last node.
    #[cold]
    fn attach_properties(&mut self) {
        let Some(held) = self.held.take() else { return };
        let node = self.upcoming() - 1;
        self.tree.properties.push(Property {
            node,
            anchor: held.anchor,
            tag: held.tag,
        });
        if !held.anchor.is_empty() {
            self.anchors.insert(&self.text[held.anchor.range()], node);
        }
        if let Some(slot) = self.tree.nodes.last_mut() {
            slot.flags |= PROPERTIES;
        }
        if !held.tag.is_empty() {
            self.check_tag(node, held.tag);
        }
    }

    /// Adds a scalar that is not a mapping key.
    #[inline(always)]
    pub(super) fn push_scalar(&mut self, scalar: ScalarToken) {
        let special =
            scalar.style == Style::Plain && scalar.content().1 <= 5 && self.may_be_special(scalar);
        let tagged = self.held.is_some();
        let index = self.upcoming();
        self.push(scalar.slot());
        if special || tagged {
            self.classify_scalar(index);
        }
    }

    /// Returns whether a plain scalar of up to five bytes might be null, infinite or NaN.
    #[inline(always)]
    fn may_be_special(&self, scalar: ScalarToken) -> bool {
        scalar.content().1 == 0
            || matches!(
                self.at(scalar.span.0),
                b'~' | b'n' | b'N' | b'.' | b'+' | b'-'
            )
    }

    /// Records nulls, and numbers that JSON cannot represent.
    #[inline(never)]
    fn classify_scalar(&mut self, index: u32) {
        let node = Node::new(self.tree, index);
        match node.resolved() {
            Plain::Null => {
                if let Some(frame) = self.frames.last_mut() {
                    frame.flags |= NULLS;
                }
            }
            Plain::Float(value) if !value.is_finite() => {
                let span = node.span();
                let name = match value {
                    f64::INFINITY => "+Inf",
                    f64::NEG_INFINITY => "-Inf",
                    _ => "NaN",
                };
                let message = format!("json: unsupported value: {name}");
                let error = self.problem(span.start as usize, span.end as usize, message);
                self.note(error.hint("JSON has no such number; quote it if it is a string"));
            }
            _ => {}
        }
    }

    /// Adds a null for an omitted node.
    pub(super) fn push_empty(&mut self, at: usize) {
        self.push_scalar(ScalarToken::plain(at, at));
    }

    /// Opens a collection as the expected node.
    pub(super) fn open(&mut self, holder: FrameKind, indent: i32, at: usize) -> ParseResult<()> {
        if self.frames.len() > DEPTH {
            self.push_empty(at);
            return Err(self.problem(at, at + 1, format!("exceeded max depth of {DEPTH}")));
        }
        let (form, style) = holder.shape();
        let node = self.upcoming();
        self.push(Slot {
            start: at as u32,
            end: at as u32,
            more: 0,
            form,
            style,
            flags: 0,
        });
        self.frames.push(OpenCollection {
            holder,
            state: Expectation::Entry,
            indent,
            node,
            at: at as u32,
            count: 0,
            flags: 0,
            seen: 0,
            keys: 0,
        });
        Ok(())
    }

    /// Closes the innermost collection at the end of its last child. Omitted nodes become null.
    #[inline(always)]
    pub(super) fn close(&mut self) {
        let Some(frame) = self.frames.last().copied() else {
            return;
        };
        if frame.state != Expectation::Entry && frame.state != Expectation::Comma {
            self.close_entry();
        }
        let Some(frame) = self.frames.pop() else {
            return;
        };
        if frame.holder == FrameKind::Root {
            return;
        }
        let next = self.upcoming();
        let flags = frame.flags | keys::duplicate_flag(self, frame);
        if let Some(slot) = self.tree.nodes.get_mut(frame.node as usize) {
            slot.more = next;
            slot.end = self.end;
            slot.flags |= flags;
        }
        let first = self.tree.nodes.get_mut(frame.node as usize + 1);
        if let Some(first) = first.filter(|first| frame.keys != 0 && first.keeps_keys()) {
            first.more = frame.keys;
        }
    }

    /// Completes the current entry with nulls.
    pub(super) fn close_entry(&mut self) {
        let frame = self.top();
        match frame.state {
            Expectation::Value => self.push_empty(frame.at as usize),
            Expectation::Key => {
                self.empty_key(frame.at as usize);
                self.push_empty(frame.at as usize);
            }
            Expectation::Colon => self.push_empty(self.end as usize),
            Expectation::Entry | Expectation::Comma => {}
        }
        self.set(Expectation::Entry, frame.at as usize);
    }

    /// Records the first recoverable error.
    #[cold]
    pub(super) fn note(&mut self, error: Box<Error>) {
        if self.error.is_none() {
            self.error = Some(error);
        }
    }
}

/// A scalar that has been delimited.
#[derive(Clone, Copy, Debug)]
pub(super) struct ScalarToken {
    /// All its bytes.
    pub(super) span: (usize, usize),
    /// The indentation of a block scalar.
    pub(super) indent: usize,
    pub(super) style: Style,
    /// Any of [`LAZY`](super::arena::LAZY), [`JSON`](super::arena::JSON) and [`QUOTED`](super::arena::QUOTED).
    pub(super) flags: u16,
}

impl ScalarToken {
    #[inline(always)]
    pub(super) fn plain(start: usize, end: usize) -> Self {
        Self {
            span: (start, end),
            indent: 0,
            style: Style::Plain,
            flags: 0,
        }
    }

    /// Returns the start and length of the content, without quotes.
    #[inline(always)]
    pub(super) fn content(self) -> (usize, usize) {
        let quote = usize::from(self.flags & QUOTED != 0);
        (self.span.0 + quote, self.span.1 - self.span.0 - 2 * quote)
    }

    #[inline(always)]
    pub(super) fn slot(self) -> Slot {
        Slot {
            start: self.span.0 as u32,
            end: self.span.1 as u32,
            more: self.indent as u32,
            form: SlotKind::Scalar,
            style: self.style,
            flags: self.flags,
        }
    }
}
