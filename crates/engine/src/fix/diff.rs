//! Compares two texts. The only module that names `similar`.

use std::time::{Duration, Instant};

use seaworthy_base::span::Span;
use similar::TextDiff;

use super::TextReplacement;

/// After this time the comparison settles for longer edits with the same result.
const TIMEOUT: Duration = Duration::from_secs(2);

/// Returns the edits that turn `old` into `new`, in order: one for each run of changed lines, narrowed to whole words.
#[must_use]
pub fn difference(old: &str, new: &str) -> Vec<TextReplacement> {
    // Most of a large text is unchanged, and each compared line takes 50 bytes.
    let skipped = common(lines(old).map(str::as_bytes), lines(new).map(str::as_bytes));
    let (old, new) = (&old[skipped..], &new[skipped..]);
    let end = common(
        lines(old).rev().map(str::as_bytes),
        lines(new).rev().map(str::as_bytes),
    );
    let (old, new) = (&old[..old.len() - end], &new[..new.len() - end]);
    let (old_lines, new_lines): (Vec<_>, Vec<_>) = (lines(old).collect(), lines(new).collect());
    let operations = similar::capture_diff_slices_deadline(
        similar::Algorithm::Myers,
        &old_lines,
        &new_lines,
        Some(Instant::now() + TIMEOUT),
    );
    let (old_starts, new_starts) = (starts(&old_lines), starts(&new_lines));
    let (mut edits, mut old_line, mut new_line) = (Vec::new(), 0, 0);
    let is_equal = |operation: &similar::DiffOp| operation.tag() == similar::DiffTag::Equal;
    for run in operations.chunk_by(|one, next| is_equal(one) == is_equal(next)) {
        let (start, new_start) = (old_starts[old_line], new_starts[new_line]);
        old_line += run
            .iter()
            .map(|operation| operation.old_range().len())
            .sum::<usize>();
        new_line += run
            .iter()
            .map(|operation| operation.new_range().len())
            .sum::<usize>();
        let (old, new) = (
            &old[start..old_starts[old_line]],
            &new[new_start..new_starts[new_line]],
        );
        if old != new {
            let prefix = common(split_words(old), split_words(new));
            let suffix = common(
                split_words(&old[prefix..]).rev(),
                split_words(&new[prefix..]).rev(),
            );
            let start = skipped + start;
            let span = Span::new(start + prefix, start + old.len() - suffix);
            edits.push((span, new[prefix..new.len() - suffix].to_owned()));
        }
    }
    edits
}

/// Returns a patch for one file, as `git apply` and `patch -p1` read it.
#[must_use]
pub fn unified_diff(path: &str, old: &str, new: &str) -> String {
    let diff = TextDiff::configure().timeout(TIMEOUT).diff_lines(old, new);
    diff.unified_diff()
        .header(&format!("a/{path}"), &format!("b/{path}"))
        .to_string()
}

/// A line of a diff: its index in the old text and in the new one. A changed line has only one of them.
pub type LinePair = [Option<usize>; 2];

/// Returns the changed lines in groups, with three lines of context. After the deadline, it settles for larger groups.
#[must_use]
pub fn hunks(old: &[&str], new: &[&str], deadline: Instant) -> Vec<Vec<LinePair>> {
    let operations =
        similar::capture_diff_slices_deadline(similar::Algorithm::Myers, old, new, Some(deadline));
    let pairs = |group: Vec<similar::DiffOp>| {
        let changes = group.iter().flat_map(|one| one.iter_changes(old, new));
        changes.map(|it| [it.old_index(), it.new_index()]).collect()
    };
    let groups = similar::group_diff_ops(operations, 3);
    groups.into_iter().map(pairs).collect()
}

fn lines(text: &str) -> impl DoubleEndedIterator<Item = &str> {
    text.split_inclusive('\n')
}

/// Returns the offset of each line, and the length of the text.
fn starts(lines: &[&str]) -> Vec<usize> {
    let ends = lines.iter().scan(0, |end, line| {
        *end += line.len();
        Some(*end)
    });
    std::iter::once(0).chain(ends).collect()
}

/// Splits a text into words and single separators. CRLF stays whole: editors have no position inside it.
fn split_words(text: &str) -> impl DoubleEndedIterator<Item = &[u8]> {
    let is_word = |byte: &u8| !b" \t\r\n:,[]{}".contains(byte);
    text.as_bytes()
        .chunk_by(move |one, next| is_word(one) && is_word(next) || [*one, *next] == *b"\r\n")
}

/// Returns the number of bytes in the words that both start with.
fn common<'t>(one: impl Iterator<Item = &'t [u8]>, other: impl Iterator<Item = &'t [u8]>) -> usize {
    one.zip(other)
        .take_while(|(one, other)| one == other)
        .map(|(word, _)| word.len())
        .sum()
}
