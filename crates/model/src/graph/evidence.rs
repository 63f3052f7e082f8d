//! Evidence that a reference is a mistake, in a set that might lack objects of its cluster.

use seaworthy_base::budget::MAX_COMPARED_EACH;
use seaworthy_base::value::placeholder;

use super::index::HashIndex;
use super::{Graph, ObjectRef, is_gitops_kind, may_share_namespace};
use crate::ChartRelease;

/// The prefixes of the annotations with which operators copy an object into other namespaces:
/// <https://github.com/emberstack/kubernetes-reflector>, <https://github.com/mittwald/kubernetes-replicator>,
/// <https://github.com/kubeops/config-syncer>.
const COPIERS: &[&str] = &[
    "kubed.appscode.com/",
    "reflector.v1.k8s.emberstack.com/",
    "replicator.v1.mittwald.de/",
];

impl Graph<'_, '_> {
    /// Returns the object that is written with the wanted name, but gets another one from a build. `from` has the reference.
    #[must_use]
    pub fn renamed(self, from: usize, wanted: ObjectRef<'_>) -> Option<usize> {
        let objects = &self.set.objects;
        let by_written_name = self.index.written_names.get_or_init(|| {
            HashIndex::new(self.set.indexed().filter_map(|(index, object)| {
                Some((index, object.namespace.as_deref(), object.written_name?))
            }))
        });
        let found = by_written_name.find(wanted.namespace, wanted.name);
        let found = found.take(MAX_COMPARED_EACH).filter(|&index| {
            let object = &objects[index];
            object.is(wanted.group, wanted.kind)
                && object.written_name == Some(wanted.name)
                && may_share_namespace(object.namespace.as_deref(), wanted.namespace)
        });
        let is_same_build = |index: usize| objects[index].source == objects[from].source;
        let found = found.min_by_key(|&index| !is_same_build(index))?;
        let is_missing = match is_same_build(found) {
            true => !self.is_defined(wanted) && self.maker(wanted).is_none(),
            false => self.absence(wanted).is_some(),
        };
        is_missing.then_some(found)
    }

    /// Whether nothing but the files could create an object whose name is a typo of another one.
    ///
    /// A release does not count unless its values have the name.
    #[must_use]
    pub fn is_certain_typo(self, wanted: ObjectRef<'_>) -> bool {
        let mut creators = self.creators(wanted.namespace).take(MAX_COMPARED_EACH);
        !self.has_unknown_objects()
            && creators.all(|index| {
                ChartRelease::of(&self.set.objects[index]).is_some_and(|release| release.is_whole)
                    && !self.is_hinted_at(wanted)
            })
    }

    /// Whether a missing object would be defined in this project if the others of its kind are.
    #[must_use]
    pub fn belongs_here(self, wanted: ObjectRef<'_>) -> bool {
        let has_place = match wanted.kind {
            // Charts and operators name them in too many ways.
            "Service" => false,
            _ if wanted.group.is_empty() && wanted.kind != "Namespace" => {
                self.witness(wanted).is_some()
            }
            _ => !self.set.appliers.is_empty(),
        };
        has_place && !self.is_undecided(wanted) && !self.is_hinted_at(wanted)
    }

    /// Returns the object that has the wanted name in another namespace, unless that can be chance or the original of a copy.
    pub(super) fn namesake(self, wanted: ObjectRef<'_>) -> Option<usize> {
        wanted
            .namespace
            .filter(|namespace| !placeholder::is_placeholder(namespace))?;
        let mut named = self.named((wanted.group, wanted.kind), None, wanted.name);
        let (index, object) = named.next()?;
        if object.namespace.as_deref().is_none_or(|namespace| {
            placeholder::is_placeholder(namespace) || self.is_patched_at(index)
        }) {
            return None;
        }
        if is_gitops_kind(wanted.group, wanted.kind) || !object.is_builtin() {
            return Some(index);
        }
        let mut annotations = object.root.entries_at("/metadata/annotations");
        let is_copied = annotations.any(|value| {
            let key = value.key_text().unwrap_or_default();
            COPIERS.iter().any(|prefix| key.starts_with(prefix))
        });
        // Charts create Secrets and Services with common names, but no Gateway or Issuer that the files define elsewhere.
        let is_open = !wanted.group.starts_with("gateway.")
            && self.creators(wanted.namespace).next().is_some();
        (named.next().is_none() && !is_copied && !is_open).then_some(index)
    }
}
