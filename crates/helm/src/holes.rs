//! Decides whether output that lacks some parts would also be invalid YAML with them.

use std::collections::BTreeSet;
use std::ops::Range;

use seaworthy_yaml::Tree;

use super::context::Context;
use super::template::{CallFrame, SourceRole, TracedText};

/// The output of a template that has met something unknown.
pub(super) struct IncompleteOutput<'o, 'a> {
    pub context: &'o Context<'a>,
    pub frames: &'o [CallFrame],
    pub text: TracedText<'o>,
    /// The offsets in the template of the actions whose real output is not known.
    pub holes: &'o BTreeSet<u32>,
}

impl IncompleteOutput<'_, '_> {
    /// Whether no missing text can repair the error at an offset in a document.
    ///
    /// That is so if its line is invalid by itself, or if nothing is missing between the parent key and that line.
    pub(super) fn is_broken_at(&self, document: Range<usize>, at: usize) -> bool {
        self.context.heap.spend_bytes(document.len());
        let all = self.text.text[document].lines();
        let mut lines = all
            .rev()
            .filter(|line| !line.trim().is_empty() && !line.trim_start().starts_with('#'))
            .skip_while(|line| self.text.range_of(line).start > at);
        // The anchor of an alias can be in the missing text.
        let Some(line) = lines.next().filter(|line| !line.contains('*')) else {
            return false;
        };
        let depth = |line: &str| line.len() - line.trim_start().len();
        let parent = lines.find(|other| depth(other) < depth(line));
        // Other lines can be the content of a block scalar whose key is missing.
        if parent.is_some_and(|parent| !starts_with_key(parent)) {
            return false;
        }
        let is_invalid_alone = || {
            let tree = Tree::from_yaml(line);
            // A quote or a bracket can be closed in a later line.
            starts_with_key(line)
                && !line.contains(['"', '\'', '[', '{'])
                && tree.documents().any(|document| document.error().is_some())
        };
        self.is_known(line, line)
            && (is_invalid_alone() || parent.is_some_and(|parent| self.is_known(parent, line)))
    }

    /// Whether nothing is missing from the start of one line of the output to the end of another.
    fn is_known(&self, first: &str, last: &str) -> bool {
        let start = self.text.range_of(first.trim()).start;
        let end = self.text.range_of(last.trim()).end;
        let (Some((from, _)), Some((_, to))) =
            (self.template_line(start), self.template_line(end - 1))
        else {
            return false;
        };
        from <= to
            && self.holes.range(from..=to).next().is_none()
            && self.text.source_of(start..end).role != SourceRole::Gap
    }

    /// The start and the end of the line in the template that printed an offset, directly or through helpers.
    fn template_line(&self, at: usize) -> Option<(u32, u32)> {
        let segments = self.text.segments;
        let segment = segments.get(segments.partition_point(|one| one.end as usize <= at))?;
        let frame = |number: u32| self.frames.get((number as usize).checked_sub(1)?);
        let outermost = std::iter::successors(frame(segment.frame), |inner| frame(inner.parent));
        let source = outermost
            .last()
            .map_or_else(|| self.text.source_of(at..at + 1), |frame| frame.source);
        let file = self.context.chart.files.get(source.file as usize)?;
        let (before, after) = file
            .text
            .as_bytes()
            .split_at_checked(source.span.start as usize)?;
        let start = memchr::memrchr(b'\n', before).map_or(0, |end| end + 1);
        let end = before.len() + memchr::memchr(b'\n', after).unwrap_or(after.len());
        self.context.heap.spend_bytes(end - start);
        Some((start as u32, end as u32))
    }
}

/// Whether a line starts with `key:` or `- key:`.
fn starts_with_key(line: &str) -> bool {
    let mut words = line.split_whitespace().skip_while(|word| *word == "-");
    words.next().is_some_and(|word| word.ends_with(':'))
}
