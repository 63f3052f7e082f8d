//! Lists a directory recursively, parents first. The only module that uses `walkdir`.

use std::ffi::{OsStr, OsString};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::vec;

use seaworthy_base::files::ReadError;
use walkdir::WalkDir;

use super::files::Storage;
use super::git_snapshot::{self, GitSnapshot, ResolvedPath};
use super::{Buffers, resolved};

/// An entry of a directory.
#[derive(Debug)]
pub(super) struct DirectoryEntry {
    /// Its path, beginning with that of the listed directory.
    pub(super) path: PathBuf,
    /// Its depth below the listed directory.
    pub(super) depth: usize,
    pub(super) kind: EntryKind,
}

/// The type of an entry, without following links.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum EntryKind {
    Directory,
    Link,
    /// A regular or special file.
    File,
}

impl DirectoryEntry {
    /// The last name of its path.
    pub(super) fn name(&self) -> &OsStr {
        self.path.file_name().unwrap_or_default()
    }
}

/// The entries below a directory.
pub(super) enum DirectoryEntries {
    Disk(DiskEntries),
    GitSnapshot(SnapshotEntries),
}

impl DirectoryEntries {
    pub(super) fn below(directory: &Path, files: &Storage) -> Self {
        match files {
            Storage::Disk(buffers) => Self::Disk(DiskEntries::below(directory, buffers)),
            Storage::GitSnapshot(past) => {
                Self::GitSnapshot(SnapshotEntries::below(directory, past))
            }
        }
    }

    /// Skips the contents of the directory that was returned last.
    pub(super) fn skip_directory(&mut self) {
        match self {
            Self::Disk(entries) => {
                entries.walk.skip_current_dir();
                entries.unsaved.clear();
            }
            Self::GitSnapshot(entries) => entries.entered = None,
        }
    }
}

impl Iterator for DirectoryEntries {
    type Item = Result<DirectoryEntry, Unlistable>;

    fn next(&mut self) -> Option<Self::Item> {
        match self {
            Self::Disk(entries) => entries.next(),
            Self::GitSnapshot(entries) => entries.next().map(Ok),
        }
    }
}

/// The entries below a directory on disk, including files that exist only as buffers.
pub(super) struct DiskEntries {
    walk: walkdir::IntoIter,
    new_files: Vec<PathBuf>,
    /// The new files of the directory that came last.
    unsaved: Vec<DirectoryEntry>,
}

impl DiskEntries {
    fn below(directory: &Path, buffers: &Buffers) -> Self {
        let mut entries = Self {
            walk: WalkDir::new(directory).min_depth(1).into_iter(),
            new_files: buffers.new_files(),
            unsaved: Vec::new(),
        };
        entries.enter(directory, 0);
        entries
    }

    fn enter(&mut self, directory: &Path, depth: usize) {
        let files = self.new_files.iter();
        let inside = files.filter(|file| file.parent() == Some(&resolved(directory)));
        let names = inside.filter_map(|file| file.file_name());
        self.unsaved.extend(names.map(|name| DirectoryEntry {
            path: directory.join(name),
            depth: depth + 1,
            kind: EntryKind::File,
        }));
    }

    fn next(&mut self) -> Option<Result<DirectoryEntry, Unlistable>> {
        if let Some(entry) = self.unsaved.pop() {
            return Some(Ok(entry));
        }
        let entry = match self.walk.next()? {
            Ok(entry) => on_disk(entry),
            Err(error) => return Some(Err(Unlistable::new(&error))),
        };
        if entry.kind == EntryKind::Directory {
            self.enter(&entry.path, entry.depth);
        }
        Some(Ok(entry))
    }
}

fn on_disk(entry: walkdir::DirEntry) -> DirectoryEntry {
    let kind = match entry.file_type() {
        kind if kind.is_dir() => EntryKind::Directory,
        kind if kind.is_symlink() => EntryKind::Link,
        _ => EntryKind::File,
    };
    let depth = entry.depth();
    DirectoryEntry {
        path: entry.into_path(),
        depth,
        kind,
    }
}

/// Something below a directory that cannot be listed.
#[derive(Debug)]
pub(super) struct Unlistable {
    /// `None` if it is unknown.
    pub(super) path: Option<PathBuf>,
    pub(super) error: ReadError,
}

impl Unlistable {
    fn new(error: &walkdir::Error) -> Self {
        let path = error.path().map(Path::to_owned);
        let error = match error.io_error() {
            Some(error) => super::read::machine_error("cannot be listed", error),
            None => ReadError::input(format!("cannot be listed: {error}")),
        };
        Self { path, error }
    }
}

/// The entries below a directory of a commit.
pub(super) struct SnapshotEntries {
    past: Arc<GitSnapshot>,
    open: Vec<OpenDirectory>,
    /// The directory that came last, and is entered next.
    entered: Option<OpenDirectory>,
}

/// A directory, and the names in it that are still to come.
struct OpenDirectory {
    /// As it was given, and with the links on the way resolved.
    path: PathBuf,
    place: PathBuf,
    names: vec::IntoIter<OsString>,
}

impl SnapshotEntries {
    fn below(directory: &Path, past: &Arc<GitSnapshot>) -> Self {
        let found = past.find(directory).ok();
        let entered = found.and_then(|target| match target {
            ResolvedPath::Tracked(place, git_snapshot::SnapshotEntry::Directory(names)) => {
                Some(OpenDirectory {
                    path: directory.to_owned(),
                    place,
                    names: names.clone().into_iter(),
                })
            }
            _ => None,
        });
        Self {
            past: past.clone(),
            open: Vec::new(),
            entered,
        }
    }
}

impl Iterator for SnapshotEntries {
    type Item = DirectoryEntry;

    fn next(&mut self) -> Option<DirectoryEntry> {
        self.open.extend(self.entered.take());
        loop {
            let depth = self.open.len();
            let open = self.open.last_mut()?;
            let Some(name) = open.names.next() else {
                self.open.pop();
                continue;
            };
            let (path, place) = (open.path.join(&name), open.place.join(&name));
            let kind = match self.past.entry(&place) {
                Some(git_snapshot::SnapshotEntry::Directory(names)) => {
                    self.entered = Some(OpenDirectory {
                        path: path.clone(),
                        place,
                        names: names.clone().into_iter(),
                    });
                    EntryKind::Directory
                }
                Some(git_snapshot::SnapshotEntry::Link(..)) => EntryKind::Link,
                Some(git_snapshot::SnapshotEntry::File(..)) => EntryKind::File,
                None => continue,
            };
            return Some(DirectoryEntry { path, depth, kind });
        }
    }
}
