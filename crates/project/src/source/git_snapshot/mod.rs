//! Reads the files of a commit from the object store.

mod difference;

use std::collections::HashMap;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};
use std::{env, fs, io};

use super::git::{Git, GitError, GitObjectId, TreeEntry};
use super::gitignore::{GIT, repository};
use super::path::{lexical, shown};

/// As many links are followed as Linux does (path_resolution(7)).
const MAX_LINKS: usize = 40;

/// The commit to compare with.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Since {
    /// A revision.
    Revision(String),
    /// The merge base of a revision and `HEAD`.
    MergeBase(String),
    /// The merge base of two revisions. The second one is checked, even if it is not checked out.
    Range(String, String),
}

/// The files of a commit.
#[derive(Debug)]
pub struct GitSnapshot {
    /// The repository, and those of its submodules.
    repositories: Vec<Git>,
    entries: HashMap<PathBuf, SnapshotEntry>,
    current: PathBuf,
    /// The commit to check instead of the work tree.
    later: Option<Arc<Self>>,
    /// Whether a whole branch is compared with it, as in a pull request.
    pub is_merge_base: bool,
    read_errors: Mutex<Vec<GitError>>,
}

/// An entry of the snapshot.
#[derive(Debug)]
pub(super) enum SnapshotEntry {
    /// A directory, with the names in it.
    Directory(Vec<OsString>),
    /// A file, with the index of its repository.
    File(usize, GitObjectId),
    /// A link, with the index of its repository.
    Link(usize, GitObjectId),
}

/// The target of a path, with links resolved.
pub(super) enum ResolvedPath<'p> {
    /// To an entry of the commit.
    Tracked(PathBuf, &'p SnapshotEntry),
    /// Out of the work tree. Such files are read from the disk.
    Outside(PathBuf),
}

impl GitSnapshot {
    /// Opens a commit of the repository that contains the paths.
    ///
    /// # Errors
    /// If there is no such commit, or a path is outside the repository.
    pub fn open(since: &Since, paths: &[PathBuf]) -> Result<Self, GitError> {
        let current = env::current_dir().unwrap_or_default();
        let root = root_of(paths, &current)?;
        let git = Git::open(&root)?;
        let commit = match since {
            Since::Revision(word) => git.commit(word)?,
            Since::MergeBase(word) => git.merge_base(word, "HEAD")?,
            Since::Range(from, to) => git.merge_base(from, to)?,
        };
        let later = match since {
            Since::Range(_, to) if git.commit(to)? != git.commit("HEAD")? => {
                Some(Self::open(&Since::Revision(to.clone()), paths)?.into())
            }
            _ => None,
        };
        let mut past = Self {
            repositories: vec![git],
            entries: HashMap::from([(root, SnapshotEntry::Directory(Vec::new()))]),
            current,
            later,
            is_merge_base: !matches!(since, Since::Revision(_)),
            read_errors: Mutex::default(),
        };
        if let Some(commit) = commit {
            past.add(0, commit)?;
        }
        Ok(past)
    }

    /// The end of a [`Since::Range`], if it is not checked out.
    #[must_use]
    pub fn later(&self) -> Option<&Arc<Self>> {
        self.later.as_ref()
    }

    /// Adds the entries of a commit, and those of its submodules that are checked out.
    fn add(&mut self, repository: usize, commit: GitObjectId) -> Result<(), GitError> {
        let git = &self.repositories[repository];
        let root = git.root.clone();
        let mut held = Vec::new();
        git.list(commit, &mut |path, entry| {
            if !git.omits(&path) {
                held.push((root.join(path), entry));
            }
        })?;
        for (path, entry) in held {
            match entry {
                TreeEntry::File(id) => self.put(path, SnapshotEntry::File(repository, id)),
                TreeEntry::Link(id) => self.put(path, SnapshotEntry::Link(repository, id)),
                TreeEntry::Submodule(commit) if path.join(GIT).exists() => {
                    let git = Git::open(&path)?;
                    if !git.has(commit) {
                        let name = shown(path.strip_prefix(&root).unwrap_or(&path));
                        let message =
                            format!("submodule `{name}` was at commit {commit}, which is missing");
                        return Err(GitError::new(
                            message,
                            format!("fetch it: `git -C {name} fetch`"),
                        ));
                    }
                    self.repositories.push(git);
                    self.put(path, SnapshotEntry::Directory(Vec::new()));
                    self.add(self.repositories.len() - 1, commit)?;
                }
                TreeEntry::Submodule(_) => {}
            }
        }
        Ok(())
    }

    /// Adds an entry and its parent directories.
    fn put(&mut self, path: PathBuf, entry: SnapshotEntry) {
        let (parent, name) = (path.parent().map(Path::to_owned), path.file_name());
        let name = name.map(OsString::from);
        if self.entries.insert(path, entry).is_some() {
            return;
        }
        let (Some(parent), Some(name)) = (parent, name) else {
            return;
        };
        match self.entries.get_mut(&parent) {
            Some(SnapshotEntry::Directory(names)) => names.push(name),
            _ => self.put(parent.clone(), SnapshotEntry::Directory(vec![name])),
        }
    }

    /// Resolves a path.
    ///
    /// # Errors
    /// If the path does not exist, or links form a loop.
    pub(super) fn find(&self, path: &Path) -> io::Result<ResolvedPath<'_>> {
        let mut rest = lexical(&self.current.join(path));
        for _ in 0..MAX_LINKS {
            let Some(link) = self.first_link(&rest) else {
                return self.at(rest);
            };
            rest = link?;
        }
        Err(io::Error::other("too many levels of symbolic links"))
    }

    /// Looks up a path that has no links.
    fn at(&self, path: PathBuf) -> io::Result<ResolvedPath<'_>> {
        match self.entries.get(&path) {
            Some(entry) => Ok(ResolvedPath::Tracked(path, entry)),
            None if path.starts_with(self.root()) => Err(io::ErrorKind::NotFound.into()),
            None => match fs::canonicalize(&path)? {
                inside if inside.starts_with(self.root()) && inside != path => self.find(&inside),
                outside => Ok(ResolvedPath::Outside(outside)),
            },
        }
    }

    /// The path with its first link followed; `None` if there is none.
    fn first_link(&self, path: &Path) -> Option<io::Result<PathBuf>> {
        let below = path.strip_prefix(self.root()).ok()?;
        let mut directory = self.root().to_owned();
        let mut names = below.components();
        while let Some(name) = names.next() {
            let here = directory.join(name);
            if let Some(SnapshotEntry::Link(repository, id)) = self.entries.get(&here) {
                let target = self.content(*repository, *id, &here);
                let target = target.map_err(io::Error::other).map(|target| {
                    let target = String::from_utf8_lossy(&target).into_owned();
                    lexical(&directory.join(target).join(names.as_path()))
                });
                return Some(target);
            }
            directory = here;
        }
        None
    }

    /// The entry at a path, without following links.
    pub(super) fn entry(&self, path: &Path) -> Option<&SnapshotEntry> {
        self.entries.get(path)
    }

    /// The content of a file. An error is also recorded for [`Self::trouble`].
    pub(super) fn content(
        &self,
        repository: usize,
        id: GitObjectId,
        path: &Path,
    ) -> Result<Vec<u8>, GitError> {
        self.repositories[repository].content(id).map_err(|error| {
            let path = shown(path.strip_prefix(self.root()).unwrap_or(path));
            let error = GitError::new(format!("`{path}`: {}", error.message), error.help);
            let mut read_errors = self
                .read_errors
                .lock()
                .unwrap_or_else(PoisonError::into_inner);
            read_errors.push(error.clone());
            error
        })
    }

    /// The first read error. After one, a comparison with this commit is not reliable.
    #[must_use]
    pub fn trouble(&self) -> Option<GitError> {
        let read_errors = self
            .read_errors
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        read_errors.first().cloned()
    }

    /// Whether the YAML document around a byte is unchanged since the commit.
    #[must_use]
    pub fn had_document(&self, file: &str, byte: u32) -> bool {
        let path = Path::new(file);
        let then = match self.find(path) {
            Ok(ResolvedPath::Tracked(place, SnapshotEntry::File(repository, id))) => {
                self.content(*repository, *id, &place).ok()
            }
            _ => None,
        };
        let then = then.and_then(|then| String::from_utf8(then).ok());
        let now = fs::read_to_string(path).ok();
        then.zip(now)
            .is_some_and(|(then, now)| then.contains(document_at(&now, byte as usize)))
    }

    /// Whether Git tracks a resolved file. Files of other repositories count as tracked.
    pub(super) fn tracks(&self, file: &Path) -> bool {
        let root = self.root();
        let is_own = file.parent().and_then(repository) == Some(root);
        let below = file.strip_prefix(root).ok().filter(|_| is_own);
        below.is_none_or(|below| self.repositories[0].tracks(below))
    }

    fn root(&self) -> &Path {
        &self.repositories[0].root
    }
}

/// The document around a byte.
fn document_at(text: &str, byte: usize) -> &str {
    const BREAK: &str = "\n---";
    let (before, after) = text.split_at_checked(byte).unwrap_or((text, ""));
    let start = before.rfind(BREAK).map_or(0, |at| at + BREAK.len());
    let end = after.find(BREAK).map_or(text.len(), |at| byte + at);
    text[start..end].trim()
}

/// The work tree that contains all paths.
fn root_of(paths: &[PathBuf], current: &Path) -> Result<PathBuf, GitError> {
    let mut root: Option<PathBuf> = None;
    for path in paths {
        if path.as_os_str() == "-" {
            return Err(GitError::new(
                "`--since` and `--diff-base` do not work with standard input",
                "pass files or directories of a Git repository",
            ));
        }
        let place = fs::canonicalize(path).unwrap_or_else(|_| lexical(&current.join(path)));
        let name = shown(path);
        match (&root, repository(&place)) {
            (None, Some(own)) => root = Some(own.to_owned()),
            (None, None) => {
                return Err(GitError::new(
                    format!("`{name}` is not in a Git repository"),
                    "run it in a work tree, or without `--since` and `--diff-base`",
                ));
            }
            (Some(root), _) if place.starts_with(root) => {}
            (Some(root), _) => {
                return Err(GitError::new(
                    format!("`{name}` is outside the Git repository `{}`", shown(root)),
                    "check each repository in a separate run",
                ));
            }
        }
    }
    root.ok_or_else(|| GitError::new("no paths to check", "pass files or directories"))
}
