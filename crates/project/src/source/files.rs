//! The files of a run: on disk as they are now, or as a commit has them.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::{fs, io};

use seaworthy_base::files::{ReadError, decode};

use super::git_snapshot::{GitSnapshot, ResolvedPath, SnapshotEntry};
use super::read::{MAX_BYTES, MAX_SMALL, file_bytes, read_small, too_large};
use super::{Buffers, Medium};

/// The storage that a run reads its files from.
#[derive(Clone, Debug)]
pub(super) enum Storage {
    /// On disk, except for unsaved texts.
    Disk(Buffers),
    /// In a commit.
    GitSnapshot(Arc<GitSnapshot>),
}

impl Default for Storage {
    fn default() -> Self {
        Self::Disk(Buffers::default())
    }
}

impl Storage {
    /// The path with its links resolved.
    pub(super) fn canonicalize(&self, path: &Path) -> io::Result<PathBuf> {
        match self {
            Self::Disk(buffers) => fs::canonicalize(path).or_else(|error| {
                buffers
                    .get(path)
                    .map(|_| super::resolved(path))
                    .ok_or(error)
            }),
            Self::GitSnapshot(past) => match past.find(path)? {
                ResolvedPath::Tracked(path, _) | ResolvedPath::Outside(path) => Ok(path),
            },
        }
    }

    /// Whether the path leads to a directory.
    pub(super) fn is_directory(&self, path: &Path) -> io::Result<bool> {
        match self {
            Self::Disk(buffers) => fs::metadata(path)
                .map(|metadata| metadata.is_dir())
                .or_else(|error| buffers.get(path).map(|_| false).ok_or(error)),
            Self::GitSnapshot(past) => match past.find(path)? {
                ResolvedPath::Tracked(_, entry) => Ok(matches!(entry, SnapshotEntry::Directory(_))),
                ResolvedPath::Outside(path) => Self::default().is_directory(&path),
            },
        }
    }

    /// Whether the path leads to a file.
    pub(super) fn is_file(&self, path: &Path) -> bool {
        match self {
            Self::Disk(buffers) => path.is_file() || buffers.get(path).is_some(),
            Self::GitSnapshot(past) => match past.find(path) {
                Ok(ResolvedPath::Tracked(_, entry)) => matches!(entry, SnapshotEntry::File(..)),
                Ok(ResolvedPath::Outside(path)) => path.is_file(),
                Err(_) => false,
            },
        }
    }

    /// Whether the path exists, even as a dangling link.
    pub(super) fn is_there(&self, path: &Path) -> bool {
        match self {
            Self::Disk(buffers) => {
                fs::symlink_metadata(path).is_ok() || buffers.get(path).is_some()
            }
            Self::GitSnapshot(past) => past.entry(path).is_some() || past.find(path).is_ok(),
        }
    }

    /// Whether a path, the links on the way resolved, is a link itself.
    pub(super) fn is_link(&self, path: &Path) -> bool {
        match self {
            Self::GitSnapshot(past) if past.entry(path).is_some() => {
                matches!(past.entry(path), Some(SnapshotEntry::Link(..)))
            }
            _ => fs::symlink_metadata(path).is_ok_and(|metadata| metadata.is_symlink()),
        }
    }

    /// The text of a file, decoded.
    pub(super) fn read(&self, path: &Path) -> Result<String, ReadError> {
        match self {
            Self::Disk(buffers) => buffers.read(path),
            Self::GitSnapshot(past) => read_committed(past, path),
        }
    }

    /// The bytes of a regular file.
    pub(super) fn read_bytes(&self, path: &Path) -> Result<Vec<u8>, ReadError> {
        match self {
            Self::Disk(buffers) => buffers
                .get(path)
                .map_or_else(|| file_bytes(path), |text| Ok(text.into())),
            Self::GitSnapshot(past) => committed_bytes(past, path),
        }
    }

    /// The bytes of a small auxiliary file; `None` if it is missing, unreadable or too large.
    pub(super) fn read_small(&self, path: &Path) -> Option<Vec<u8>> {
        match self {
            Self::Disk(buffers) => buffers
                .get(path)
                .map(Vec::from)
                .or_else(|| read_small(path)),
            Self::GitSnapshot(past) => match past.find(path).ok()? {
                ResolvedPath::Tracked(path, SnapshotEntry::File(repository, id)) => {
                    let bytes = past.content(*repository, *id, &path).ok()?;
                    (bytes.len() as u64 <= MAX_SMALL).then_some(bytes)
                }
                ResolvedPath::Tracked(..) => None,
                ResolvedPath::Outside(path) => read_small(&path),
            },
        }
    }

    /// How a file is read later.
    pub(super) fn medium(&self, path: PathBuf) -> Medium {
        match self {
            Self::Disk(buffers) => Medium::Disk(buffers.clone(), path),
            Self::GitSnapshot(past) => Medium::GitSnapshot(past.clone(), path),
        }
    }
}

/// The text of a file as a commit has it, decoded.
pub(super) fn read_committed(past: &GitSnapshot, path: &Path) -> Result<String, ReadError> {
    decode(committed_bytes(past, path)?)
}

fn committed_bytes(past: &GitSnapshot, path: &Path) -> Result<Vec<u8>, ReadError> {
    let found = past.find(path);
    match found.map_err(|error| super::read::machine_error("cannot be opened", &error))? {
        ResolvedPath::Tracked(path, SnapshotEntry::File(repository, id)) => {
            let bytes = past.content(*repository, *id, &path);
            let bytes = bytes.map_err(|error| ReadError::input(error.message).help(error.help))?;
            if bytes.len() as u64 > MAX_BYTES {
                return Err(too_large(Some(bytes.len() as u64)));
            }
            Ok(bytes)
        }
        ResolvedPath::Tracked(..) => Err(ReadError::input("is a directory, not a regular file")),
        ResolvedPath::Outside(path) => file_bytes(&path),
    }
}
