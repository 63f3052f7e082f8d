//! Finds values that Go has printed in its own notation: `map[a:b]` and `1e+06`.
//!
//! Only the output shows them, because a template can also hash such a text, or convert it back.

use std::ops::Range;

use rustc_hash::FxHashSet;
use seaworthy_yaml::{Node, Tree};

use super::{MAX_MISTAKES, TemplateMistake, TemplateMistakeKind};
use crate::context::Context;
use crate::template::{CallFrame, SourceRole, TextBuilder, TextSource};

/// The search in the output of one rendering.
pub(crate) struct PrintedMistakes<'p, 'a> {
    context: &'p Context<'a>,
    frames: &'p [CallFrame],
    /// The templates and values of charts that others maintain.
    foreign: Option<FxHashSet<&'a str>>,
    pub found: Vec<TemplateMistake>,
}

impl<'p, 'a> PrintedMistakes<'p, 'a> {
    pub(crate) fn new(context: &'p Context<'a>, frames: &'p [CallFrame]) -> Self {
        Self {
            context,
            frames,
            foreign: None,
            found: Vec::new(),
        }
    }

    /// Searches one document: the segments of `out` from `first` on, which start at the offset `start`.
    pub(crate) fn search(&mut self, out: &TextBuilder, first: usize, start: usize) {
        let (mut from, mut strings) = (start, None);
        for segment in &out.segments[first..] {
            let range = std::mem::replace(&mut from, segment.end as usize)..segment.end as usize;
            let text = out.text.get(range.clone()).unwrap_or_default();
            let Some(kind) = notation(text, segment.source) else {
                continue;
            };
            if self.found.len() == MAX_MISTAKES || !self.context.heap.spend(MAX_MISTAKES) {
                return;
            }
            // Outside a string, YAML reads `1e+06` as the number that was meant.
            let strings = strings.get_or_insert_with(|| self.strings(&out.text[start..]));
            let at = range.start - start;
            let next = strings.partition_point(|string| string.end <= at);
            if strings.get(next).is_some_and(|string| string.contains(&at)) {
                self.add(kind, segment.frame, segment.source);
            }
        }
    }

    /// The ranges of the strings in a document, in order.
    fn strings(&self, document: &str) -> Vec<Range<usize>> {
        self.context.heap.spend(document.len() / 4);
        let tree = Tree::from_yaml(document);
        let roots = tree.documents().filter_map(|document| document.root());
        roots
            .flat_map(Node::scalars_within)
            .filter(|scalar| scalar.is_str())
            .map(|scalar| scalar.span().range())
            .collect()
    }

    fn add(&mut self, kind: TemplateMistakeKind, frame: u32, source: TextSource) -> Option<()> {
        let (context, chart) = (self.context, self.context.chart);
        let action = self.frames.get((frame as usize).checked_sub(1)?)?;
        let mistake = TemplateMistake {
            kind,
            place: context.locate(action.source)?,
            value: context
                .locate(source)
                .filter(|_| source.role == SourceRole::Value),
        };
        let foreign = self.foreign.get_or_insert_with(|| {
            let packages = chart.packages().into_iter();
            let files = packages
                .filter(|(_, is_maintained)| !is_maintained)
                .flat_map(|(package, _)| {
                    let files = package.templates.values();
                    let files = files.chain(package.other_files.values());
                    let values = package.values.iter().flat_map(|layer| &layer.path);
                    files.map(|&file| &chart.files[file].path).chain(values)
                });
            files.map(|path| &**path).collect()
        });
        let mut places = std::iter::once(&mistake.place).chain(&mistake.value);
        if places.any(|place| !foreign.contains(&*place.path)) && !self.found.contains(&mistake) {
            self.found.push(mistake);
        }
        Some(())
    }
}

/// The notation of a segment. A string that was written this way is a verbatim copy, and so does not count.
fn notation(text: &str, source: TextSource) -> Option<TemplateMistakeKind> {
    if source.is_verbatim || source.role < SourceRole::Template || text.len() > 32 {
        return None;
    }
    let text = text.trim_matches(['"', '\'']);
    if matches!(text, "map[" | "map[]") {
        return Some(TemplateMistakeKind::GoText);
    }
    let (digits, exponent) = text.trim_start_matches('-').split_once("e+")?;
    let exponent: usize = exponent.parse().ok()?;
    let is_integer = digits.parse::<f64>().is_ok() && digits.len() <= exponent.saturating_add(2);
    // A number that is written with an exponent is shorter than its digits.
    (source.role == SourceRole::Value && is_integer && source.span.len() > exponent)
        .then_some(TemplateMistakeKind::Exponent)
}
