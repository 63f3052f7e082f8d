//! Makes the unified diff of each object that a change affects.
//!
//! Lines are compared as they are, and shown with their secrets masked. So a diff says that a secret has changed, but not how.

mod marks;
mod print;

use std::fmt::Write as _;
use std::time::Instant;

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::budget::Budget;
use seaworthy_base::finding::{Action, ObjectChange, ObjectDiff};
use seaworthy_engine::fix::{LinePair, hunks};
use seaworthy_model::ObjectSet;
use seaworthy_model::change::{SetChange, SummaryEntry, identity};

use super::mask::STARS;
pub(super) use marks::SetMarks;
use print::{PrintedObject, is_chart_noise};

/// What a diff needs in addition to the objects.
#[derive(Clone, Copy)]
pub(super) struct DiffContext<'m> {
    /// Those of the old set, and those of the new one.
    pub(super) marks: [&'m SetMarks; 2],
    /// After this time, diffs are still correct but can be longer than necessary.
    pub(super) deadline: Instant,
}

/// Returns the changes with their diffs.
pub(super) fn with_diffs(
    change: SetChange<'_, '_>,
    mut entries: Vec<SummaryEntry>,
    context: DiffContext<'_>,
) -> Vec<ObjectChange> {
    let sets = [change.old, change.new];
    pair_generated(sets, &mut entries);
    let budget = Budget::with_steps(sets.into_iter().map(printable_bytes).sum());
    let with_diff = |SummaryEntry {
                         mut change,
                         indices,
                     }| {
        let print = |side: usize| match indices[side] {
            Some(index) => {
                PrintedObject::of(&sets[side].objects[index], context.marks[side], &budget)
            }
            None => Some(PrintedObject::default()),
        };
        let diff = match (print(0), print(1)) {
            _ if indices == [None, None] => ObjectDiff::Absent,
            (Some(old), Some(new)) if old.text == new.text => ObjectDiff::Empty,
            (Some(old), Some(new)) => ObjectDiff::Hunks(unified([&old, &new], context.deadline)),
            _ => ObjectDiff::TooLarge,
        };
        let is_from_chart = |index: usize| {
            let source = sets[1].objects[index].source;
            context.marks[1].get(source).is_from_chart
        };
        if indices[1].is_some_and(is_from_chart) {
            change.fields.retain(|field| !is_chart_noise(&field.path));
        }
        ObjectChange { diff, ..change }
    };
    let changes = entries.into_iter().map(with_diff);
    changes
        .filter(|it| it.action != Action::Rewritten || it.diff != ObjectDiff::Empty)
        .collect()
}

/// Aliases can make a short text stand for an endless one.
fn printable_bytes(set: &ObjectSet<'_>) -> usize {
    let texts = set.objects.chunk_by(|one, next| one.source == next.source);
    let written: usize = texts.map(|all| all[0].root.source_text().len()).sum();
    32 * 1024 + 16 * written
}

/// Compares a generated ConfigMap or Secret with the one that it succeeds, whose name has another hash.
fn pair_generated(sets: [&ObjectSet<'_>; 2], entries: &mut [SummaryEntry]) {
    let key = |side: usize, index: usize| {
        let [group, kind, namespace, name] = identity(&sets[side].objects[index]);
        let (stem, hash) = name.rsplit_once('-')?;
        // `encode` in kustomize's `api/hasher/hasher.go`.
        let is_hash = hash.len() == 10 && hash.chars().all(|c| "2456789bcdfghkmt".contains(c));
        (is_hash && matches!((group, kind), ("", "ConfigMap" | "Secret")))
            .then_some((kind, namespace, stem))
    };
    let mut removed = FxHashMap::default();
    for (at, entry) in entries.iter().enumerate() {
        if let [Some(old), None] = entry.indices {
            removed.extend(key(0, old).map(|key| (key, at)));
        }
    }
    for at in 0..entries.len() {
        if let [None, Some(new)] = entries[at].indices
            && let Some(earlier) = key(1, new).and_then(|key| removed.remove(&key))
        {
            entries[at].indices[0] = entries[earlier].indices[0].take();
        }
    }
}

/// The hunks. The header of each ends with the path of its first changed line.
fn unified(sides: [&PrintedObject; 2], deadline: Instant) -> String {
    let [old, new] = sides.map(|side| side.text.split_terminator('\n').collect::<Vec<_>>());
    let shown = sides.map(PrintedObject::shown_lines);
    let (mut text, mut parents) = (
        String::new(),
        [ParentKeys::default(), ParentKeys::default()],
    );
    let is_change = |pair: &LinePair| pair.contains(&None);
    for hunk in hunks(&old, &new, deadline) {
        let range = |side: usize| {
            let mut lines = hunk.iter().filter_map(|pair| pair[side]);
            let first = lines.next();
            first.map_or("0,0".to_owned(), |at| {
                format!("{},{}", at + 1, lines.count() + 1)
            })
        };
        let path = match hunk.iter().find(|pair| is_change(pair)) {
            Some([Some(at), _]) => parents[0].path(&shown[0], *at),
            Some([_, Some(at)]) => parents[1].path(&shown[1], *at),
            _ => String::new(),
        };
        // Writing to a string cannot fail.
        let _ = writeln!(text, "@@ -{} +{} @@{path}", range(0), range(1));
        for run in hunk.chunk_by(|one, next| is_change(one) == is_change(next)) {
            let lines = run.iter().filter_map(|pair| match *pair {
                [Some(at), Some(_)] if shown[0][at] != old[at] => Some((' ', &*shown[0][at])),
                [Some(_), Some(at)] => Some((' ', &*shown[1][at])),
                [Some(at), None] => Some(('-', &*shown[0][at])),
                [None, at] => Some(('+', &*shown[1][at?])),
            });
            // One side might not be rendered, so that only the other one shows that a field is secret.
            let fields = lines.clone().filter_map(|(_, line)| line.split_once(": "));
            let masked = fields.filter(|(_, value)| *value == STARS && is_change(&run[0]));
            let masked: FxHashSet<_> = masked.map(|(key, _)| key).collect();
            for (sign, line) in lines {
                let _ = match line.split_once(": ") {
                    Some((key, _)) if masked.contains(key) => {
                        writeln!(text, "{sign}{key}: {STARS}")
                    }
                    _ => writeln!(text, "{sign}{line}"),
                };
            }
        }
    }
    text
}

/// The keys above a line, each with its column. It only moves forward, so that all hunks together read a text once.
#[derive(Default)]
struct ParentKeys<'t> {
    keys: Vec<(usize, &'t str)>,
    next: usize,
}

impl<'t> ParentKeys<'t> {
    const MAX_CHARACTERS: usize = 200;

    /// A space and the keys with dots; empty at the top level.
    fn path(&mut self, lines: &'t [String], at: usize) -> String {
        for (index, line) in lines.iter().enumerate().take(at + 1).skip(self.next) {
            let content = line.trim_start_matches([' ', '-']);
            let column = line.len() - content.len();
            let is_closed = |(open, _): &mut (usize, _)| *open >= column && !content.is_empty();
            while self.keys.pop_if(is_closed).is_some() {}
            let key = content.trim_end_matches(['|', '-', '+', ' ']);
            let key = key.strip_suffix(':').filter(|_| index < at);
            self.keys.extend(key.map(|key| (column, key)));
        }
        self.next = at;
        let keys = self.keys.iter().enumerate();
        let path = keys.flat_map(|(depth, (_, key))| {
            let separator = if depth == 0 { ' ' } else { '.' };
            [separator].into_iter().chain(key.chars())
        });
        path.take(Self::MAX_CHARACTERS).collect()
    }
}
