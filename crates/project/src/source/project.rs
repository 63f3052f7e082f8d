//! The files of a project, on disk or in a commit, as renderers read them.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};
use std::{env, io};

use seaworthy_base::files::{Download, ProjectFiles, ReadError, Remote, is_download};

use super::boundary::{is_inside, project_root};
use super::entries::{DirectoryEntries, EntryKind};
use super::files::Storage;
use super::gitignore::{self, GIT, IgnoredFiles};
use super::{Downloads, Excludes, GitSnapshot, resolved, shown};

/// The files that a run can read: those in the repositories of the paths on the command line. Each is read once.
#[derive(Debug, Default)]
pub struct Project {
    /// What it uses from elsewhere.
    pub downloads: Downloads,
    files: Storage,
    /// The directory that contains all of `boundaries`. Paths in the project are relative to it.
    root: PathBuf,
    boundaries: BTreeSet<PathBuf>,
    /// The paths on the command line: resolved, and as they were written.
    named: BTreeMap<PathBuf, PathBuf>,
    excludes: Excludes,
    /// Files that count as missing because they will not be committed.
    pub(super) untracked: BTreeSet<PathBuf>,
    /// Whether files that Git ignores are read, unless a link leads to them. Otherwise they count as missing, as in a fresh clone.
    reads_ignored: bool,
    ignored: Mutex<IgnoredFiles>,
    contents: Cache<Result<Arc<[u8]>, ReadError>>,
    /// The contents by resolved path, so that all links to a file share them.
    targets: Mutex<HashMap<PathBuf, Arc<[u8]>>>,
    listings: Cache<Option<Vec<(String, bool)>>>,
    excluded: Cache<bool>,
    /// Directories on disk, with links resolved.
    directories: Cache<Option<PathBuf>>,
}

#[derive(Debug)]
struct Cache<T>(Mutex<HashMap<String, T>>);

impl Project {
    /// The project around a file or directory.
    #[must_use]
    pub fn around(path: &Path) -> Self {
        Self {
            reads_ignored: true,
            ..Self::new(
                &[path.to_owned()],
                &Storage::default(),
                &Excludes::default(),
            )
        }
    }

    /// The project in exactly this directory.
    #[must_use]
    pub fn at(root: &Path) -> Self {
        let root = resolved(root);
        let boundaries = BTreeSet::from([root.clone()]);
        Self {
            downloads: Downloads::new(&root, &boundaries),
            boundaries,
            root,
            reads_ignored: true,
            ..Self::default()
        }
    }

    /// The files of a commit of the repository at `root`.
    pub(super) fn of_commit(root: PathBuf, commit: GitSnapshot) -> Self {
        Self {
            files: Storage::GitSnapshot(commit.into()),
            ..Self::at(&root)
        }
    }

    pub(super) fn new(paths: &[PathBuf], files: &Storage, excludes: &Excludes) -> Self {
        let named: BTreeMap<_, _> = paths
            .iter()
            .map(|path| (resolved(path), super::path::clean(path)))
            .collect();
        // A named link must not widen the project to wherever it leads.
        let directory =
            |path: &PathBuf| resolved(path.parent().filter(|_| !path.is_dir()).unwrap_or(path));
        let directories: BTreeSet<_> = paths.iter().map(directory).collect();
        let boundaries: BTreeSet<_> = directories
            .iter()
            .map(|directory| project_root(directory))
            .collect();
        let mut above = boundaries
            .first()
            .into_iter()
            .flat_map(|first| first.ancestors());
        let root = above
            .find(|root| boundaries.iter().all(|other| other.starts_with(root)))
            .map(Path::to_owned)
            .unwrap_or_default();
        Self {
            downloads: Downloads::new(&root, &boundaries),
            files: files.clone(),
            root,
            boundaries,
            named,
            excludes: excludes.clone(),
            ..Self::default()
        }
    }

    /// Sets the text of a file, which does not have to exist.
    pub fn insert(&self, path: &str, text: &str) {
        self.contents.set(path, Ok(text.as_bytes().into()));
        let mut entry = path;
        while !entry.is_empty() {
            let (directory, name) = entry.rsplit_once('/').unwrap_or(("", entry));
            let mut names: BTreeSet<_> = self.list(directory).into_iter().flatten().collect();
            names.insert((name.to_owned(), entry != path));
            self.listings
                .set(directory, Some(names.into_iter().collect()));
            entry = directory;
        }
    }

    /// Returns the path in the project of a resolved path; `None` if it is outside.
    #[must_use]
    pub fn path_of(&self, resolved: &Path) -> Option<String> {
        resolved
            .strip_prefix(&self.root)
            .ok()
            .filter(|_| !self.boundaries.is_empty())
            .map(shown)
    }

    /// Whether it has no directory, as for standard input alone.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.boundaries.is_empty()
    }

    /// Returns the absolute path of a path in the project.
    #[must_use]
    pub fn absolute(&self, path: &str) -> PathBuf {
        self.root.join(path)
    }

    /// Returns a path in the project with its links resolved.
    #[must_use]
    pub fn canonical(&self, path: &str) -> Option<String> {
        self.path_of(&self.resolve(&self.files, path).ok()?)
    }

    /// Returns a path in the project as reports show it: below a path on the command line, or from the current directory.
    #[must_use]
    pub fn shown(&self, path: &str) -> String {
        if is_download(path) {
            return path.to_owned();
        }
        let full = self.root.join(path);
        let below_named = full
            .ancestors()
            .find_map(|above| Some(self.named.get(above)?.join(full.strip_prefix(above).ok()?)));
        let from_current = || {
            let current = resolved(&env::current_dir().ok()?);
            let mut above = current
                .ancestors()
                .take_while(|above| above.starts_with(&self.root))
                .enumerate();
            above.find_map(|(steps, above)| {
                Some(Path::new(&"../".repeat(steps)).join(full.strip_prefix(above).ok()?))
            })
        };
        shown(&super::path::clean(
            &below_named
                .or_else(from_current)
                .unwrap_or_else(|| full.clone()),
        ))
    }

    /// The paths on the command line, as paths in the project. Without any, that is its root.
    #[must_use]
    pub fn requested(&self) -> BTreeSet<String> {
        let named = self.named.keys().filter_map(|path| self.path_of(path));
        named
            .chain(self.named.is_empty().then(String::new))
            .collect()
    }

    /// Whether a path in the project is on the command line, or below a directory that is.
    #[must_use]
    pub fn is_requested(&self, path: &str) -> bool {
        self.root
            .join(path)
            .ancestors()
            .any(|above| self.named.contains_key(above))
    }

    /// Whether an exclude pattern matches a file, or Git ignores it. The file does not have to exist.
    #[must_use]
    pub fn is_excluded(&self, path: &str) -> bool {
        !is_download(path)
            && self.excluded.get(path, || {
                self.excludes.omits_named(Path::new(&self.shown(path))) || self.is_ignored(path)
            })
    }

    /// The URLs of the Git remotes, each with the directory of its clone.
    #[must_use]
    pub fn remotes(&self) -> Vec<(String, String)> {
        let urls = self.boundaries.iter().flat_map(|clone| {
            gitignore::remotes(clone)
                .into_iter()
                .map(move |url| (url, clone))
        });
        urls.filter_map(|(url, clone)| Some((url, self.path_of(clone)?)))
            .collect()
    }

    /// The files and directories that were asked for so far, including missing ones.
    pub(super) fn accessed(&self) -> Vec<PathBuf> {
        let paths = self.contents.paths().into_iter();
        let paths = paths.chain(self.listings.paths());
        paths.map(|path| self.root.join(path)).collect()
    }

    /// Whether the file `target`, which `path` resolves to, counts as missing because Git ignores it.
    fn withholds(&self, path: &Path, target: &Path) -> bool {
        let mut boundaries = self.boundaries.iter();
        let Some(root) = boundaries.find(|root| target.starts_with(root)) else {
            return false;
        };
        let mut ignored = self.ignored.lock().unwrap_or_else(PoisonError::into_inner);
        let mut is_ignored = |path: &Path| ignored.contains(path, root);
        if self.reads_ignored && path == target || !is_ignored(target) || target.is_dir() {
            return false;
        }
        let is_dependency = target.extension().is_some_and(|end| end == "tgz")
            && target.parent().is_some_and(|it| it.ends_with("charts"));
        let is_named_or_downloaded = |above: &Path| {
            let chart = above.join("Chart.yaml");
            self.named.contains_key(above) && is_ignored(above)
                || chart.is_file() && is_ignored(&chart)
        };
        !is_dependency && !target.ancestors().any(is_named_or_downloaded)
    }

    /// Only patterns below the named paths count: the user can name an ignored directory.
    fn is_ignored(&self, path: &str) -> bool {
        let full = self.root.join(path);
        let mut named = full
            .ancestors()
            .filter(|above| self.named.contains_key(*above));
        self.contains(&full) && gitignore::is_ignored(&full) && !named.any(gitignore::is_ignored)
    }

    fn contains(&self, resolved: &Path) -> bool {
        self.boundaries
            .iter()
            .any(|boundary| is_inside(resolved, boundary))
    }

    /// Resolves a file that is not a link with one system call, instead of one for each segment of its path.
    fn regular_file(&self, path: &str) -> Option<PathBuf> {
        let (directory, name) = (
            Path::new(path).parent()?.to_str()?,
            Path::new(path).file_name()?,
        );
        let file = self
            .directories
            .get(directory, || self.root.join(directory).canonicalize().ok())?
            .join(name);
        file.symlink_metadata().ok()?.is_file().then_some(file)
    }

    fn resolve(&self, files: &Storage, path: &str) -> Result<PathBuf, ReadError> {
        let regular = matches!(files, Storage::Disk(_))
            .then(|| self.regular_file(path))
            .flatten();
        match regular.map_or_else(|| files.canonicalize(&self.root.join(path)), Ok) {
            Ok(target) if self.untracked.contains(&target) => {
                Err(ReadError::input("is not added to Git"))
            }
            Ok(target) if self.withholds(&self.root.join(path), &target) => {
                Err(ReadError::input("is not read, because Git ignores it"))
            }
            Ok(target) if self.contains(&target) => Ok(target),
            Err(error) if error.kind() != io::ErrorKind::NotFound => {
                Err(super::read::machine_error("cannot be opened", &error))
            }
            _ => Err(ReadError::input("does not exist")),
        }
    }

    fn read_once(&self, files: &Storage, target: PathBuf) -> Result<Arc<[u8]>, ReadError> {
        let targets = || self.targets.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(bytes) = targets().get(&target) {
            return Ok(bytes.clone());
        }
        let bytes = files.read_bytes(&target)?.into();
        Ok(targets().entry(target).or_insert(bytes).clone())
    }

    /// Whether a commit borrows this path from the disk, so that both sides of a change have the same dependencies.
    fn is_borrowed(&self, path: &str) -> bool {
        let full = self.root.join(path);
        // The change can add a link to a file that it commits.
        let is_untracked = || !gitignore::TrackedFiles::default().contains(&resolved(&full));
        matches!(self.files, Storage::GitSnapshot(_))
            && full.exists()
            && (Path::new(path).ends_with("charts")
                || (path.ends_with(".tgz") || self.is_ignored(path)) && is_untracked())
    }

    fn list_in(&self, files: &Storage, path: &str) -> Option<BTreeSet<(String, bool)>> {
        let directory = self
            .resolve(files, path)
            .ok()
            .filter(|directory| files.is_directory(directory).unwrap_or_default())?;
        let (mut names, mut entries) =
            (BTreeSet::new(), DirectoryEntries::below(&directory, files));
        while let Some(entry) = entries.next() {
            let Ok(entry) = entry else { continue };
            let is_directory = match entry.kind {
                EntryKind::Directory => {
                    entries.skip_directory();
                    true
                }
                EntryKind::File
                    if self.withholds(&self.root.join(path).join(entry.name()), &entry.path) =>
                {
                    continue;
                }
                EntryKind::File => false,
                EntryKind::Link => match files.canonicalize(&entry.path) {
                    Ok(target) if self.withholds(&entry.path, &target) => continue,
                    Ok(target) if self.contains(&target) && !directory.starts_with(&target) => {
                        files.is_directory(&target).unwrap_or_default()
                    }
                    _ => continue,
                },
            };
            let name = entry
                .name()
                .to_str()
                .filter(|name| *name != GIT && !self.untracked.contains(&entry.path));
            names.extend(name.map(|name| (name.to_owned(), is_directory)));
        }
        Some(names)
    }
}

impl ProjectFiles for Project {
    fn is_created_locally(&self, path: &str) -> bool {
        !is_download(path)
            && self.read(path).is_err()
            && self.list(path).is_none()
            && self.is_ignored(path)
    }

    fn download(&self, remote: &Remote) -> Download {
        self.downloads.get(remote)
    }

    fn read(&self, path: &str) -> Result<Arc<[u8]>, ReadError> {
        if is_download(path) {
            return self.downloads.read(path);
        }
        let read = |files: &Storage| self.read_once(files, self.resolve(files, path)?);
        self.contents.get(path, || match read(&self.files) {
            Err(_) if self.is_borrowed(path) => read(&Storage::default()),
            result => result,
        })
    }

    fn bytes_read(&self) -> usize {
        let targets = self.targets.lock().unwrap_or_else(PoisonError::into_inner);
        targets.values().map(|bytes| bytes.len()).sum::<usize>() + self.downloads.bytes_read()
    }

    fn list(&self, path: &str) -> Option<Vec<(String, bool)>> {
        if is_download(path) {
            return self.downloads.list(path);
        }
        self.listings.get(path, || {
            let mut names = self.list_in(&self.files, path);
            if matches!(self.files, Storage::GitSnapshot(_)) {
                for entry in self
                    .list_in(&Storage::default(), path)
                    .into_iter()
                    .flatten()
                {
                    if !names.iter().any(|names| names.contains(&entry))
                        && self.is_borrowed(&shown(&Path::new(path).join(&entry.0)))
                    {
                        names.get_or_insert_default().insert(entry);
                    }
                }
            }
            names.map(Vec::from_iter)
        })
    }
}

impl<T> Default for Cache<T> {
    fn default() -> Self {
        Self(Mutex::default())
    }
}

impl<T: Clone> Cache<T> {
    fn get(&self, path: &str, compute: impl FnOnce() -> T) -> T {
        let known = self
            .0
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .get(path)
            .cloned();
        known.unwrap_or_else(|| {
            let value = compute();
            self.set(path, value.clone());
            value
        })
    }

    fn paths(&self) -> Vec<String> {
        let known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        known.keys().cloned().collect()
    }

    fn set(&self, path: &str, value: T) {
        self.0
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .insert(path.to_owned(), value);
    }
}
