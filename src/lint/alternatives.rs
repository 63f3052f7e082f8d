//! Files of one directory that define the same object. They are not applied together.

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashMap;
use seaworthy_base::span::SourceId;
use seaworthy_model::ObjectSet;

use super::Input;
use super::file_set::DuplicateObject;

/// The files of a set that share an object with another file.
pub(super) struct Alternatives {
    /// The first such object.
    pub(super) first: DuplicateObject,
    sources: BTreeSet<SourceId>,
}

impl Alternatives {
    /// Returns `None` if each object is in one file.
    pub(super) fn find(set: &ObjectSet<'_>, inputs: &[Input]) -> Option<Self> {
        let (mut definitions, mut sources, mut first) =
            (FxHashMap::default(), BTreeSet::new(), None);
        let path = |source: SourceId| inputs[source.0 as usize].path.clone();
        for object in set.objects.iter().filter(|object| !object.name.is_empty()) {
            let key = (
                object.group(),
                &object.kind,
                &object.namespace,
                &object.name,
            );
            let other = *definitions.entry(key).or_insert(object.source);
            if other != object.source {
                sources.extend([other, object.source]);
                first.get_or_insert_with(|| DuplicateObject {
                    object: format!("{} `{}`", object.kind, object.name),
                    files: [path(other), path(object.source)],
                });
            }
        }
        first.map(|first| Self { first, sources })
    }

    /// One set for each alternative, and one for all other files.
    pub(super) fn split<'t>(&self, set: &ObjectSet<'t>) -> Vec<ObjectSet<'t>> {
        let mut parts: BTreeMap<Option<SourceId>, ObjectSet<'t>> = BTreeMap::new();
        let key = |source| self.sources.get(&source).copied();
        let part = |key: &Option<SourceId>| {
            let mut part = ObjectSet::of(set.cluster.clone());
            part.custom = set.custom.clone();
            part.is_undeployed = set.is_undeployed;
            part.component_views = set.component_views;
            // The other files are applied with one of the alternatives, whose objects they do not see.
            part.has_gap = key.is_none();
            part
        };
        for (source, document) in &set.documents {
            let own = parts.entry(key(*source)).or_insert_with_key(part);
            own.documents.push((*source, *document));
        }
        for object in &set.objects {
            let own = parts.entry(key(object.source)).or_insert_with_key(part);
            own.objects.push(object.clone());
        }
        parts.into_values().collect()
    }
}
