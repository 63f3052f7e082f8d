//! Finds the manifests that the kustomization beside or above them leaves out.

use std::collections::BTreeMap;
use std::sync::Arc;

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::files::ProjectFiles;
use seaworthy_base::span::SourceId;
use seaworthy_base::value::path::join;
use seaworthy_model::Object;
use seaworthy_project::render::{StartKind, ancestors};
use seaworthy_project::source::SourceKind;
use seaworthy_yaml::{Node, Tree};

use super::rendered::RenderedProject;

/// Deeper files are not compared with the entries of a kustomization, which bounds the work on hostile input.
const MAX_SEGMENTS: usize = 32;

/// A manifest, or the kustomization of a subdirectory, that nothing lists.
#[derive(Clone, Debug, Hash)]
pub(super) struct UnlistedFile {
    /// Its path in the project.
    pub(super) path: Arc<str>,
    /// The path in the project of the kustomization that omits it.
    pub(super) kustomization: Arc<str>,
    /// The kustomization or generator that lists the files like it, as reports show it.
    pub(super) list: Arc<str>,
    /// The entry that would list it.
    pub(super) entry: String,
    pub(super) is_commented_out: bool,
}

/// What a kustomization and its generators name.
#[derive(Default)]
struct NamedFiles {
    /// Files and directories. A directory with a kustomization is listed as that file.
    paths: FxHashSet<String>,
    /// The paths below its directory, each with one segment replaced by `*`, and the file that has the entry.
    patterns: FxHashMap<String, Arc<str>>,
    /// The words of its texts, including those of comments.
    words: FxHashSet<String>,
    is_component: bool,
}

/// The discovered files, and the kustomizations by their directories.
struct FileTree<'r> {
    rendered: &'r RenderedProject<'r>,
    files: FxHashSet<&'r str>,
    kustomizations: FxHashMap<&'r str, &'r Arc<str>>,
}

/// Returns the unlisted files of a project.
pub(super) fn find(rendered: &RenderedProject<'_>) -> FxHashMap<SourceId, UnlistedFile> {
    let kustomizations = rendered
        .files()
        .filter(|(_, file)| file.kind == SourceKind::Kustomization);
    let tree = FileTree {
        rendered,
        files: rendered.files().map(|(path, _)| &**path).collect(),
        kustomizations: kustomizations
            .map(|(path, _)| (directory(path), path))
            .collect(),
    };
    let used = used_files(rendered);
    let mut by_kustomization: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (path, file) in rendered.files().filter(|(path, _)| !used.contains(path)) {
        let skipped = match file.kind {
            SourceKind::Manifest => 1,
            SourceKind::Kustomization => 2,
            _ => continue,
        };
        let mut above = ancestors(path).skip(skipped);
        if let Some(nearest) = above.find_map(|above| tree.kustomizations.get(above)) {
            by_kustomization
                .entry(*nearest)
                .or_default()
                .push((path, file));
        }
    }
    let mut found = FxHashMap::default();
    for (kustomization, files) in by_kustomization {
        let named = tree.named_by(kustomization);
        for (path, file) in files {
            let unlisted = tree.unlisted(path, file.kind, kustomization, &named);
            found.extend(unlisted.map(|unlisted| (file.id, unlisted)));
        }
    }
    found
}

/// The files that a kustomization lists or a rendering reads, and those that deploy their own directory.
fn used_files<'r>(rendered: &'r RenderedProject<'_>) -> FxHashSet<&'r Arc<str>> {
    let mut used = FxHashSet::default();
    for (root, parts) in &rendered.roots {
        let is_start =
            |path: &Arc<str>| root.start == StartKind::Kustomization && *path == root.files[0];
        used.extend(root.listed.iter().filter(|path| !is_start(path)));
        for part in parts {
            let Some(owner) = &part.unit.owner else {
                used.extend(part.files().filter(|path| !is_start(path)));
                continue;
            };
            used.extend(part.files());
            // A person applies the object that deploys the rest.
            let deployed = part.unit.rendering.directory.as_deref();
            if deployed.is_some_and(|deployed| ancestors(&owner.file).any(|it| it == deployed)) {
                used.insert(&owner.file);
            }
        }
    }
    used
}

impl FileTree<'_> {
    /// A file in a subdirectory counts if the path of an entry differs from its own in one segment, as `a/ks.yaml` from `b/ks.yaml`.
    fn unlisted(
        &self,
        path: &Arc<str>,
        kind: SourceKind,
        kustomization: &Arc<str>,
        named: &NamedFiles,
    ) -> Option<UnlistedFile> {
        let base = directory(kustomization);
        let mut below = ancestors(path).take_while(|above| above.len() > base.len());
        if below.any(|above| named.paths.contains(above)) {
            return None;
        }
        let list = match directory(path) == base {
            true => kustomization,
            false => patterns(path).find_map(|pattern| named.patterns.get(&pattern))?,
        };
        let mut entry = &**path;
        if kind == SourceKind::Kustomization {
            // An overlay includes the kustomization above it or one of its parts, and is built in its place.
            let own = self.named_by(path);
            let is_shared = |it: &String| named.paths.contains(it) || **it == **kustomization;
            if own.is_component || own.paths.iter().any(is_shared) {
                return None;
            }
            entry = directory(path);
        }
        let entry = entry.get(base.len()..)?.trim_start_matches('/');
        Some(UnlistedFile {
            path: path.clone(),
            kustomization: kustomization.clone(),
            list: self.rendered.shown(list),
            entry: entry.to_owned(),
            is_commented_out: named.words.contains(entry),
        })
    }

    fn named_by(&self, kustomization: &Arc<str>) -> NamedFiles {
        let (mut named, base) = (NamedFiles::default(), directory(kustomization));
        let tree = self.add_paths(kustomization, base, &mut named);
        let Some(root) = tree.root() else {
            return named;
        };
        named.is_component = root.has_text("kind", "Component");
        // Plugins such as KSOPS list their inputs in their own configuration.
        let generators = root.items_at("generators");
        let generators = generators.filter_map(|entry| join(base, &entry.text()));
        let generators = generators.filter(|path| ancestors(path).any(|above| above == base));
        for generator in generators.collect::<std::collections::BTreeSet<_>>() {
            self.add_paths(&generator.into(), base, &mut named);
        }
        named
    }

    /// Adds each scalar of a file as a path from `base`.
    fn add_paths(&self, file: &Arc<str>, base: &str, named: &mut NamedFiles) -> Tree {
        let text = self.rendered.project.text(file).unwrap_or_default();
        let words = text.split(|c: char| c.is_whitespace() || matches!(c, '#' | '"' | '\''));
        let words = words.map(|word| word.trim_start_matches("./").trim_end_matches('/'));
        named.words.extend(words.map(str::to_owned));
        let tree = Tree::from_yaml(&text);
        let roots = tree.documents().filter_map(|document| document.root());
        let is_path = |value: &Node<'_>| value.key_text().is_none_or(|key| key == "path");
        for value in roots.flat_map(Node::scalars_within).filter(is_path) {
            let Some(mut path) = join(base, &value.text()) else {
                continue;
            };
            if let Some(kustomization) = self.kustomizations.get(&*path) {
                path = kustomization.to_string();
            }
            if !named.paths.contains(&path)
                && self.files.contains(&*path)
                && ancestors(&path).any(|above| above == base)
            {
                let patterns = patterns(&path).map(|pattern| (pattern, file.clone()));
                named.patterns.extend(patterns);
            }
            named.paths.insert(path);
        }
        tree
    }
}

/// The path with each of its segments replaced by `*`.
fn patterns(path: &str) -> impl Iterator<Item = String> {
    let segments: Vec<_> = path.split('/').collect();
    (0..segments.len().min(MAX_SEGMENTS)).map(move |index| {
        let mut pattern = segments.clone();
        pattern[index] = "*";
        pattern.join("/")
    })
}

fn directory(path: &str) -> &str {
    ancestors(path).nth(1).unwrap_or_default()
}

/// Whether an unlisted object was meant to be deployed. A Secret without encryption is a sample, or is applied by hand.
pub(super) fn is_for_deployment(object: &Object<'_>) -> bool {
    object.root.at("/metadata/name").is_some()
        && (!object.is("", "Secret") || object.root.get("sops").is_some())
}
