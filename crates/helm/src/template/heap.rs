//! The memory and the work budget of one rendering.
//!
//! Templates share and change maps freely, and can build cycles. All values therefore live in one arena that is freed as a whole.

use std::cell::{Cell, RefCell};
use std::ops::Range;

use bumpalo::Bump;
pub(super) use bumpalo::collections::Vec as HeapVec;

use super::text::{TextBuilder, TextSource, TracedText};
use super::value::{GoData, GoMap, GoMapEntry, GoValue, List, ListKind, MapKind, Str};
use super::variation::Variation;
use seaworthy_base::budget::{BYTES_PER_STEP, Budget, OverBudget};

/// Upper limits for one rendering, however large its budget is.
const MAX_STEPS: usize = 20_000_000;
const MAX_BYTES: usize = 256 << 20;
/// Upper limit for the nesting of values.
pub(super) const MAX_DEPTH: usize = 200;

#[derive(Debug)]
pub(crate) struct Heap {
    bump: Bump,
    /// The greatest variation of the values that the current operand has read.
    pub(super) variation: Cell<Variation>,
    steps: Cell<usize>,
    max_steps: usize,
}

impl Heap {
    /// Creates a heap that is exhausted no later than `budget`. Call [`Self::charge`] at the end.
    pub(crate) fn within(budget: &Budget) -> Self {
        Self {
            bump: Bump::new(),
            steps: Cell::new(0),
            variation: Cell::default(),
            max_steps: budget.left().steps.min(MAX_STEPS),
        }
    }

    /// Counts work. Returns whether the rendering is still within its limits.
    pub(crate) fn spend(&self, steps: usize) -> bool {
        self.steps.set(self.steps.get().saturating_add(steps));
        !self.is_exhausted()
    }

    pub(crate) fn spend_bytes(&self, bytes: usize) -> bool {
        self.spend(1 + bytes / BYTES_PER_STEP)
    }

    /// Counts one step of a recursion over values.
    pub(crate) fn descend(&self, depth: usize) -> bool {
        self.spend(if depth > MAX_DEPTH { MAX_STEPS } else { 1 })
    }

    /// Counts a walk over all of a value. If this succeeds, the value is finite and can be walked without further checks.
    pub(crate) fn spend_walk(&self, value: GoValue<'_>, depth: usize) -> bool {
        self.vary(value.source.variation);
        self.descend(depth)
            && match value.data {
                GoData::Str(text) | GoData::Bytes(text) => self.spend_bytes(text.text.len()),
                GoData::List(list) => list
                    .items
                    .iter()
                    .all(|item| self.spend_walk(*item, depth + 1)),
                GoData::Map(map) => map.entries().iter().all(|entry| {
                    self.spend_bytes(entry.key.len()) && self.spend_walk(entry.value, depth + 1)
                }),
                _ => true,
            }
    }

    /// Charges the work so far to the budget that the heap was created with.
    pub(crate) fn charge(&self, budget: &Budget) -> Result<(), OverBudget> {
        budget.spend(if self.is_exhausted() {
            MAX_STEPS
        } else {
            self.steps.get()
        })
    }

    pub(crate) fn is_exhausted(&self) -> bool {
        self.steps.get() > self.max_steps || self.bump.allocated_bytes() > MAX_BYTES
    }

    pub(crate) fn alloc_str(&self, text: &str) -> &str {
        self.bump.alloc_str(text)
    }

    pub(crate) fn str<'a>(&'a self, text: &'a str, source: TextSource) -> GoValue<'a> {
        GoData::Str(self.bump.alloc(Str {
            text,
            segments: &[],
        }))
        .at(source)
    }

    /// A copy of a string that has no source.
    pub(crate) fn string(&self, text: &str) -> GoValue<'_> {
        self.str(self.alloc_str(text), TextSource::default())
    }

    pub(crate) fn bytes<'a>(&'a self, text: &'a str, source: TextSource) -> GoValue<'a> {
        GoData::Bytes(self.bump.alloc(Str {
            text,
            segments: &[],
        }))
        .at(source)
    }

    pub(super) fn text(&self, built: &TextBuilder) -> GoValue<'_> {
        if !self.spend_bytes(if built.is_full() {
            usize::MAX
        } else {
            built.size()
        }) {
            return self.string("");
        }
        let (text, segments) = (
            self.alloc_str(&built.text),
            &*self.bump.alloc_slice_copy(&built.segments),
        );
        GoData::Str(self.bump.alloc(Str { text, segments }))
            .at(built.as_text().source_of(0..text.len()))
    }

    pub(super) fn slice<'a>(&'a self, text: &TracedText<'a>, range: Range<usize>) -> GoValue<'a> {
        if text.segments.is_empty() && !range.is_empty() {
            let source = TextSource {
                is_verbatim: text.source.is_verbatim,
                ..text.source_of(range.clone())
            };
            return self.str(&text.text[range], source);
        }
        if range.is_empty() {
            return self.str("", text.source.derived());
        }
        if range.len() == text.text.len() {
            return GoData::Str(self.bump.alloc(Str {
                text: text.text,
                segments: text.segments,
            }))
            .at(text.source);
        }
        let mut out = TextBuilder::default();
        out.push_range(text, range);
        self.text(&out)
    }

    /// A list. It ends early if the budget runs out.
    pub(crate) fn list<'a>(
        &'a self,
        kind: ListKind,
        items: impl IntoIterator<Item = GoValue<'a>>,
    ) -> GoData<'a> {
        let items: Vec<_> = items.into_iter().take_while(|_| self.spend(8)).collect();
        let items = if self.is_exhausted() {
            &[]
        } else {
            &*self.bump.alloc_slice_copy(&items)
        };
        GoData::List(self.bump.alloc(List { kind, items }))
    }

    /// Creates a map. If a key repeats, the last entry is kept.
    pub(crate) fn map<'a>(
        &'a self,
        kind: MapKind,
        entries: impl IntoIterator<Item = GoMapEntry<'a>>,
    ) -> &'a GoMap<'a> {
        let mut entries = HeapVec::from_iter_in(entries, &self.bump);
        self.spend(entries.len());
        if !entries.is_sorted_by(|a, b| a.key < b.key) {
            entries.reverse();
            entries.sort_by_key(|entry| entry.key);
            entries.dedup_by_key(|entry| entry.key);
        }
        self.bump.alloc(GoMap {
            kind: Cell::new(kind),
            heap: self,
            is_incomplete: Cell::new(false),
            key: Cell::new(None),
            is_copy: Cell::new(false),
            entries: RefCell::new(entries),
        })
    }

    pub(crate) fn empty_map(&self) -> &GoMap<'_> {
        self.map(MapKind::Any, [])
    }

    /// A map whose keys have no source.
    pub(crate) fn object<'a>(
        &'a self,
        kind: MapKind,
        fields: impl IntoIterator<Item = (&'a str, GoValue<'a>)>,
    ) -> GoValue<'a> {
        self.map(
            kind,
            fields
                .into_iter()
                .map(|(key, value)| GoMapEntry::new(key, value)),
        )
        .into()
    }

    /// A copy that shares no map with the original. The value must be finite.
    pub(crate) fn deep_copy<'a>(&'a self, value: GoValue<'a>) -> GoValue<'a> {
        match value.data {
            _ if self.is_exhausted() => GoValue::default(),
            GoData::List(list) if !list.items.is_empty() => self
                .list(
                    list.kind,
                    list.items.iter().map(|item| self.deep_copy(*item)),
                )
                .at(value.source),
            GoData::Map(map) => GoData::Map(self.copy_map(map)).at(value.source),
            _ => value,
        }
    }

    pub(crate) fn copy_map<'a>(&'a self, map: &GoMap<'a>) -> &'a GoMap<'a> {
        let copy = self.map(
            map.kind.get(),
            map.entries().iter().map(|entry| GoMapEntry {
                value: self.deep_copy(entry.value),
                ..*entry
            }),
        );
        copy.is_incomplete.set(map.is_incomplete.get());
        copy.key.set(map.key.get());
        copy.is_copy
            .set(map.key.get().is_some() || map.get("Template").is_some());
        copy
    }
}
