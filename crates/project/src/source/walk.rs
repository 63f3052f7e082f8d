//! Finds each file below some paths once, even if several links lead to it.

use std::collections::{BTreeSet, HashSet};
use std::mem;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use seaworthy_base::finding::Outcome;

use super::boundary::is_inside;
use super::discover::DiscoveryError;
use super::entries::{DirectoryEntries, DirectoryEntry, EntryKind, Unlistable};
use super::exclude::Excludes;
use super::files::Storage;
use super::gitignore::{GIT, IgnoreStack, IgnoredFiles, TrackedFiles, repository};
use super::kustomization::is_kustomization;
use super::path::{clean, has_extension, shown};
use super::scripts::Scripts;
use super::{Skipped, Unlisted};

/// A file that was found.
#[derive(Clone, Debug)]
pub(super) struct FoundFile {
    /// Its path with all links resolved.
    pub(super) identity: PathBuf,
    /// The directory in which it was found, with links resolved.
    pub(super) directory: Arc<Path>,
    /// The path by which it was found.
    pub(super) path: PathBuf,
    /// Whether a link led to it, at the end or on the way.
    pub(super) linked: bool,
    /// Whether the user wants its findings.
    pub(super) is_requested: bool,
}

/// A walk over several paths.
#[derive(Debug)]
pub(super) struct DirectoryWalk<'a> {
    files: &'a Storage,
    excludes: &'a Excludes,
    /// Directories that were entered, links resolved.
    entered: HashSet<PathBuf>,
    /// Links that are not followed yet: as they were found, and with their directories resolved.
    links: Vec<(PathBuf, PathBuf)>,
    /// The directories that links can lead into: the named ones, or their repositories.
    roots: Vec<PathBuf>,
    pub(super) found: Vec<FoundFile>,
    /// The directories above and around what the user named, links resolved.
    pub(super) contexts: BTreeSet<PathBuf>,
    pub(super) skipped: Vec<Skipped>,
    pub(super) unlisted: Vec<Unlisted>,
    pub(super) ignored: usize,
    pub(super) scripts: Scripts,
    tracked: TrackedFiles,
    ignored_files: IgnoredFiles,
}

/// One directory with everything below it.
struct DirectoryTree {
    /// As the user named it, or as the link that leads to it.
    root: PathBuf,
    /// The directories from the root down to the one being listed, links resolved.
    directories: Vec<Arc<Path>>,
    rules: IgnoreStack,
    linked: bool,
}

/// Whether to go down into a directory.
#[derive(PartialEq)]
enum Descent {
    In,
    Over,
}

/// A path that the user named.
pub(super) struct RequestedPath {
    path: PathBuf,
    /// Links resolved; `None` if it leads nowhere.
    identity: Option<PathBuf>,
    /// Whether a link is part of it.
    linked: bool,
}

impl RequestedPath {
    pub(super) fn new(path: &Path, files: &Storage) -> Self {
        let path = clean(path);
        let identity = files.canonicalize(&path).ok();
        Self {
            linked: identity != std::path::absolute(&path).ok(),
            identity,
            path,
        }
    }
}

impl<'a> DirectoryWalk<'a> {
    pub(super) fn new(excludes: &'a Excludes, files: &'a Storage) -> Self {
        Self {
            files,
            excludes,
            entered: HashSet::new(),
            links: Vec::new(),
            roots: Vec::new(),
            found: Vec::new(),
            contexts: BTreeSet::new(),
            skipped: Vec::new(),
            unlisted: Vec::new(),
            ignored: 0,
            scripts: Scripts::default(),
            tracked: TrackedFiles::default(),
            ignored_files: IgnoredFiles::default(),
        }
    }

    /// The paths that the user named, in any order: taken whatever their extension, ignored by Git or not.
    pub(super) fn named(&mut self, paths: &[PathBuf]) -> Result<(), DiscoveryError> {
        let named = |path: &PathBuf| RequestedPath::new(path, self.files);
        let mut paths: Vec<RequestedPath> = paths.iter().map(named).collect();
        paths.sort_by(|a, b| (a.linked, &a.path).cmp(&(b.linked, &b.path)));
        paths.dedup_by(|a, b| a.path == b.path);
        paths.into_iter().try_for_each(|named| self.enter(named))
    }

    /// A named file, whether or not there is one.
    pub(super) fn file(&mut self, named: RequestedPath) -> FoundFile {
        let parent = match named.path.parent() {
            Some(parent) if !parent.as_os_str().is_empty() => parent,
            _ => Path::new("."),
        };
        let directory = self.files.canonicalize(parent);
        let directory = directory.unwrap_or_else(|_| parent.to_owned());
        let place = || directory.join(named.path.file_name().unwrap_or_default());
        let identity = named.identity.unwrap_or_else(place);
        self.contexts.insert(directory.clone());
        FoundFile {
            identity,
            directory: directory.into(),
            path: named.path,
            linked: named.linked,
            is_requested: true,
        }
    }

    /// Follows links last, so that a file is reported by its own path if it has one.
    pub(super) fn follow_links(&mut self) {
        while !self.links.is_empty() {
            let mut links = mem::take(&mut self.links);
            links.sort();
            for (path, place) in links {
                self.follow(&path, place);
            }
        }
    }

    fn enter(&mut self, named: RequestedPath) -> Result<(), DiscoveryError> {
        let is_directory = self.files.is_directory(&named.path);
        if let Err(error) = &is_directory
            && !self.files.is_there(&named.path)
        {
            return Err(DiscoveryError::new(&named.path, error));
        }
        if self.excludes.omits_named(&named.path) {
            self.skip(&named.path, "matches an exclude pattern");
            return Ok(());
        }
        match (is_directory, &named.identity) {
            (Ok(true), Some(identity)) => {
                self.roots
                    .push(repository(identity).unwrap_or(identity).to_owned());
                if !identity.join(GIT).exists() {
                    self.contexts.extend(identity.parent().map(Path::to_owned));
                }
                let rules = IgnoreStack::above(identity, self.files).unwrap_or_default();
                self.tree(named.path, identity.clone(), rules, named.linked);
            }
            _ => {
                let found = self.file(named);
                self.found.push(found);
            }
        }
        Ok(())
    }

    fn follow(&mut self, path: &Path, place: PathBuf) {
        let found = |identity: PathBuf| FoundFile {
            directory: place.parent().unwrap_or(Path::new("")).into(),
            path: path.to_owned(),
            linked: true,
            is_requested: true,

            identity,
        };
        let target = self.files.canonicalize(path);
        let is_directory = target.is_ok() && self.files.is_directory(path).unwrap_or_default();
        let is_outside = |target: &Path| !self.roots.iter().any(|root| is_inside(target, root));
        let is_ignored = target.as_ref().is_ok_and(|target| {
            let mut is_ignored = |path, root| self.ignored_files.contains(path, root);
            let mut roots = self.roots.iter();
            roots.any(|root| is_ignored(target, root) && !is_ignored(&place, root))
        });
        match target {
            _ if !is_directory && !is_manifest_name(path) => {}
            Ok(target) if is_outside(&target) && !place.starts_with(&target) => self.skipped.push(Skipped {
                path: shown(path).into(),
                outcome: Outcome::NotChecked,
                reason: "link leads outside the project: pass its target on the command line to check it".to_owned(),
            }),
            Ok(_) if is_ignored && is_directory => self.ignored += 1,
            Ok(_) if is_ignored => self.skipped.push(Skipped {
                path: shown(path).into(),
                outcome: Outcome::NotChecked,
                reason: "link leads to a file that Git ignores: pass its target on the command line to check it".to_owned(),
            }),
            Ok(target) if is_directory => self.follow_directory(path, &place, target),
            Ok(target) => self.found.push(found(target)),
            // Reading it reports the error.
            Err(_) => self.found.push(found(place.clone())),
        }
    }

    fn follow_directory(&mut self, path: &Path, place: &Path, target: PathBuf) {
        if place.starts_with(&target) {
            return self.skip(
                path,
                "link to one of its own parent directories: not followed",
            );
        }
        match IgnoreStack::above(&target, self.files) {
            Some(rules) => self.tree(path.to_owned(), target, rules, true),
            None => self.ignored += 1,
        }
    }

    fn tree(&mut self, root: PathBuf, identity: PathBuf, mut rules: IgnoreStack, linked: bool) {
        if !self.entered.insert(identity.clone()) {
            return;
        }
        rules.enter_repository(&identity);
        rules.enter(&identity, self.files);
        let mut entries = DirectoryEntries::below(&root, self.files);
        let mut tree = DirectoryTree {
            root,
            directories: vec![identity.into()],
            rules,
            linked,
        };
        while let Some(entry) = entries.next() {
            match entry {
                Ok(entry) => {
                    if self.entry(&mut tree, entry) == Descent::Over {
                        entries.skip_directory();
                    }
                }
                Err(Unlistable { path, error }) => {
                    let path = shown(path.as_ref().unwrap_or(&tree.root)).into();
                    self.unlisted.push(Unlisted { path, error });
                }
            }
        }
    }

    fn entry(&mut self, tree: &mut DirectoryTree, entry: DirectoryEntry) -> Descent {
        let is_directory = entry.kind == EntryKind::Directory;
        tree.directories.truncate(entry.depth);
        let Some(directory) = tree.directories.last().cloned() else {
            return Descent::In;
        };
        let over = if is_directory {
            Descent::Over
        } else {
            Descent::In
        };
        if entry.name() == GIT {
            return over;
        }
        if entry.kind == EntryKind::File && !is_manifest_name(&entry.path) {
            self.scripts.add_file(&entry.path);
            if !is_template_name(&entry.path) && !is_jsonnet(&entry.path) {
                return Descent::In;
            }
        }
        let place = directory.join(entry.name());
        if self.excludes.omits(&entry.path, &tree.root)
            || tree.rules.ignores(&place, is_directory) && !self.is_tracked(&place)
        {
            self.ignored += 1;
            return over;
        }
        match entry.kind {
            EntryKind::Directory => {
                if !self.entered.insert(place.clone()) {
                    return Descent::Over;
                }
                tree.rules.enter(&place, self.files);
                tree.directories.push(place.into());
            }
            EntryKind::Link => self.links.push((entry.path, place)),
            EntryKind::File if is_jsonnet(&entry.path) => self.skip_jsonnet(&entry.path),
            EntryKind::File if !is_manifest_name(&entry.path) => self.skip_template(&entry.path),
            EntryKind::File => self.found.push(FoundFile {
                identity: place,
                directory,

                path: entry.path,
                linked: tree.linked,
                is_requested: true,
            }),
        }
        Descent::In
    }

    /// `.gitignore` does not apply to files that Git already tracks.
    fn is_tracked(&mut self, place: &Path) -> bool {
        matches!(self.files, Storage::GitSnapshot(_)) || self.tracked.contains(place)
    }

    /// Records a template of a manifest as not checked. The templates of a chart are rendered with it.
    fn skip_template(&mut self, path: &Path) {
        let bytes = self.files.read_small(path).unwrap_or_default();
        let text = String::from_utf8_lossy(&bytes);
        let has = |key| text.lines().any(|line| line.starts_with(key));
        let is_chart = |directory: &Path| self.files.is_file(&directory.join("Chart.yaml"));
        if has("apiVersion:") && has("kind:") && !path.ancestors().any(is_chart) {
            self.skipped.push(Skipped {
                path: shown(path).into(),
                outcome: Outcome::NotChecked,
                reason: "template: render it first, then check the output".to_owned(),
            });
        }
    }

    /// Records a Jsonnet program as not checked, unless jsonnet-bundler has downloaded it.
    fn skip_jsonnet(&mut self, path: &Path) {
        let is_downloads = |directory: &Path| {
            directory.ends_with("vendor")
                && self
                    .files
                    .is_file(&directory.with_file_name("jsonnetfile.json"))
        };
        if !path.ancestors().any(is_downloads) {
            self.skipped.push(Skipped {
                path: shown(path).into(),
                outcome: Outcome::NotChecked,
                reason: "Jsonnet is not evaluated: pipe its output into `seaworthy check -`"
                    .to_owned(),
            });
        }
    }

    fn skip(&mut self, path: &Path, reason: &str) {
        self.skipped.push(Skipped {
            path: shown(path).into(),
            outcome: Outcome::Empty,
            reason: reason.to_owned(),
        });
    }
}

pub(super) fn is_manifest_name(path: &Path) -> bool {
    has_extension(path, &["yaml", "yml", "json"]) || is_kustomization(path) || is_inventory(path)
}

/// Whether a file has the name of a Kubespray inventory.
fn is_inventory(path: &Path) -> bool {
    let names = ["inventory.ini", "hosts.ini"];
    path.file_name()
        .is_some_and(|name| names.iter().any(|known| name == *known))
}

/// Libraries (`.libsonnet`) have no output, and hidden files such as `.drone.jsonnet` configure other tools.
fn is_jsonnet(path: &Path) -> bool {
    let is_hidden = |name: &std::ffi::OsStr| name.as_encoded_bytes().starts_with(b".");
    has_extension(path, &["jsonnet"]) && !path.file_name().is_some_and(is_hidden)
}

fn is_template_name(path: &Path) -> bool {
    has_extension(
        path,
        &[
            "envsubst", "erb", "gotmpl", "in", "j2", "jinja", "template", "tftpl", "tmpl", "tpl",
        ],
    )
}
