//! A set of the earlier commit, kept as text. It is parsed again only if the set has changed.

use std::hash::BuildHasher;
use std::sync::{Arc, OnceLock};

use rustc_hash::{FxBuildHasher, FxHashMap, FxHashSet};
use seaworthy_base::finding::ObjectName;
use seaworthy_base::span::{Location, SourceId};
use seaworthy_model::change::{Deployer, Previous, holds_data, identity};
use seaworthy_model::{Object, ObjectSet, objects};
use seaworthy_project::source::SourceKind;
use seaworthy_yaml::{Syntax, Tree};

use super::diff::SetMarks;
use super::file_set::{FileSet, GroupedBy};
use super::{Input, PlaceOf};

/// Reads a file of the work tree, by the path that reports show.
pub(super) type ReadToday<'r> = dyn Fn(&str) -> Option<String> + 'r;

#[derive(Debug)]
pub(super) struct Snapshot {
    pub(super) name: Arc<str>,
    pub(super) grouped_by: GroupedBy,
    pub(super) first_file: Arc<str>,
    /// See [`chart_variant`].
    pub(super) variant: String,
    /// The files that its renderings used.
    pub(super) consumed: Vec<Arc<str>>,
    pub(super) identities: FxHashSet<u64>,
    /// The objects that were rendered.
    pub(super) deployed: Vec<ObjectName>,
    pub(super) incomplete_parts: FxHashSet<(Arc<str>, u64)>,
    /// Set if the run makes diffs.
    pub(super) marks: Option<SetMarks>,
    texts: Vec<SnapshotText>,
    manifests: Vec<Manifest>,
    appliers: FxHashMap<SourceId, usize>,
    incomplete: FxHashMap<Option<usize>, String>,
}

/// A file or rendering that has objects.
#[derive(Debug)]
struct SnapshotText {
    source: SourceId,
    path: Arc<str>,
    syntax: Syntax,
    text: Arc<str>,
    tree: OnceLock<Tree>,
    /// By the ID of its root: the index of each object in the set, and its namespace.
    objects: FxHashMap<u32, (usize, Option<String>)>,
}

/// The file in which a data holder, a deployer or a StorageClass is written.
#[derive(Debug)]
struct Manifest {
    index: usize,
    path: Arc<str>,
    kind: String,
    /// The hash of the file, and how many objects of this kind it had.
    content: (u64, usize),
    /// For a StorageClass, its name and whether its volumes have a fixed size.
    class: Option<(String, bool)>,
    is_deleted: bool,
}

impl Snapshot {
    pub(super) fn new(
        file_set: &FileSet,
        inputs: &[Input],
        set: &ObjectSet<'_>,
        place: &PlaceOf<'_>,
        marks: Option<SetMarks>,
    ) -> Self {
        let mut indices = 0..;
        let texts = by_text(inputs, set).map(|(input, objects)| SnapshotText {
            source: objects[0].source,
            path: input.path.clone(),
            syntax: input.syntax,
            text: input.text.clone().unwrap_or_default(),
            tree: OnceLock::new(),
            objects: objects
                .iter()
                .zip(&mut indices)
                .map(|(object, index)| {
                    (
                        object.root.id(),
                        (index, object.namespace.as_deref().map(Into::into)),
                    )
                })
                .collect(),
        });
        let consumed = inputs
            .iter()
            .filter(|input| input.kind == SourceKind::Origin);
        Self {
            name: file_set.name.clone(),
            grouped_by: file_set.grouped_by,
            first_file: first_file(file_set, inputs),
            variant: chart_variant(file_set),
            consumed: consumed.map(|input| input.path.clone()).collect(),
            identities: identity_hashes(set),
            deployed: rendered_objects(set),
            incomplete_parts: incomplete_parts(file_set, inputs, set),
            marks,
            texts: texts.collect(),
            manifests: manifests(inputs, set, place),
            appliers: set.appliers.clone(),
            incomplete: set.incomplete.clone(),
        }
    }

    /// Finds out which manifests the change deletes. Returns the StorageClasses, each with whether it still has a fixed size.
    pub(super) fn look_up_manifests(&mut self, read: &ReadToday<'_>) -> Vec<(String, bool)> {
        let (mut classes, mut today) = (Vec::new(), FxHashMap::default());
        for manifest in &mut self.manifests {
            let Manifest { path, kind, .. } = manifest;
            let look = || content(&read(path).unwrap_or_default(), kind);
            let (hash, count) = *today
                .entry((path.clone(), kind.clone()))
                .or_insert_with(look);
            // The templates of a downloaded chart are not the user's to delete.
            manifest.is_deleted = count < manifest.content.1 && !path.contains(".tgz/");
            classes.extend(
                manifest
                    .class
                    .take()
                    .map(|(name, is_fixed)| (name, is_fixed && hash == manifest.content.0)),
            );
        }
        classes
    }

    pub(super) fn is_same(&self, inputs: &[Input], set: &ObjectSet<'_>) -> bool {
        let today =
            by_text(inputs, set).map(|(input, _)| input.text.as_deref().unwrap_or_default());
        today.eq(self.texts.iter().map(|text| &*text.text)) && self.incomplete == set.incomplete
    }

    /// The objects of the files that `keeps` accepts, with the cluster and the CRDs of `today`.
    pub(super) fn restore(
        &self,
        today: &ObjectSet<'_>,
        keeps: impl Fn(&str) -> bool,
    ) -> Previous<'_> {
        let (mut set, mut moved) = (ObjectSet::of(today.cluster.clone()), FxHashMap::default());
        set.custom = today.custom.clone();
        for text in self.texts.iter().filter(|text| keeps(&text.path)) {
            let tree = text.tree.get_or_init(|| {
                let mut tree = Tree::default();
                tree.parse(&text.text, text.syntax);
                tree
            });
            let documents = tree
                .documents()
                .filter(|document| document.error().is_none());
            for mut object in documents.flat_map(|document| objects(text.source, document, None)) {
                if let Some((index, namespace)) = text.objects.get(&object.root.id()) {
                    object.namespace = namespace.as_deref().map(Into::into);
                    moved.insert(*index, set.objects.len());
                    set.objects.push(object);
                }
            }
        }
        let moved = |index: usize| moved.get(&index).copied();
        set.appliers = self
            .appliers
            .iter()
            .filter_map(|(source, index)| Some((*source, moved(*index)?)))
            .collect();
        set.incomplete = self
            .incomplete
            .iter()
            .map(|(index, reason)| (index.and_then(moved), reason.clone()))
            .collect();
        let select = |is_wanted: fn(&Manifest) -> bool| {
            self.manifests
                .iter()
                .filter(|manifest| is_wanted(manifest))
                .filter_map(|manifest| moved(manifest.index))
                .collect()
        };
        Previous {
            set,
            deleted_manifests: select(|manifest| manifest.is_deleted),
            chart_crds: select(|manifest| !manifest.path.contains("templates/")),
            ..Previous::default()
        }
    }
}

/// The file that starts a set: its kustomization, or its first manifest.
pub(super) fn first_file(file_set: &FileSet, inputs: &[Input]) -> Arc<str> {
    let first = file_set
        .parts
        .first()
        .map(|part| &part.file)
        .or(inputs.first().map(|input| &input.path));
    first.cloned().unwrap_or_default()
}

/// The environment or values file that tells the sets of one chart apart. It is empty for the defaults and for other sets.
pub(super) fn chart_variant(file_set: &FileSet) -> String {
    let part = file_set.parts.first();
    let part = part.filter(|_| file_set.grouped_by == GroupedBy::Chart);
    part.map(|part| part.key().1).unwrap_or_default()
}

/// The renderings with a gap or an error, and the files with a syntax error, each with a hash of what it is made of.
pub(super) fn incomplete_parts(
    file_set: &FileSet,
    inputs: &[Input],
    set: &ObjectSet<'_>,
) -> FxHashSet<(Arc<str>, u64)> {
    let hash = |input: &Input| FxBuildHasher.hash_one(input.text.as_deref().ok());
    let broken = set
        .documents
        .iter()
        .filter(|(_, document)| document.error().is_some());
    let broken: FxHashSet<usize> = broken
        .map(|(source, _)| source.0 as usize)
        .filter(|&source| inputs[source].kind == SourceKind::Manifest)
        .collect();
    let mut found: FxHashSet<_> = broken
        .iter()
        .map(|&source| (inputs[source].path.clone(), hash(&inputs[source])))
        .collect();
    for (part, source) in file_set.parts.iter().zip(&set.rendered) {
        let rendering = &part.unit.rendering;
        if rendering.error.is_some() || !rendering.output.gaps.is_empty() {
            // The files of a rendering follow its text.
            let files = rendering
                .output
                .files
                .iter()
                .zip(&inputs[source.0 as usize + 1..]);
            let read = files.filter(|(path, _)| rendering.inputs.binary_search(path).is_ok());
            found.insert((
                part.name.clone(),
                read.fold(0, |all, (_, input)| hash(input).wrapping_add(all)),
            ));
        }
    }
    found
}

pub(super) fn identity_hashes(set: &ObjectSet<'_>) -> FxHashSet<u64> {
    set.objects
        .iter()
        .map(|object| FxBuildHasher.hash_one(identity(object)))
        .collect()
}

fn by_text<'s, 't>(
    inputs: &'s [Input],
    set: &'s ObjectSet<'t>,
) -> impl Iterator<Item = (&'s Input, &'s [Object<'t>])> {
    let groups = set
        .objects
        .chunk_by(|one, other| one.source == other.source);
    groups.map(|objects| (&inputs[objects[0].source.0 as usize], objects))
}

fn manifests(inputs: &[Input], set: &ObjectSet<'_>, place: &PlaceOf<'_>) -> Vec<Manifest> {
    let files = inputs
        .iter()
        .zip(0..)
        .filter(|(_, source)| set.rendered.binary_search(&SourceId(*source)).is_err());
    let files: FxHashMap<_, _> = files
        .filter_map(|(input, _)| Some((&input.path, input.text.as_deref().ok()?)))
        .filter(|(_, text)| !text.is_empty())
        .collect();
    let (mut manifests, mut contents) = (Vec::new(), FxHashMap::default());
    for (index, object) in set.objects.iter().enumerate() {
        let is_class = object.is("storage.k8s.io", "StorageClass");
        if is_class || holds_data(object) || Deployer::of(index, object).is_some() {
            let path = place(Location {
                source: object.source,
                span: object.root.get("kind").unwrap_or(object.root).span(),
            })
            .path;
            let look = || content(files.get(&path).unwrap_or(&""), &object.kind);
            let content = *contents
                .entry((path.clone(), &object.kind))
                .or_insert_with(look);
            let class = is_class.then(|| {
                (
                    object.name.to_string(),
                    !object.root.is_true("allowVolumeExpansion"),
                )
            });
            manifests.push(Manifest {
                index,
                path,
                kind: object.kind.to_string(),
                content,
                class,
                is_deleted: false,
            });
        }
    }
    manifests
}

/// The hash of a file, and the number of its lines that declare `kind`. Templates cannot be parsed.
fn content(text: &str, kind: &str) -> (u64, usize) {
    let declares = |&at: &usize| {
        let before = text[..at]
            .trim_end_matches([' ', '"', '\'', ':'])
            .strip_suffix("kind");
        before.is_some_and(|start| !start.trim_end_matches(' ').ends_with('#'))
    };
    (
        FxBuildHasher.hash_one(text),
        memchr::memmem::find_iter(text.as_bytes(), kind)
            .filter(declares)
            .count(),
    )
}

/// Returns the objects that a chart, kustomization or GitOps controller produced.
pub(super) fn rendered_objects(set: &ObjectSet<'_>) -> Vec<ObjectName> {
    set.objects
        .iter()
        .filter(|object| set.rendered.binary_search(&object.source).is_ok())
        .map(Object::full_name)
        .collect()
}
