//! What is applied together: what kustomizations list, and the folders that GitOps controllers are told to apply.

mod bases;
mod folders;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use folders::{Folder, folders};
use rustc_hash::{FxHashMap, FxHashSet};

use crate::manifest::{Delivered, Delivery, ValuesFiles};
use crate::source::{Generated, Listing, Transform, absolute};
use crate::span::{Location, SourceId};
use crate::value::glob;

/// The files of a run, and what has them applied.
#[derive(Debug, Default)]
pub(super) struct Applied<'d> {
    listings: &'d [Listing],
    /// The folders that hold files, and those above them, sorted by path.
    folders: Vec<Folder>,
    orders: Vec<Order>,
    /// The orders that stand in a file.
    orders_of: FxHashMap<SourceId, Vec<usize>>,
    /// Paths that an object names and that its repository does not have.
    pub(super) nowhere: Vec<Location>,
}

/// That an object has something applied.
#[derive(Debug)]
struct Order {
    /// The path that it names.
    at: Location,
    parts: Vec<Part>,
    treatment: Transform,
    cluster: Option<Arc<str>>,
}

/// How many objects may choose among the files of their folders and all below: more stand only in a run that was made to be slow.
const MOST_CHOICES: usize = 256;

/// What is applied as one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Part {
    /// A file.
    File(SourceId),
    /// What a kustomization lists.
    Listing(usize),
    /// A folder: its kustomization, or else its files.
    Folder(usize),
    /// The same, and else the folders in it, too.
    Deep(usize),
}

/// What comes together from some parts.
#[derive(Debug, Default)]
pub(super) struct AppliedFiles {
    /// The files, and what becomes of their objects.
    pub(super) files: BTreeMap<SourceId, Transform>,
    /// The path in an object that brings a file; the first one where there are several.
    pub(super) bringers: BTreeMap<SourceId, Location>,
    /// Those of the files that hold values of charts.
    pub(super) values: ValuesFiles,
}

/// A part on the way, what becomes of it, and the order that brings it.
type Step = (Part, Transform, Option<usize>);

impl<'d> Applied<'d> {
    /// What these kustomizations list; nothing is delivered.
    pub(super) fn listed(listings: &'d [Listing]) -> Self {
        Self {
            listings,
            ..Self::default()
        }
    }

    /// The same, and what is delivered from these folders; `is_there` says whether something stands at a path although no file of the run
    /// does.
    pub(super) fn new<'f>(
        listings: &'d [Listing],
        files: impl Iterator<Item = (&'f Path, SourceId)>,
        deliveries: Vec<(SourceId, Delivery)>,
        is_there: impl Fn(&Path) -> bool,
    ) -> Self {
        let mut applied = Self::listed(listings);
        if deliveries.is_empty() {
            return applied;
        }
        let (folders, homes) = folders(listings, files);
        applied.folders = folders;
        let found = bases::find(&applied, &homes, &deliveries, is_there);
        applied.nowhere = found.nowhere;
        let mut choices = 0;
        for ((source, delivery), base) in deliveries.into_iter().zip(found.bases) {
            let Some(base) = base else { continue };
            for folder in &delivery.folders {
                let is_choice = delivery.is_deep && delivery.files.is_some();
                choices += usize::from(is_choice);
                let parts = match is_choice && choices > MOST_CHOICES {
                    true => Vec::new(),
                    false => applied.parts(&base, folder, &delivery),
                };
                let order = Order {
                    at: Location {
                        source,
                        span: folder.span,
                    },
                    parts,
                    treatment: delivery.treatment.clone(),
                    cluster: delivery.cluster.clone(),
                };
                if !order.parts.is_empty() {
                    let orders = applied.orders_of.entry(source).or_default();
                    orders.push(applied.orders.len());
                    applied.orders.push(order);
                }
            }
        }
        applied
    }

    /// All that some parts lead to, with what they have delivered to their own cluster where `is_followed`.
    pub(super) fn gather(
        &self,
        parts: impl Iterator<Item = (Part, Transform)>,
        is_followed: bool,
    ) -> AppliedFiles {
        let mut gathered = AppliedFiles::default();
        let mut seen: FxHashMap<Part, (Transform, bool)> = FxHashMap::default();
        let mut pending: Vec<Step> = parts
            .map(|(part, treatment)| (part, treatment, None))
            .collect();
        while let Some((part, mut treatment, by)) = pending.pop() {
            if let (Part::File(source), Some(by)) = (part, by) {
                let order = &self.orders[by];
                // Who names the file itself means it, rather than all that is in its folder.
                if order.parts[..] == [part] {
                    gathered.bringers.insert(source, order.at);
                    gathered.values.named.insert(order.at, source);
                } else {
                    gathered.bringers.entry(source).or_insert(order.at);
                }
            }
            // A part is gone through once more only where it is treated otherwise than before, which is three times at most. Nobody applies
            // by hand what something has applied.
            let is_brought = by.is_some();
            match seen.get(&part) {
                Some((_, true)) if !is_brought => continue,
                Some((known, was_brought)) if *was_brought == is_brought => {
                    treatment = known.or(&treatment);
                    if treatment == *known {
                        continue;
                    }
                }
                _ => {}
            }
            seen.insert(part, (treatment.clone(), is_brought));
            if let Part::File(source) = part {
                gathered.files.insert(source, treatment.clone());
            }
            if let Part::Listing(index) = part {
                let generated = self.generated(index, &treatment);
                gathered.values.generated.extend(generated);
            }
            if is_followed || !matches!(part, Part::File(_)) {
                self.each_step((part, treatment, by), |step| pending.push(step));
            }
        }
        gathered
    }

    /// The values that a kustomization makes ConfigMaps of, where they end up.
    fn generated(&self, listing: usize, treatment: &Transform) -> impl Iterator<Item = Generated> {
        let listing = &self.listings[listing];
        let treatment = listing.treatment.within(treatment);
        listing.generated.iter().map(move |one| Generated {
            namespace: treatment.place(one.namespace.clone()),
            ..one.clone()
        })
    }

    /// What has something delivered and is not itself delivered by another of these groups; of those that deliver each other, one.
    pub(super) fn first_ones(&self, groups: &[Vec<SourceId>]) -> Vec<usize> {
        let mut holders: FxHashMap<SourceId, Vec<usize>> = FxHashMap::default();
        for (index, files) in groups.iter().enumerate() {
            for file in files
                .iter()
                .filter(|file| self.orders_of.contains_key(file))
            {
                holders.entry(*file).or_default().push(index);
            }
        }
        let mut files: Vec<_> = holders.keys().copied().collect();
        files.sort_unstable();
        // Kosaraju's order: who is left last leads to all others that can be reached from him, and they not to him, or in a circle.
        let mut last = Vec::new();
        let mut seen = FxHashSet::default();
        for &file in &files {
            self.walk(Part::File(file), &mut seen, &mut |part| last.push(part));
        }
        let mut first = Vec::new();
        seen.clear();
        for part in last.into_iter().rev() {
            let Part::File(file) = part else { continue };
            let Some(holders) = holders.get(&file).filter(|_| !seen.contains(&part)) else {
                continue;
            };
            for &holder in holders {
                first.push(holder);
                for &file in &groups[holder] {
                    self.walk(Part::File(file), &mut seen, &mut |_| {});
                }
            }
        }
        first.sort_unstable();
        first.dedup();
        first
    }

    /// What is delivered to clusters other than the one in which the controller runs, by cluster.
    pub(super) fn elsewhere(&self) -> BTreeMap<Arc<str>, Vec<(Part, Transform)>> {
        let mut clusters: BTreeMap<Arc<str>, Vec<_>> = BTreeMap::new();
        for order in &self.orders {
            if let Some(cluster) = &order.cluster {
                let parts = order.parts.iter();
                let parts = parts.map(|&part| (part, order.treatment.clone()));
                clusters.entry(cluster.clone()).or_default().extend(parts);
            }
        }
        clusters
    }

    /// Goes through everything that a part leads to and was not seen, and tells each part when all behind it is done.
    fn walk(&self, start: Part, seen: &mut FxHashSet<Part>, done: &mut dyn FnMut(Part)) {
        let mut pending = vec![(start, false)];
        while let Some((part, is_done)) = pending.pop() {
            if is_done {
                done(part);
            } else if seen.insert(part) {
                pending.push((part, true));
                let step = (part, Transform::default(), None);
                self.each_step(step, |(next, ..)| pending.push((next, false)));
            }
        }
    }

    /// What a part is made of, or has applied to its own cluster.
    fn each_step(&self, (part, treatment, by): Step, mut step: impl FnMut(Step)) {
        match part {
            Part::File(source) => {
                let orders = self.orders_of.get(&source).into_iter().flatten();
                for &index in orders {
                    let order = &self.orders[index];
                    let parts = order.parts.iter().filter(|_| order.cluster.is_none());
                    parts.for_each(|&part| step((part, order.treatment.clone(), Some(index))));
                }
            }
            Part::Listing(index) => {
                let listing = &self.listings[index];
                let treatment = listing.treatment.within(&treatment);
                let generated = listing.generated.iter().map(|one| one.source);
                let files = listing.sources.iter().copied().chain(generated);
                let files = files.map(Part::File);
                let others = listing.includes.iter().copied().map(Part::Listing);
                files
                    .chain(others)
                    .for_each(|part| step((part, treatment.clone(), by)));
            }
            Part::Folder(index) | Part::Deep(index) => {
                let folder = &self.folders[index];
                if let Some(kustomization) = folder.kustomization {
                    return step((Part::Listing(kustomization), treatment, by));
                }
                let files = folder.files.iter().map(|(source, _)| Part::File(*source));
                let is_deep = matches!(part, Part::Deep(_));
                let below = folder.below.iter().filter(|_| is_deep).copied();
                files
                    .chain(below.map(Part::Deep))
                    .for_each(|part| step((part, treatment.clone(), by)));
            }
        }
    }

    /// What a delivery has applied of one of its folders.
    fn parts(&self, base: &Path, folder: &Delivered, delivery: &Delivery) -> Vec<Part> {
        let mut found = self.matching(base, &folder.path);
        for path in &folder.except {
            let except = self.matching(base, path);
            found.retain(|folder| !except.contains(folder));
        }
        let found = found.into_iter();
        let Some((include, exclude)) = &delivery.files else {
            return match delivery.is_deep {
                true => found.map(Part::Deep).collect(),
                false => found.map(Part::Folder).collect(),
            };
        };
        let is_chosen = |path: &str| {
            let is_in = |globs: &[String]| globs.iter().any(|one| glob::matches(one, path));
            is_in(include) && !is_in(exclude)
        };
        let chosen = found.flat_map(|index| self.chosen(index, delivery.is_deep, is_chosen));
        chosen.collect()
    }

    /// The folders that a path leads to from another one; its names may be globs.
    fn matching(&self, base: &Path, path: &str) -> Vec<usize> {
        let fixed: PathBuf = names(path).take_while(|name| !name.contains('*')).collect();
        let start = self.folder(&absolute(&base.join(&fixed)));
        let mut found: Vec<_> = start.into_iter().collect();
        for name in names(path).skip_while(|name| !name.contains('*')) {
            let below = found.iter().flat_map(|&index| &self.folders[index].below);
            let is_meant = |&&index: &&usize| {
                let own = self.folders[index].path.file_name();
                own.is_some_and(|own| glob::matches(name, &own.to_string_lossy()))
            };
            found = below.filter(is_meant).copied().collect();
        }
        found
    }

    /// The files of a folder whose paths in it are chosen.
    fn chosen(&self, folder: usize, is_deep: bool, is_chosen: impl Fn(&str) -> bool) -> Vec<Part> {
        let mut found = Vec::new();
        let mut pending = vec![folder];
        let start = &self.folders[folder].path;
        while let Some(index) = pending.pop() {
            let folder = &self.folders[index];
            let inner = folder.path.strip_prefix(start).unwrap_or(Path::new(""));
            let chosen = folder.files.iter().filter(|(_, name)| {
                let path = inner.join(name);
                is_chosen(&path.to_string_lossy().replace('\\', "/"))
            });
            found.extend(chosen.map(|(source, _)| Part::File(*source)));
            pending.extend(folder.below.iter().filter(|_| is_deep));
        }
        found
    }

    fn folder(&self, path: &Path) -> Option<usize> {
        let found = self
            .folders
            .binary_search_by(|folder| folder.path.as_path().cmp(path));
        found.ok()
    }
}

/// The names of a path from the root of a repository.
fn names(path: &str) -> impl Iterator<Item = &str> {
    path.split('/').filter(|name| !matches!(*name, "" | "."))
}
