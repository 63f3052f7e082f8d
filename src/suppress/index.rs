//! Finds the directives near a location, so that a file with many suppressions takes linear time.

use rustc_hash::FxHashMap;
use seaworthy_base::span::{Location, SourceId};

use super::{Directive, DirectiveScope};

/// The size of a block, in bytes.
const BLOCK: u32 = 1024;
/// A larger scope is listed once for its whole file.
const MAX_SCOPE: usize = 64 * 1024;

/// Upper limit for the directives that each finding is compared with. Further ones suppress nothing.
const MAX_PER_BLOCK: usize = 256;

/// The indexes of directives, by the blocks of text that they apply to. `None` is the whole file.
#[derive(Debug)]
pub struct DirectiveIndex(FxHashMap<(SourceId, Option<u32>), Vec<usize>>);

impl DirectiveIndex {
    /// Indexes the directives of a set.
    #[must_use]
    pub fn new(directives: &[Directive]) -> Self {
        let mut blocks = FxHashMap::<_, Vec<_>>::default();
        for (index, directive) in directives.iter().enumerate() {
            let mut add = |block| {
                blocks
                    .entry((directive.location.source, block))
                    .or_default()
                    .push(index)
            };
            match directive.scope {
                DirectiveScope::Bytes(span) if span.len() <= MAX_SCOPE => (span.start / BLOCK
                    ..=span.end / BLOCK)
                    .map(Some)
                    .for_each(add),
                _ => add(None),
            }
        }
        blocks
            .values_mut()
            .for_each(|directives| directives.truncate(MAX_PER_BLOCK));
        Self(blocks)
    }

    /// Returns the sorted indexes of the directives that might apply to one of the locations.
    #[must_use]
    pub fn near(&self, locations: &[Location]) -> Vec<usize> {
        let blocks = locations
            .iter()
            .flat_map(|at| [(at.source, None), (at.source, Some(at.span.start / BLOCK))]);
        let mut found: Vec<_> = blocks
            .filter_map(|block| self.0.get(&block))
            .flatten()
            .copied()
            .collect();
        found.sort_unstable();
        found.dedup();
        found
    }
}
