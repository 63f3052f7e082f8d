//! The objects of all sets, prepared for lookups.

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::budget::{MAX_COMPARED, MAX_COMPARED_EACH};
use seaworthy_base::finding::ObjectName;
use seaworthy_base::value::near;
use seaworthy_project::render::ancestors;

/// The last field of an object in a cluster that Flux manages. That of an object in an unlisted file is the path, and others have none.
pub(super) const MANAGED: &str = "\u{1}";

/// Group, kind, namespace and name.
type IndexedName<'i> = (&'i str, &'i str, Option<&'i str>, &'i str);

#[derive(Default)]
pub(super) struct Lookup<'i> {
    /// Each object is also listed with `None` as its namespace. The value says whether only managed clusters have it.
    names: FxHashMap<IndexedName<'i>, bool>,
    /// Names by group, kind and namespace.
    neighbors: FxHashMap<[&'i str; 3], Vec<&'i str>>,
    /// The number of objects by group and kind.
    counts: FxHashMap<[&'i str; 2], usize>,
    /// The namespaces and files of the objects that nothing lists, by group, kind and name.
    unlisted: FxHashMap<[&'i str; 3], Vec<(&'i str, &'i str)>>,
}

impl<'i> Lookup<'i> {
    /// Reads those of `objects` that have one of the kinds.
    pub(super) fn of(objects: &'i str, kinds: &FxHashSet<&str>) -> Self {
        let mut lookup = Self::default();
        let mut fields = objects.split('\0');
        while let [
            Some(group),
            Some(kind),
            Some(namespace),
            Some(name),
            Some(origin),
        ] = std::array::from_fn(|_| fields.next())
        {
            if !kinds.contains(kind) {
                continue;
            }
            if !matches!(origin, "" | MANAGED) {
                let files = lookup.unlisted.entry([group, kind, name]).or_default();
                files.push((namespace, origin));
                continue;
            }
            if !lookup
                .names
                .contains_key(&(group, kind, Some(namespace), name))
            {
                let names = lookup.neighbors.entry([group, kind, namespace]);
                names.or_default().push(name);
                *lookup.counts.entry([group, kind]).or_default() += 1;
            }
            for namespace in [Some(namespace), None] {
                let entry = lookup.names.entry((group, kind, namespace, name));
                *entry.or_insert(true) &= origin == MANAGED;
            }
        }
        lookup
    }

    /// Whether a file that is not unlisted defines the object.
    pub(super) fn contains(&self, object: &ObjectName) -> bool {
        self.definitions(object).next().is_some()
    }

    /// Whether the object is defined, but only in clusters that Flux manages.
    pub(super) fn is_only_managed(&self, object: &ObjectName) -> bool {
        self.contains(object) && self.definitions(object).all(|is_managed| is_managed)
    }

    /// Whether an object of the core group has this kind and name.
    pub(super) fn has_name(&self, kind: &str, name: &str) -> bool {
        self.names.contains_key(&("", kind, None, name))
    }

    /// The number of objects that have the kind of this one.
    pub(super) fn count_like(&self, object: &ObjectName) -> usize {
        let count = self.counts.get(&[group(object), &object.kind]);
        count.copied().unwrap_or_default()
    }

    /// The unlisted files that might define the object, each with whether it is meant for a reference in `file`.
    ///
    /// An object without a namespace is meant for the files in its own directory and below.
    pub(super) fn unlisted(&self, object: &ObjectName, file: &str) -> Vec<(&'i str, bool)> {
        let key = [group(object), &object.kind, &object.name];
        let all = self.unlisted.get(&key).into_iter().flatten();
        let own = &*object.namespace;
        let is_beside = |path: &str| {
            let directory = ancestors(path).nth(1);
            ancestors(file).any(|above| Some(above) == directory)
        };
        all.take(MAX_COMPARED_EACH)
            .filter(|(namespace, _)| *namespace == own || namespace.is_empty() || own.is_empty())
            .map(|&(namespace, path)| {
                let is_exact = namespace == own
                    && (!own.is_empty() || object.kind == "Namespace" || !group(object).is_empty());
                (path, is_exact || is_beside(path))
            })
            .collect()
    }

    pub(super) fn near_miss(&self, object: &ObjectName) -> Option<String> {
        let names = self
            .neighbors
            .get(&[group(object), &object.kind, &object.namespace])?;
        let mut names = names.iter().take(MAX_COMPARED);
        names
            .find(|name| near::is_typo(&object.name, name))
            .map(|name| (*name).to_owned())
    }

    /// An object without a namespace can be in any.
    fn definitions(&self, object: &ObjectName) -> impl Iterator<Item = bool> + use<> {
        let get = |namespace| {
            let key = (group(object), &*object.kind, namespace, &*object.name);
            self.names.get(&key).copied()
        };
        let found = match &*object.namespace {
            "" => [get(None), None],
            namespace => [get(Some(namespace)), get(Some(""))],
        };
        found.into_iter().flatten()
    }
}

/// The API group of an object.
pub(super) fn group(object: &ObjectName) -> &str {
    let group = object.api_version.split_once('/');
    group.map_or("", |(group, _)| group)
}
