//! Shows the downloads that a project asks for among its files, below [`DOWNLOADS`].
//!
//! Nothing else of the cache can be read: other projects keep their private downloads there.

mod cache;

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};

use seaworthy_base::files::{
    DOWNLOADS, Download, ProjectFiles, ReadError, Remote, RemoteKind, address_of,
};
use seaworthy_base::value::path::is_at_or_below;
use seaworthy_base::value::placeholder::is_placeholder;

use super::gitignore::GIT;
use super::read::file_bytes;
use super::{GitSnapshot, Project, Since, resolved, shown};

pub use cache::{CacheRecord, CachedContent, DownloadCache, DownloadFailure, Staging};

/// The downloads of one project.
#[derive(Debug, Default)]
pub struct Downloads {
    /// The directories of the project.
    boundaries: BTreeSet<PathBuf>,
    /// The real path of [`DOWNLOADS`], which must not exist.
    namesake: PathBuf,
    cache: OnceLock<Result<DownloadCache, String>>,
    state: Mutex<DownloadState>,
}

/// The addresses for which the user's logins can be used.
#[derive(Clone, Debug, Default)]
pub enum Logins {
    /// The user has chosen all addresses.
    #[default]
    All,
    /// A stranger might have chosen the others.
    Only {
        /// The addresses that the base of the change names.
        addresses: BTreeSet<String>,
        /// The addresses in the central configuration. Each covers all that are below it.
        prefixes: Vec<String>,
    },
}

#[derive(Debug, Default)]
struct DownloadState {
    logins: Logins,
    asked: BTreeMap<Remote, Download>,
    /// By path in the project.
    mounts: BTreeMap<String, Arc<MountedDownload>>,
}

#[derive(Debug)]
struct MountedDownload {
    /// Its name in the cache.
    name: String,
    files: MountedFiles,
}

#[derive(Debug)]
enum MountedFiles {
    File(Arc<[u8]>),
    Repository(Box<Project>),
}

impl Logins {
    /// Whether logins can be used for a download.
    #[must_use]
    pub fn cover(&self, remote: &Remote) -> bool {
        let Self::Only {
            addresses,
            prefixes,
        } = self
        else {
            return true;
        };
        let address = remote.address();
        // A server resolves dots and escapes, which can lead out of a prefix.
        let is_plain = !address.contains(['%', '\\']) && !address.contains("..");
        let is_below = |prefix: &String| is_at_or_below(&address, &address_of(prefix));
        addresses.contains(&address) || is_plain && prefixes.iter().any(is_below)
    }
}

impl Downloads {
    pub(super) fn new(root: &Path, boundaries: &BTreeSet<PathBuf>) -> Self {
        Self {
            boundaries: boundaries.clone(),
            namesake: root.join(DOWNLOADS),
            ..Self::default()
        }
    }

    /// Returns the cache.
    ///
    /// # Errors
    /// If there is none, or a pull request could change what is read from it.
    pub fn cache(&self) -> Result<&DownloadCache, &str> {
        let cache = self.cache.get_or_init(|| {
            let advice = format!("set `{}` to a directory outside it", cache::VARIABLE);
            let directory = cache::configured_directory()
                .ok_or_else(|| format!("there is no home directory; set `{}`", cache::VARIABLE))?;
            // A link in the repository could lead the cache out of it, so each directory on the way counts.
            let above = directory.ancestors();
            let count = above.take_while(|it| !it.ends_with("..")).count();
            let places: Vec<_> = above.take(count + 1).flat_map(Path::canonicalize).collect();
            let is_inside = |root: &PathBuf| {
                places.iter().any(|place| place.starts_with(root)) && root.join(GIT).exists()
            };
            if self.boundaries.iter().any(is_inside) {
                let directory = shown(&directory);
                return Err(format!(
                    "the cache `{directory}` is in the repository; {advice}"
                ));
            }
            if self.namesake.symlink_metadata().is_ok() {
                return Err(format!(
                    "the name `{DOWNLOADS}` is reserved; rename that directory"
                ));
            }
            Ok(DownloadCache::at(&directory))
        });
        cache.as_ref().map_err(String::as_str)
    }

    /// All that rendering has asked for since the last call of [`Self::reset`], whether it is downloaded or not.
    #[must_use]
    pub fn wanted(&self) -> Vec<Remote> {
        self.state().asked.keys().cloned().collect()
    }

    /// Forgets what was read from the cache. From now on, downloads that used a login are visible only as far as `logins` allows.
    pub fn reset(&self, logins: Logins) {
        *self.state() = DownloadState {
            logins,
            ..DownloadState::default()
        };
    }

    pub(super) fn get(&self, remote: &Remote) -> Download {
        let words = [&remote.url, &remote.name, &remote.version];
        if words.into_iter().any(|word| is_placeholder(word)) {
            return Download::Failed("its address or version has a variable".to_owned());
        }
        let mut state = self.state();
        if let Some(known) = state.asked.get(remote) {
            return known.clone();
        }
        let download = match (!self.boundaries.is_empty()).then(|| self.cache()) {
            Some(Ok(cache)) => state.look_up(cache, remote),
            Some(Err(reason)) => Download::Failed(reason.to_owned()),
            None => Download::Pending,
        };
        state.asked.insert(remote.clone(), download.clone());
        download
    }

    pub(super) fn read(&self, path: &str) -> Result<Arc<[u8]>, ReadError> {
        let found = self.mount_of(path);
        match found
            .as_ref()
            .map(|(mount, inside)| (&mount.files, *inside))
        {
            Some((MountedFiles::File(bytes), "")) => Ok(bytes.clone()),
            Some((MountedFiles::Repository(files), inside)) => files.read(inside),
            _ => Err(ReadError::input("does not exist")),
        }
    }

    pub(super) fn list(&self, path: &str) -> Option<Vec<(String, bool)>> {
        let (mount, inside) = self.mount_of(path)?;
        match &mount.files {
            MountedFiles::File(_) => None,
            MountedFiles::Repository(files) => files.list(inside),
        }
    }

    pub(super) fn bytes_read(&self) -> usize {
        let size = |mount: &Arc<MountedDownload>| match &mount.files {
            MountedFiles::File(bytes) => bytes.len(),
            MountedFiles::Repository(files) => files.bytes_read(),
        };
        self.state().mounts.values().map(size).sum()
    }

    /// The download that has a path, and the path inside it.
    fn mount_of<'p>(&self, path: &'p str) -> Option<(Arc<MountedDownload>, &'p str)> {
        let state = self.state();
        let ends = path.match_indices('/').map(|(at, _)| at);
        ends.chain([path.len()]).rev().find_map(|end| {
            let mount = state.mounts.get(&path[..end])?;
            Some((mount.clone(), path[end..].trim_start_matches('/')))
        })
    }

    fn state(&self) -> MutexGuard<'_, DownloadState> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl DownloadState {
    fn look_up(&mut self, cache: &DownloadCache, remote: &Remote) -> Download {
        let CacheRecord { content, failure } = cache.record(remote);
        let Some(content) = content.filter(|it| it.is_public || self.logins.cover(remote)) else {
            return failure.map_or(Download::Pending, Download::from);
        };
        let mut path = mount_path(remote, &content.version);
        if self.overlaps(&path, &content.name) {
            path = path.replacen('/', &format!("/{}/", content.name), 1);
        }
        if !self.mounts.contains_key(&path) {
            let files = match open(remote.kind, &cache.content_path(&content.name)) {
                Ok(files) => files,
                Err(reason) => return Download::Failed(reason),
            };
            let name = content.name;
            let mount = Arc::new(MountedDownload { name, files });
            self.mounts.insert(path.clone(), mount);
        }
        let version = content.version;
        Download::Ready { path, version }
    }

    /// Whether other content is at, above or below a path. One download must never replace a file of another.
    fn overlaps(&self, path: &str, name: &str) -> bool {
        self.mounts
            .iter()
            .any(|(other, mount)| match other == path {
                true => mount.name != name,
                false => is_at_or_below(other, path) || is_at_or_below(path, other),
            })
    }
}

/// The path of a download in the project. Reports show it, so it is the same on every machine.
fn mount_path(remote: &Remote, version: &str) -> String {
    let address = address_of(remote.url.split('?').next().unwrap_or_default());
    let path = match remote.kind {
        RemoteKind::Chart => format!("{address}/{}-{version}.tgz", remote.name),
        RemoteKind::Repository => format!("{address}@{version:.12}"),
        RemoteKind::File => address,
    };
    let names = path
        .split('/')
        .filter(|name| !matches!(*name, "" | "." | ".."));
    let names: Vec<_> = names.collect();
    format!("{DOWNLOADS}/{}", names.join("/"))
}

/// A repository has no checked-out files, so its links and attributes cannot affect the machine.
fn open(kind: RemoteKind, content: &Path) -> Result<MountedFiles, String> {
    if kind != RemoteKind::Repository {
        let bytes =
            file_bytes(content).map_err(|error| format!("its copy in the cache {error}"))?;
        return Ok(MountedFiles::File(bytes.into()));
    }
    let root = resolved(content);
    let head = Since::Revision("HEAD".to_owned());
    let commit = GitSnapshot::open(&head, std::slice::from_ref(&root));
    let files = Project::of_commit(root, commit.map_err(|error| error.message)?);
    Ok(MountedFiles::Repository(Box::new(files)))
}
