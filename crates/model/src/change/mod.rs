//! Compares a set with the same set in an earlier commit, to find the effects on the cluster.

mod deployer;
mod summary;

use std::iter;
use std::sync::Arc;

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_api::FaultKind;
use seaworthy_api::update::{
    self, CLAIM_SIZE, Difference, Refusal, RefusalReason, Stored, claim_size,
};

use super::{Object, ObjectSet};

pub use deployer::{Deployer, holds_data};
pub use summary::{SummaryEntry, is_secret_key};

/// A set as it was before the change.
#[derive(Debug, Default)]
pub struct Previous<'t> {
    /// The objects that it had.
    pub set: ObjectSet<'t>,
    /// The indices of the data holders and deployers whose own manifest is deleted by the change.
    pub deleted_manifests: FxHashSet<usize>,
    /// The indices of the CRDs from the `crds` directory of a chart, which Helm never deletes.
    pub chart_crds: FxHashSet<usize>,
    /// The names of the StorageClasses of the whole project that do not allow volumes to grow.
    pub fixed_size_classes: Arc<FxHashSet<String>>,
}

/// The result of comparing a set with its previous version. [`SetChange`] is the way to read it.
#[derive(Debug)]
pub struct Comparison<'t> {
    previous: Previous<'t>,
    /// The old index of each new object, and the reverse.
    old_indices: Vec<Option<usize>>,
    new_indices: Vec<Option<usize>>,
    /// Sorted by `index`.
    updates: Vec<ObjectUpdate<'t>>,
}

/// An object that exists on both sides and differs.
#[derive(Debug)]
pub struct ObjectUpdate<'t> {
    /// Its index in the new set.
    pub index: usize,
    /// The object before the change.
    pub old: Stored<'t>,
    /// The object after the change.
    pub new: Stored<'t>,
    /// The fields that differ. Never empty.
    pub differences: Vec<Difference<'t>>,
    /// Why the API server refuses to update it in place.
    pub refusals: Vec<Refusal<'t>>,
}

/// Both versions of a set. Parameters named `old` are indices into the old one, and `index` into the new one.
#[derive(Clone, Copy, Debug)]
pub struct SetChange<'s, 't> {
    /// The set before the change.
    pub old: &'s ObjectSet<'t>,
    /// The set after it.
    pub new: &'s ObjectSet<'t>,
    comparison: &'s Comparison<'t>,
}

impl<'t> ObjectSet<'t> {
    /// Compares the set with its previous version. Only the first call has an effect.
    pub fn compare_with(&self, previous: Previous<'t>) {
        self.comparison
            .get_or_init(|| Box::new(Comparison::new(previous, self)));
    }

    /// The change to the set; `None` without `--since` or `--diff-base`, or if its texts are unchanged.
    #[must_use]
    pub fn change(&self) -> Option<SetChange<'_, 't>> {
        let comparison = self.comparison.get()?;
        Some(SetChange {
            old: &comparison.previous.set,
            new: self,
            comparison,
        })
    }

    /// The Flux or Argo CD object that deploys the object at `index`, then the one that deploys that, and so on.
    pub fn deployers(&self, index: usize) -> impl Iterator<Item = Deployer<'_, 't>> {
        const MAX_DEPTH: usize = 16;
        let next = |index: usize| {
            let found = *self.appliers.get(&self.objects[index].source)?;
            (found != index).then(|| Deployer {
                index: found,
                object: &self.objects[found],
            })
        };
        iter::successors(next(index), move |deployer| next(deployer.index)).take(MAX_DEPTH)
    }
}

impl<'t> Comparison<'t> {
    fn new(previous: Previous<'t>, set: &ObjectSet<'t>) -> Self {
        let (old_objects, mut updates) = (&previous.set.objects, Vec::new());
        let mut old_indices = vec![None; set.objects.len()];
        let mut new_indices = vec![None; old_objects.len()];
        // If several objects have one identity, those with the same text are paired first.
        for by_text in [true, false] {
            let text = |object: &Object<'t>| by_text.then(|| object.root.raw());
            let mut open: FxHashMap<_, Vec<usize>> = FxHashMap::default();
            for (old, object) in old_objects
                .iter()
                .enumerate()
                .rev()
                .filter(|(old, _)| new_indices[*old].is_none())
            {
                open.entry((identity(object), text(object)))
                    .or_default()
                    .push(old);
            }
            for (index, object) in set.indexed() {
                if old_indices[index].is_none()
                    && let Some(old) = open
                        .get_mut(&(identity(object), text(object)))
                        .and_then(Vec::pop)
                {
                    (old_indices[index], new_indices[old]) = (Some(old), Some(index));
                    updates.extend(
                        (!by_text)
                            .then(|| ObjectUpdate::new(&previous, old, set, index))
                            .flatten(),
                    );
                }
            }
        }
        Self {
            previous,
            old_indices,
            new_indices,
            updates,
        }
    }
}

/// The identity of an object in a cluster: group, kind, namespace and name.
#[must_use]
pub fn identity<'o>(object: &'o Object<'_>) -> [&'o str; 4] {
    let namespace = object
        .namespace
        .as_deref()
        .filter(|namespace| *namespace != "default" && !object.is_cluster_scoped());
    [
        object.group(),
        &object.kind,
        namespace.unwrap_or_default(),
        &object.name,
    ]
}

impl<'t> ObjectUpdate<'t> {
    fn new(
        previous: &Previous<'t>,
        old_index: usize,
        set: &ObjectSet<'t>,
        index: usize,
    ) -> Option<Self> {
        let (before, object) = (&previous.set.objects[old_index], &set.objects[index]);
        let [old, new] =
            [before, object].map(|object| Stored::new(object.root, set.cluster.minor()));
        let mut differences = new.differences(&old, "");
        differences.retain(|difference| difference.path != "metadata.namespace");
        differences.first()?;
        let mut refusals = Vec::new();
        // An object that the server never accepted is created, not updated.
        let verdict = seaworthy_api::verdict(
            before.root,
            &before.api_version,
            &before.kind,
            set.cluster.minor(),
        );
        let is_invalid = verdict.faults.iter().any(|fault| {
            matches!(
                fault.problem,
                FaultKind::Unreadable(_) | FaultKind::Unquoted(_)
            )
        }) || !verdict.refusals.is_empty();
        if before.api_version == object.api_version
            && object.root.at("/metadata/name").is_some()
            && !is_invalid
        {
            refusals = update::refusals(
                before.root,
                object.root,
                object.group(),
                &object.kind,
                set.cluster.minor(),
            );
            refusals.extend(set.crds(object).failed_transitions(
                before.root,
                object.root,
                &object.api_version,
                &object.kind,
            ));
        }
        let class = new.text("spec.storageClassName");
        let can_grow = || match set
            .graph()
            .cluster_wide(("storage.k8s.io", "StorageClass"), &class)
        {
            Some((_, class)) => class.root.is_true("allowVolumeExpansion"),
            None => {
                !previous.fixed_size_classes.contains(&*class)
                    && !object.root.has_text("/spec/storageClassName", "")
            }
        };
        let grows = claim_size(&old)
            .zip(claim_size(&new))
            .is_some_and(|(old, new)| new > old);
        if object.is("", "PersistentVolumeClaim") && grows && !can_grow() {
            refusals.push(Refusal {
                field: CLAIM_SIZE.to_owned(),
                node: new.nearest(CLAIM_SIZE),
                reason: RefusalReason::Grows,
            });
        }
        // `kubectl apply` and Helm remove the leftover of a Deployment; server-side apply does not.
        if object.kind == "Deployment"
            && !set
                .deployers(index)
                .next()
                .is_some_and(|deployer| deployer.applies_server_side(object))
        {
            refusals.retain(|refusal| refusal.reason != RefusalReason::LeftoverStrategy);
        }
        Some(Self {
            index,
            old,
            new,
            differences,
            refusals,
        })
    }

    /// The first difference in a field whose path starts like this.
    #[must_use]
    pub fn difference(&self, path: &str) -> Option<&Difference<'t>> {
        self.differences
            .iter()
            .find(|difference| difference.path.starts_with(path))
    }
}

impl<'s, 't> SetChange<'s, 't> {
    /// The objects that exist on both sides and differ.
    #[must_use]
    pub fn updates(self) -> &'s [ObjectUpdate<'t>] {
        &self.comparison.updates
    }

    /// How an object differs; `None` if it is new or unchanged.
    #[must_use]
    pub fn update(self, index: usize) -> Option<&'s ObjectUpdate<'t>> {
        self.updates().get(
            self.updates()
                .binary_search_by_key(&index, |update| update.index)
                .ok()?,
        )
    }

    /// The index that an object had; `None` if it is new.
    #[must_use]
    pub fn old_index(self, index: usize) -> Option<usize> {
        self.comparison.old_indices[index]
    }

    /// The index that an old object has now; `None` if it is gone.
    #[must_use]
    pub fn new_index(self, old: usize) -> Option<usize> {
        self.comparison.new_indices[old]
    }

    /// The indices of the new objects, except those that might have been in a part that could not be rendered.
    pub fn created(self) -> impl Iterator<Item = usize> {
        unmatched(self.new, &self.comparison.old_indices, self.old, true)
    }

    /// The old indices of the objects that are gone, except those that might be in a part that cannot be rendered.
    pub fn removed(self) -> impl Iterator<Item = usize> {
        unmatched(self.old, &self.comparison.new_indices, self.new, true)
    }

    /// The objects that [`Self::removed`] and [`Self::created`] leave out, because the other side might have them.
    pub fn uncertain(self) -> impl Iterator<Item = &'s Object<'t>> {
        let old = unmatched(self.old, &self.comparison.new_indices, self.new, false);
        let new = unmatched(self.new, &self.comparison.old_indices, self.old, false);
        let old = old.map(|index| &self.old.objects[index]);
        old.chain(new.map(|index| &self.new.objects[index]))
    }

    /// Whether the change deletes the manifest of a data holder or deployer.
    #[must_use]
    pub fn deletes_manifest(self, old: usize) -> bool {
        self.comparison.previous.deleted_manifests.contains(&old)
    }

    /// Whether Flux or Argo CD deletes an object that is gone, or whose deployer is gone.
    #[must_use]
    pub fn is_pruned(self, mut old: usize) -> bool {
        for deployer in self.old.deployers(old) {
            let is_chart_crd =
                deployer.is_release() && self.comparison.previous.chart_crds.contains(&old);
            let survivor = self.new_index(deployer.index);
            if is_chart_crd || deployer.keeps(&self.old.objects[old], survivor.is_none()) {
                return false;
            }
            match survivor {
                Some(index) => {
                    return Deployer {
                        index,
                        object: &self.new.objects[index],
                    }
                    .prunes();
                }
                None if deployer.cascades(self.old.deployers(deployer.index).next()) => {
                    old = deployer.index
                }
                None => return false,
            }
        }
        false
    }

    /// Whether an object that stays is deleted first, because its release or deployer is replaced by another one.
    #[must_use]
    pub fn is_reinstalled(self, index: usize) -> bool {
        self.old_index(index).is_some_and(|old| {
            let is_replaced = |deployer: Deployer<'_, '_>| match self.new_index(deployer.index) {
                Some(index) => {
                    deployer.release()
                        != Deployer {
                            index,
                            object: &self.new.objects[index],
                        }
                        .release()
                }
                None => true,
            };
            self.old.deployers(old).next().is_some_and(is_replaced) && self.is_pruned(old)
        })
    }

    /// Whether the tool that applies an object deletes it and creates it again if an update is refused.
    #[must_use]
    pub fn is_forced(self, index: usize) -> bool {
        deployer::is_forced(&self.new.objects[index], self.new.deployers(index).next())
    }

    /// Whether the tool that applies an object leaves it alone once it exists.
    #[must_use]
    pub fn is_never_updated(self, index: usize) -> bool {
        deployer::is_never_updated(&self.new.objects[index])
    }
}

/// The objects of `set` that `other` does not have. `is_complete` says whether their place in `other` must be complete or incomplete.
fn unmatched(
    set: &ObjectSet<'_>,
    partners: &[Option<usize>],
    other: &ObjectSet<'_>,
    is_complete: bool,
) -> std::vec::IntoIter<usize> {
    let present: FxHashSet<_> = other.objects.iter().map(identity).collect();
    let is_certain = |index| {
        let shared = set
            .deployers(index)
            .find_map(|deployer| Some((deployer.index, partners[deployer.index]?)));
        let (here, there) = shared.unzip();
        // A gap that both sides have hides the same objects on both.
        other
            .incomplete
            .get(&there)
            .is_none_or(|reason| set.incomplete.get(&here) == Some(reason))
    };
    Vec::from_iter((0..partners.len()).filter(|&index| {
        !present.contains(&identity(&set.objects[index])) && is_certain(index) == is_complete
    }))
    .into_iter()
}
