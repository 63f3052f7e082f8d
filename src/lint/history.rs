//! For `--since` and `--diff-base`: keeps the sets of the earlier commit, and compares each set of today with its own.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::{Duration, Instant};

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::finding::{Action, Changes, ObjectName};
use seaworthy_model::change::{Previous, SetChange};
use seaworthy_model::{Object, ObjectSet};
use seaworthy_project::source::SourceKind;

use super::diff::{DiffContext, SetMarks, with_diffs};
use super::file_set::{FileSet, GroupedBy};
use super::snapshot::{
    ReadToday, Snapshot, chart_variant, first_file, identity_hashes, incomplete_parts,
    rendered_objects,
};
use super::source_map::SourceMap;
use super::{Input, Linter, PlaceOf};

/// The group of the rules that report only if there is an earlier commit.
pub(super) const RULE_GROUP: &str = "changes";

/// How long all sets together can search for the shortest diffs.
const DIFF_TIME: Duration = Duration::from_secs(20);

/// The way in which a run uses the earlier commit.
#[derive(Debug, Default)]
pub(super) enum History {
    #[default]
    None,
    /// This run checks the earlier commit.
    Recording(Mutex<Vec<Snapshot>>),
    Comparing(Box<BaseSets>),
}

/// The sets of the earlier commit.
#[derive(Debug, Default)]
pub(super) struct BaseSets {
    sets: Vec<Snapshot>,
    by_name: FxHashMap<Arc<str>, Vec<usize>>,
    /// The sets whose first file no longer exists, each with whether a set of today continues it.
    gone: FxHashMap<usize, AtomicBool>,
    /// The files that renderings used.
    consumed: FxHashSet<Arc<str>>,
    /// The objects that were rendered.
    deployed: FxHashSet<ObjectName>,
    /// The objects that are rendered today.
    still_deployed: Mutex<FxHashSet<ObjectName>>,
    fixed_size_classes: Arc<FxHashSet<String>>,
    changes: Mutex<Changes>,
    diff_deadline: OnceLock<Instant>,
}

impl Linter<'_> {
    /// Records a set, or compares it with its previous version. `alternatives` are its parts, if they are not applied together.
    pub(super) fn visit_history<'t>(
        &'t self,
        file_set: &FileSet,
        inputs: &[Input],
        [set, written]: [&ObjectSet<'t>; 2],
        alternatives: &[ObjectSet<'t>],
        (place, map): (&PlaceOf<'_>, &SourceMap<'_>),
    ) {
        let marks = || {
            self.makes_diffs
                .then(|| SetMarks::of([set, written], inputs, map))
        };
        match &self.history {
            History::None => {}
            _ if file_set.is_remote() => {}
            History::Recording(sets) => {
                let snapshot = Snapshot::new(file_set, inputs, set, place, marks());
                sets.lock()
                    .unwrap_or_else(PoisonError::into_inner)
                    .push(snapshot);
            }
            History::Comparing(past) => past.compare(file_set, inputs, set, alternatives, &marks),
        }
    }
}

impl History {
    /// Whether the run compares two revisions.
    pub(super) fn is_enabled(&self) -> bool {
        !matches!(self, Self::None)
    }

    /// Ends the recording.
    pub(super) fn start_comparing(&mut self, read: &ReadToday<'_>) {
        let Self::Recording(sets) = std::mem::take(self) else {
            return;
        };
        let mut past = BaseSets {
            sets: sets.into_inner().unwrap_or_else(PoisonError::into_inner),
            ..BaseSets::default()
        };
        past.sets.sort_by(|one, other| {
            (&one.name, &one.first_file).cmp(&(&other.name, &other.first_file))
        });
        let mut classes: FxHashMap<String, bool> = FxHashMap::default();
        for (index, set) in past.sets.iter_mut().enumerate() {
            past.by_name
                .entry(set.name.clone())
                .or_default()
                .push(index);
            past.deployed.extend(set.deployed.drain(..));
            past.consumed.extend(set.consumed.drain(..));
            if read(&set.first_file).is_none() {
                past.gone.insert(index, AtomicBool::new(false));
            }
            for (name, is_fixed) in set.look_up_manifests(read) {
                *classes.entry(name).or_insert(true) &= is_fixed;
            }
        }
        classes.retain(|_, is_fixed| *is_fixed);
        past.fixed_size_classes = Arc::new(classes.into_keys().collect());
        *self = Self::Comparing(Box::new(past));
    }

    /// Returns the changes of all sets. Call it after they were visited.
    pub(super) fn take_changes(&self) -> Option<Changes> {
        let Self::Comparing(past) = self else {
            return None;
        };
        let ended = past
            .gone
            .iter()
            .filter(|(_, is_continued)| !is_continued.load(Ordering::Relaxed));
        for snapshot in ended
            .map(|(&index, _)| &past.sets[index])
            .filter(|set| set.grouped_by != GroupedBy::Unbuilt)
        {
            let empty = ObjectSet::default();
            empty.compare_with(snapshot.restore(&empty, |_| true));
            let none = SetMarks::default();
            let marks = snapshot.marks.as_ref().map(|old| [old, &none]);
            let set = (&snapshot.name, snapshot.grouped_by, &*snapshot.variant);
            if let Some(change) = empty.change() {
                past.add(set, change, &|_| true, marks);
            }
        }
        let mut changes = std::mem::take(&mut *past.changes());
        // If the build failed before, its files formed a directory. Removing a duplicate there deletes nothing.
        let deployed = past.still_deployed();
        for (name, objects) in &mut changes.sets {
            let mut before = past.by_name.get(name).into_iter().flatten().peekable();
            if before.peek().is_some()
                && before.all(|&index| past.sets[index].grouped_by == GroupedBy::Directory)
            {
                objects.retain(|change| {
                    change.action != Action::Deleted || !deployed.contains(&change.object)
                });
            }
        }
        // The sets of a chart have one name, and finish in any order.
        for objects in changes.sets.values_mut() {
            objects.sort_by(|one, other| one.variant.cmp(&other.variant));
        }
        Some(changes)
    }
}

impl BaseSets {
    fn compare<'t>(
        &'t self,
        file_set: &FileSet,
        inputs: &[Input],
        set: &ObjectSet<'t>,
        alternatives: &[ObjectSet<'t>],
        marks: &dyn Fn() -> Option<SetMarks>,
    ) {
        self.still_deployed().extend(rendered_objects(set));
        let snapshot = self.counterpart(file_set, set);
        let mut unknown = incomplete_parts(file_set, inputs, set);
        self.changes().has_gaps |= !unknown.is_empty();
        let before = snapshot.map(|old| &old.incomplete_parts);
        unknown = before.map(|before| before ^ &unknown).unwrap_or(unknown);
        self.changes()
            .unknown
            .extend(unknown.into_iter().map(|(name, _)| name));
        // A base that loses its last overlay becomes a set of its own, but is not deployed.
        let is_unchanged = snapshot.map_or_else(
            || self.consumed.contains(&first_file(file_set, inputs)),
            |old| old.is_same(inputs, set),
        );
        let was_unbuilt = snapshot.is_some_and(|old| old.grouped_by == GroupedBy::Unbuilt);
        if is_unchanged || set.is_unbuilt || was_unbuilt {
            match snapshot.filter(|_| !is_unchanged && set.is_unbuilt != was_unbuilt) {
                Some(_) if was_unbuilt => self.withhold(&file_set.name, set.objects.iter()),
                Some(old) => {
                    let old = old.restore(set, |_| true);
                    self.withhold(&file_set.name, old.set.objects.iter());
                }
                None => {}
            }
            return;
        }
        let previous = |keeps: &dyn Fn(&str) -> bool| Previous {
            fixed_size_classes: self.fixed_size_classes.clone(),
            ..snapshot
                .map(|old| old.restore(set, keeps))
                .unwrap_or_default()
        };
        // A file that a rendering starts or stops to use is listed with that rendering, not with its directory.
        let written = &inputs[..file_set.sources.len()];
        let consumed = written
            .iter()
            .filter(|input| input.kind != SourceKind::Manifest && file_set.parts.is_empty());
        let consumed: FxHashSet<&str> = consumed.map(|input| &*input.path).collect();
        set.compare_with(previous(&|path| !consumed.contains(path)));
        let is_new = |index: usize| {
            written
                .get(set.objects[index].source.0 as usize)
                .is_none_or(|input| !self.consumed.contains(&input.path))
        };
        if let Some(change) = set.change() {
            let (none, new) = (SetMarks::default(), marks());
            let old = snapshot.and_then(|old| old.marks.as_ref()).unwrap_or(&none);
            let set = (
                &file_set.name,
                file_set.grouped_by,
                &*chart_variant(file_set),
            );
            self.add(set, change, &is_new, new.as_ref().map(|new| [old, new]));
        }
        for alternative in alternatives {
            let objects = alternative.objects.iter();
            let paths: FxHashSet<_> = objects
                .map(|it| &*inputs[it.source.0 as usize].path)
                .collect();
            if !paths.is_empty() {
                alternative.compare_with(previous(&|path| paths.contains(path)));
            }
        }
    }

    /// The set of the same directory, or else one that was moved here.
    fn counterpart(&self, file_set: &FileSet, set: &ObjectSet<'_>) -> Option<&Snapshot> {
        let variant = chart_variant(file_set);
        let named = self
            .by_name
            .get(&file_set.name)
            .into_iter()
            .flatten()
            .copied()
            .filter(|&index| self.sets[index].variant == variant);
        let is_directory = |grouped_by| grouped_by == GroupedBy::Directory;
        let own = identity_hashes(set);
        // A chart and what Argo CD deploys from its directory have the same name.
        let same = named
            .clone()
            .filter(|&index| {
                is_directory(self.sets[index].grouped_by) == is_directory(file_set.grouped_by)
            })
            .max_by_key(|&index| {
                let old = &self.sets[index];
                (
                    old.grouped_by == file_set.grouped_by,
                    old.identities.intersection(&own).count(),
                )
            });
        let index = same.or_else(|| {
            let moved = self.gone.keys().copied().filter(|&index| {
                is_directory(self.sets[index].grouped_by) == is_directory(file_set.grouped_by)
            });
            let likeness = |index: usize| {
                let old = &self.sets[index];
                // If several overlays of one base moved, take the most similar name.
                let same_end = old
                    .name
                    .bytes()
                    .rev()
                    .zip(file_set.name.bytes().rev())
                    .take_while(|(a, b)| a == b)
                    .count();
                (old.identities.intersection(&own).count(), same_end, index)
            };
            let (shared, _, index) = named
                .filter(|_| !set.rendered.is_empty())
                .chain(moved)
                .map(likeness)
                .max()?;
            (shared > 0).then_some(index)
        })?;
        if let Some(is_continued) = self.gone.get(&index) {
            is_continued.store(true, Ordering::Relaxed);
        }
        self.sets.get(index)
    }

    /// Lists the changes of a set. They get diffs if there are the `marks` of both sides.
    fn add(
        &self,
        (name, grouped_by, variant): (&Arc<str>, GroupedBy, &str),
        change: SetChange<'_, '_>,
        is_new: &dyn Fn(usize) -> bool,
        marks: Option<[&SetMarks; 2]>,
    ) {
        self.withhold(name, change.uncertain());
        let entries = change.summary(is_new);
        let mut objects = match marks {
            Some(marks) => {
                let deadline = *self
                    .diff_deadline
                    .get_or_init(|| Instant::now() + DIFF_TIME);
                with_diffs(change, entries, DiffContext { marks, deadline })
            }
            None => {
                let changes = entries.into_iter().map(|entry| entry.change);
                changes
                    .filter(|it| it.action != Action::Rewritten)
                    .collect()
            }
        };
        for object in &mut objects {
            variant.clone_into(&mut object.variant);
        }
        match grouped_by {
            // They are listed with the cluster that they are in.
            GroupedBy::RemoteChange => objects.retain(|change| !change.is_deployer),
            // Deleting a stray copy of an object does not delete the one that is rendered.
            GroupedBy::Directory => objects.retain(|change| {
                change.action != Action::Deleted || !self.deployed.contains(&change.object)
            }),
            _ => {}
        }
        self.changes()
            .sets
            .entry(name.clone())
            .or_default()
            .extend(objects);
    }

    fn withhold<'o, 't: 'o>(&self, set: &Arc<str>, objects: impl Iterator<Item = &'o Object<'t>>) {
        for name in objects.map(Object::full_name) {
            let mut changes = self.changes();
            changes
                .withheld
                .entry(set.clone())
                .or_default()
                .insert(name);
        }
    }

    fn still_deployed(&self) -> MutexGuard<'_, FxHashSet<ObjectName>> {
        self.still_deployed
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
    }

    fn changes(&self) -> MutexGuard<'_, Changes> {
        self.changes.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
