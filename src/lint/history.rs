//! For `--since` and `--diff-base`: keeps the sets of the earlier commit, and compares each set of today with its own.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::finding::{Action, Changes, ObjectChange, ObjectName};
use seaworthy_model::ObjectSet;
use seaworthy_model::change::Previous;
use seaworthy_project::source::SourceKind;

use super::file_set::{FileSet, GroupedBy};
use super::snapshot::{
    ReadToday, Snapshot, chart_variant, first_file, identity_hashes, incomplete_parts,
    rendered_objects,
};
use super::{Input, PlaceOf};

/// The group of the rules that report only if there is an earlier commit.
pub(super) const RULE_GROUP: &str = "changes";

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

    /// Records a set, or compares it with its previous version. `alternatives` are its parts, if they are not applied together.
    pub(super) fn visit<'t>(
        &'t self,
        file_set: &FileSet,
        inputs: &[Input],
        set: &ObjectSet<'t>,
        alternatives: &[ObjectSet<'t>],
        place: &PlaceOf<'_>,
    ) {
        match self {
            Self::None => {}
            _ if file_set.is_remote() => {}
            Self::Recording(sets) => {
                let snapshot = Snapshot::new(file_set, inputs, set, place);
                sets.lock()
                    .unwrap_or_else(PoisonError::into_inner)
                    .push(snapshot);
            }
            Self::Comparing(past) => past.compare(file_set, inputs, set, alternatives),
        }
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
            past.add(
                &snapshot.name,
                snapshot.grouped_by,
                empty.change().map(|change| change.summary(|_| true)),
            );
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
        if is_unchanged
            || set.is_unbuilt
            || snapshot.is_some_and(|old| old.grouped_by == GroupedBy::Unbuilt)
        {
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
        self.add(
            &file_set.name,
            file_set.grouped_by,
            set.change().map(|change| change.summary(is_new)),
        );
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

    fn add(&self, name: &Arc<str>, grouped_by: GroupedBy, objects: Option<Vec<ObjectChange>>) {
        let mut objects = objects.unwrap_or_default();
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

    fn still_deployed(&self) -> MutexGuard<'_, FxHashSet<ObjectName>> {
        self.still_deployed
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
    }

    fn changes(&self) -> MutexGuard<'_, Changes> {
        self.changes.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
