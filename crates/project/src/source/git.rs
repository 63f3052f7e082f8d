//! The object store and the index of a Git repository, read without Git. The only module that names `gix`.
//!
//! Only the repository's own configuration is read: to find that of the system, `gix` would run Git.

use std::path::{Path, PathBuf};
use std::{fmt, fs};

use gix::bstr::{BStr, BString};
use gix::index::entry::{Flags, Mode};
use gix::object::tree::EntryKind;
use gix::objs::{Kind, compute_hash};
use gix::{ObjectId, Repository, ThreadSafeRepository};

/// Why a commit cannot be read.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{message}\n  help: {help}")]
pub struct GitError {
    /// One line, lower case, names in backticks.
    pub message: String,
    /// The fix to suggest.
    pub help: String,
}

impl GitError {
    pub(super) fn new(message: impl Into<String>, help: impl Into<String>) -> Self {
        Self {
            message: message.into(),
            help: help.into(),
        }
    }
}

/// An object of a repository, by its hash.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct GitObjectId(ObjectId);

impl fmt::Display for GitObjectId {
    /// Its first letters, as Git shows them.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.to_hex_with_len(8).fmt(f)
    }
}

/// An entry of a tree.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum TreeEntry {
    File(GitObjectId),
    Link(GitObjectId),
    /// A commit of another repository.
    Submodule(GitObjectId),
}

/// A repository with a work tree.
pub(super) struct Git {
    store: ThreadSafeRepository,
    index: gix::worktree::Index,
    /// Its work tree, links resolved.
    pub(super) root: PathBuf,
}

impl fmt::Debug for Git {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Git")
            .field("root", &self.root)
            .finish_non_exhaustive()
    }
}

impl Git {
    /// Opens the repository whose work tree this is.
    pub(super) fn open(root: &Path) -> Result<Self, GitError> {
        let refused = |why: gix::Error| {
            let message = format!(
                "the Git repository of `{}` cannot be read: {why}",
                root.display()
            );
            GitError::new(message, "run `git status` for details")
        };
        let options = gix::open::Options::isolated();
        let store = ThreadSafeRepository::open_opts(root, options).map_err(refused)?;
        let index = store.to_thread_local().index_or_empty().map_err(refused)?;
        Ok(Self {
            store,
            index,
            root: root.to_owned(),
        })
    }

    /// Resolves a revision; `None` for `HEAD` before the first commit.
    pub(super) fn commit(&self, word: &str) -> Result<Option<GitObjectId>, GitError> {
        let repository = self.store.to_thread_local();
        let is_head = matches!(word, "HEAD" | "@");
        if is_head && repository.head().is_ok_and(|head| head.is_unborn()) {
            return Ok(None);
        }
        let spec = format!("{word}^{{commit}}");
        let found = repository.rev_parse_single(&*spec);
        let found = found.map_err(|_| unknown(&repository, word))?;
        Ok(Some(GitObjectId(found.detach())))
    }

    /// The merge base of two revisions.
    pub(super) fn merge_base(
        &self,
        word: &str,
        later: &str,
    ) -> Result<Option<GitObjectId>, GitError> {
        let (Some(other), Some(head)) = (self.commit(word)?, self.commit(later)?) else {
            return Ok(None);
        };
        let repository = self.store.to_thread_local();
        match repository.merge_base(other.0, head.0) {
            Ok(Some(base)) => Ok(Some(GitObjectId(base.detach()))),
            Ok(None) | Err(_) if is_shallow(&repository) => Err(GitError::new(
                format!(
                    "the merge base of `{word}` and `{later}` is missing: the clone is shallow"
                ),
                DEEPEN,
            )),
            Ok(None) => Err(GitError::new(
                format!("`{word}` and `{later}` have no commit in common"),
                format!("compare with `{word}` itself: `--since {word}`"),
            )),
            Err(why) => Err(GitError::new(
                format!("cannot find the merge base of `{word}` and `{later}`: {why}"),
                "run `git merge-base` for details",
            )),
        }
    }

    /// Whether the commit is here.
    pub(super) fn has(&self, commit: GitObjectId) -> bool {
        let repository = self.store.to_thread_local();
        repository.find_commit(commit.0).is_ok()
    }

    /// Tells of all that a commit holds, by its path below the root.
    pub(super) fn list(
        &self,
        commit: GitObjectId,
        visit: &mut dyn FnMut(PathBuf, TreeEntry),
    ) -> Result<(), GitError> {
        let repository = self.store.to_thread_local();
        let incomplete = |why: gix::Error| {
            let message = format!("commit {commit} is incomplete: {why}");
            GitError::new(message, "fetch it: `git fetch --refetch`")
        };
        let found = repository.find_commit(commit.0).map_err(incomplete)?;
        let mut pending = vec![(
            PathBuf::new(),
            found.tree_id().map_err(incomplete)?.detach(),
        )];
        // Trees can share subtrees, so a few objects can describe billions of files.
        let mut left = MAX_ENTRIES + 4 * self.index.entries().len();
        while let Some((directory, tree)) = pending.pop() {
            let tree = repository.find_tree(tree).map_err(incomplete)?;
            for entry in tree.iter() {
                left = left
                    .checked_sub(1 + directory.as_os_str().len() / 256)
                    .ok_or_else(|| {
                        GitError::new(
                            format!("commit {commit} has too many files"),
                            "compare with another commit",
                        )
                    })?;
                let entry = entry.map_err(incomplete)?;
                let path = directory.join(name_of(entry.filename()));
                let id = GitObjectId(entry.object_id());
                match entry.kind() {
                    EntryKind::Tree => pending.push((path, id.0)),
                    EntryKind::Commit => visit(path, TreeEntry::Submodule(id)),
                    EntryKind::Link => visit(path, TreeEntry::Link(id)),
                    EntryKind::Blob | EntryKind::BlobExecutable => {
                        visit(path, TreeEntry::File(id));
                    }
                }
            }
        }
        Ok(())
    }

    /// The content of a file or link. A Git LFS pointer is resolved.
    pub(super) fn content(&self, id: GitObjectId) -> Result<Vec<u8>, GitError> {
        let repository = self.store.to_thread_local();
        let blob = repository.find_blob(id.0).map_err(|_| {
            let message = format!("object {id} is missing: the clone is partial");
            GitError::new(message, "fetch everything: `git fetch --refetch --filter=blob:limit=1g`, or clone without `--filter`")
        })?;
        match lfs_object(&blob.data) {
            None => Ok(blob.detach().data),
            Some(name) => {
                let directory = repository.common_dir().join("lfs/objects");
                let file = directory.join(&name[..2]).join(&name[2..4]).join(&name);
                fs::read(file).map_err(|_| {
                    let message = format!("object {} of Git LFS is missing", &name[..8]);
                    GitError::new(message, "fetch it: `git lfs fetch --all`")
                })
            }
        }
    }

    /// Whether Git tracks a file, which is relative to the root.
    pub(super) fn tracks(&self, path: &Path) -> bool {
        self.index.entry_by_path(git_path(path).as_ref()).is_some()
    }

    /// The files that Git tracks, as absolute paths.
    pub(super) fn tracked(&self) -> impl Iterator<Item = PathBuf> {
        let entries = self.index.entries().iter();
        entries.map(|entry| self.root.join(name_of(entry.path(&self.index))))
    }

    /// The links that Git tracks, as absolute paths.
    pub(super) fn tracked_links(&self) -> impl Iterator<Item = PathBuf> {
        let entries = self.index.entries().iter();
        let links = entries.filter(|entry| entry.mode == Mode::SYMLINK);
        links.map(|entry| self.root.join(name_of(entry.path(&self.index))))
    }

    /// Whether Git tracks a file in this directory, which is relative to the root.
    pub(super) fn tracks_below(&self, directory: &Path) -> bool {
        let mut prefix = git_path(directory);
        prefix.push(b'/');
        self.index
            .prefixed_entries(prefix.as_ref())
            .is_some_and(|entries| !entries.is_empty())
    }

    /// Whether a sparse checkout omits a file.
    pub(super) fn omits(&self, path: &Path) -> bool {
        let entry = self.index.entry_by_path(git_path(path).as_ref());
        entry.is_some_and(|entry| entry.flags.contains(Flags::SKIP_WORKTREE))
    }

    /// Whether a file has the content of an object. If the index is up to date for it, it is not read.
    pub(super) fn is_same(&self, path: &Path, id: GitObjectId) -> bool {
        let file = self.root.join(path);
        self.has_seen(path, &file, id)
            || fs::read(&file).is_ok_and(|content| {
                let hash = compute_hash(id.0.kind(), Kind::Blob, &content);
                hash.is_ok_and(|hash| hash == id.0)
            })
    }

    fn has_seen(&self, path: &Path, file: &Path, id: GitObjectId) -> bool {
        let options = gix::index::entry::stat::Options::default();
        let entry = self.index.entry_by_path(git_path(path).as_ref());
        let Some(entry) = entry.filter(|entry| entry.id == id.0) else {
            return false;
        };
        let now = gix::index::fs::Metadata::from_path_no_follow(file).ok();
        let now = now.and_then(|now| gix::index::entry::Stat::from_fs(&now).ok());
        now.is_some_and(|now| entry.stat.matches(&now, options))
            && !entry.stat.is_racy(self.index.timestamp(), options)
    }
}

/// Converts a name from bytes, lossily if the system requires Unicode.
fn name_of(name: &BStr) -> PathBuf {
    let path = gix::path::from_bstr(name).map(std::borrow::Cow::into_owned);
    path.unwrap_or_else(|_| PathBuf::from(name.to_string()))
}

/// As Git writes paths; empty for one that it cannot write.
fn git_path(path: &Path) -> BString {
    let path = gix::path::into_bstr(path).unwrap_or_default();
    gix::path::to_unix_separators_on_windows(path).into_owned()
}

/// How many entries a commit can have beyond four times those of the work tree.
const MAX_ENTRIES: usize = 500_000;

const DEEPEN: &str = "run `git fetch --unshallow`, or set `fetch-depth: 0` (actions/checkout) or `GIT_DEPTH: 0` (GitLab)";

fn is_shallow(repository: &Repository) -> bool {
    repository.is_shallow().unwrap_or_default()
}

fn unknown(repository: &Repository, word: &str) -> GitError {
    let message = format!("`{word}` is not a known revision");
    if is_shallow(repository) {
        return GitError::new(format!("{message}, and the clone is shallow"), DEEPEN);
    }
    let remote = repository
        .find_reference(&format!("refs/remotes/origin/{word}"))
        .is_ok();
    let help = if remote {
        format!("there is `origin/{word}`")
    } else {
        match word.split_once('/') {
            Some((remote, branch)) => format!("fetch it: `git fetch {remote} {branch}`"),
            None => "`git log` lists commits, and `git branch --all` lists branches".to_owned(),
        }
    };
    GitError::new(message, help)
}

/// The name of the object that a pointer of Git LFS leads to.
///
/// <https://github.com/git-lfs/git-lfs/blob/main/docs/spec.md>
fn lfs_object(content: &[u8]) -> Option<String> {
    const BEGIN: &str = "version https://git-lfs.github.com/spec/v1\n";
    let text = std::str::from_utf8(content.get(..1024.min(content.len()))?).ok()?;
    let lines = text.strip_prefix(BEGIN)?.lines();
    let name = lines
        .filter_map(|line| line.strip_prefix("oid sha256:"))
        .next()?;
    let is_name = name.len() == 64 && name.bytes().all(|byte| byte.is_ascii_hexdigit());
    is_name.then(|| name.to_owned())
}
