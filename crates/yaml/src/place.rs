//! Uses the column of a block node to decide which collection it continues or opens.

use super::parser::{Expectation, FrameKind, ParseResult, Parser, PendingProperties, ScalarToken};

/// The maximum length of an implicit key, in characters.
pub(super) const KEY_LENGTH: usize = 1024;

/// The start of a node.
#[derive(Clone, Copy)]
pub(super) struct NodeStart {
    /// Its first byte, properties included.
    pub(super) start: usize,
    pub(super) column: i32,
    /// Whether the node can be a key: it is first on its line, or follows `- ` or `? `.
    pub(super) key: bool,
}

impl Parser<'_> {
    /// Ensures that the innermost collection is a mapping at this column that expects a key.
    #[inline(always)]
    pub(super) fn entry_of_mapping(&mut self, p: usize, column: i32) -> ParseResult<()> {
        let top = self.top();
        if top.holder == FrameKind::Mapping && top.indent == column {
            if top.state != Expectation::Entry {
                self.close_entry();
            }
            return Ok(());
        }
        self.new_mapping(p, column)
    }

    #[inline]
    fn new_mapping(&mut self, p: usize, column: i32) -> ParseResult<()> {
        let top = self.top();
        if top.indent < column {
            return self.open_block(FrameKind::Mapping, column, p);
        }
        if top.holder == FrameKind::Indentless {
            self.close();
            return self.entry_of_mapping(p, column);
        }
        if top.state == Expectation::Value {
            return Err(self.no_content(p));
        }
        Err(self.unexpected(p))
    }

    /// Opens a block collection as the expected node.
    #[inline]
    pub(super) fn open_block(
        &mut self,
        holder: FrameKind,
        column: i32,
        p: usize,
    ) -> ParseResult<()> {
        match self.top().state {
            Expectation::Value => {}
            Expectation::Key => return Err(self.collection_as_key(p)),
            _ => return Err(self.unexpected(p)),
        }
        self.fill();
        self.open(holder, column, p)
    }

    /// Closes the previous entry or opens a mapping for a key. `own` has the key's properties.
    #[inline(always)]
    pub(super) fn begin_key(
        &mut self,
        place: NodeStart,
        own: PendingProperties,
    ) -> ParseResult<()> {
        self.entry_of_mapping(place.start, place.column)?;
        self.count();
        if !own.is_none() {
            self.held = Some(own);
        }
        Ok(())
    }

    /// Checks that a node other than an implicit key is allowed here. Returns whether it is the key after `?`.
    #[inline(always)]
    pub(super) fn settle(&mut self, place: NodeStart, own: PendingProperties) -> ParseResult<bool> {
        let top = self.top();
        if place.key && place.column == top.indent {
            return Err(self.not_a_key(place.start));
        }
        if !matches!(top.state, Expectation::Value | Expectation::Key) {
            return Err(self.unexpected(place.start));
        }
        if !own.is_none() {
            self.add_properties(place.start, own)?;
        }
        Ok(top.state == Expectation::Key)
    }

    /// Adds a scalar after `settle`.
    #[inline(always)]
    pub(super) fn push_settled(&mut self, key: bool, scalar: ScalarToken) {
        self.fill();
        if key {
            self.push_key(scalar);
        } else {
            self.push_scalar(scalar);
        }
    }

    /// Like `settle`, for a flow collection.
    pub(super) fn settle_collection(
        &mut self,
        p: usize,
        place: NodeStart,
        own: PendingProperties,
    ) -> ParseResult<()> {
        if self.top().state == Expectation::Key {
            return Err(self.collection_as_key(p));
        }
        self.settle(place, own)?;
        Ok(())
    }

    /// Keeps the properties at the end of a line for the node that comes next.
    pub(super) fn wait(&mut self, place: NodeStart, own: PendingProperties) -> ParseResult<()> {
        let top = self.top();
        if place.key && place.column == top.indent {
            return Err(self.not_a_key(place.start));
        }
        if !matches!(top.state, Expectation::Value | Expectation::Key) {
            return Err(self.unexpected(place.start));
        }
        self.add_properties(place.start, own)
    }

    /// Adds to the properties of the node that comes next.
    fn add_properties(&mut self, p: usize, own: PendingProperties) -> ParseResult<()> {
        let mut held = self.held.unwrap_or_default();
        if !own.anchor.is_empty() && !held.anchor.is_empty()
            || !own.tag.is_empty() && !held.tag.is_empty()
        {
            return Err(self.unexpected(p));
        }
        if !own.anchor.is_empty() {
            held.anchor = own.anchor;
        }
        if !own.tag.is_empty() {
            held.tag = own.tag;
        }
        self.held = Some(held);
        Ok(())
    }

    /// Checks that an implicit key is on one line and within the length limit.
    pub(super) fn check_implicit_key(&self, place: NodeStart, colon: usize) -> ParseResult<()> {
        if !place.key {
            return Err(self.value_not_allowed(place.start, colon, place.key));
        }
        if memchr::memchr(b'\n', &self.bytes[place.start..colon]).is_some() {
            return Err(if place.column == self.top().indent {
                self.not_a_key(place.start)
            } else {
                self.value_not_allowed(place.start, colon, place.key)
            });
        }
        self.check_key_length(place, colon)
    }

    pub(super) fn check_key_length(&self, place: NodeStart, colon: usize) -> ParseResult<()> {
        let characters = self.text[place.start..colon].chars().count();
        if characters <= KEY_LENGTH {
            return Ok(());
        }
        Err(if place.column == self.top().indent {
            self.not_a_key(place.start)
        } else {
            self.value_not_allowed(place.start, colon, place.key)
        })
    }
}
