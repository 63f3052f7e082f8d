//! The directory that keeps downloads between runs.
//!
//! `records/` has the last result for each address and version. It names an entry of `content/`, which never changes. Both are
//! written in `staging/` and then renamed, so that other runs never see a part of them and need no lock.

use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, SystemTime};
use std::{env, fs, io, process};

use seaworthy_base::files::{Download, Remote};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::source::read::read_small;

/// The variable that replaces the user's cache directory.
pub(super) const VARIABLE: &str = "SEAWORTHY_CACHE_DIR";

/// The age at which a staging directory counts as left behind by a run that was killed.
const ABANDONED: Duration = Duration::from_secs(24 * 60 * 60);

/// The cache of downloads.
#[derive(Clone, Debug)]
pub struct DownloadCache(PathBuf);

/// What is known about one address and version.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
pub struct CacheRecord {
    /// The last download that succeeded.
    pub content: Option<CachedContent>,
    /// Why the last attempt failed.
    pub failure: Option<DownloadFailure>,
}

/// A complete download.
#[derive(Clone, Debug, Deserialize, Serialize)]
pub struct CachedContent {
    /// Its name in the cache, from [`DownloadCache::content_name`].
    pub name: String,
    /// The version of a chart, or the commit of a repository.
    pub version: String,
    /// Whether it was downloaded without any login.
    pub is_public: bool,
}

/// Why a download failed.
#[derive(Clone, Debug, Deserialize, Serialize)]
pub enum DownloadFailure {
    /// The server has no such chart or file.
    NoSuchName,
    /// The server has no such version.
    NoSuchVersion,
    /// Anything that does not prove a mistake, with its reason.
    Other(String),
}

/// An empty directory next to the entries. It is removed when it is dropped.
#[derive(Debug)]
pub struct Staging(PathBuf);

impl DownloadCache {
    /// The cache in a directory, which does not have to exist.
    #[must_use]
    pub fn at(directory: &Path) -> Self {
        Self(directory.join("downloads-v1"))
    }

    /// Returns what is known about a download. A damaged record counts as none.
    #[must_use]
    pub fn record(&self, remote: &Remote) -> CacheRecord {
        let bytes = read_small(&self.record_path(remote)).unwrap_or_default();
        let mut record: CacheRecord = serde_json::from_slice(&bytes).unwrap_or_default();
        record.content.take_if(|content| !self.has(&content.name));
        record
    }

    /// Replaces the record of a download.
    ///
    /// # Errors
    /// If the cache cannot be written.
    pub fn save(&self, remote: &Remote, record: &CacheRecord) -> io::Result<()> {
        let staging = self.stage()?;
        let file = staging.path().join("record");
        fs::write(&file, serde_json::to_vec(record)?)?;
        fs::rename(file, self.record_path(remote))
    }

    /// The name for the content that these bytes identify.
    #[must_use]
    pub fn content_name(identity: &[u8]) -> String {
        data_encoding::HEXLOWER.encode(&Sha256::digest(identity))
    }

    /// Whether the content with this name is here.
    #[must_use]
    pub fn has(&self, name: &str) -> bool {
        name.len() == 64
            && name.bytes().all(|byte| byte.is_ascii_hexdigit())
            && self.content_path(name).exists()
    }

    /// Moves a staged file or directory into the cache.
    ///
    /// # Errors
    /// If the cache cannot be written.
    pub fn keep(&self, staged: &Path, name: &str) -> io::Result<()> {
        match fs::rename(staged, self.content_path(name)) {
            // Another run was faster.
            Err(_) if self.has(name) => Ok(()),
            result => result,
        }
    }

    /// Creates a staging directory, and the cache if it is missing.
    ///
    /// # Errors
    /// If the cache cannot be written.
    pub fn stage(&self) -> io::Result<Staging> {
        static COUNT: AtomicUsize = AtomicUsize::new(0);
        let mut builder = fs::DirBuilder::new();
        // Other users of the machine must not read private repositories.
        #[cfg(unix)]
        std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
        for part in ["records", "content", "staging"] {
            builder.recursive(true).create(self.0.join(part))?;
        }
        loop {
            let count = COUNT.fetch_add(1, Ordering::Relaxed);
            let path = self.0.join(format!("staging/{}-{count}", process::id()));
            // Containers that share a cache can have the same process ID.
            match fs::create_dir(&path) {
                Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {}
                result => return result.map(|()| Staging(path)),
            }
        }
    }

    /// Removes what killed runs have left behind.
    pub fn remove_abandoned(&self) {
        let entries = fs::read_dir(self.0.join("staging")).into_iter().flatten();
        for entry in entries.flatten() {
            let modified = entry.metadata().and_then(|metadata| metadata.modified());
            if modified.is_ok_and(|time| time + ABANDONED < SystemTime::now()) {
                drop(Staging(entry.path()));
            }
        }
    }

    /// The directory of the cache.
    #[must_use]
    pub fn path(&self) -> &Path {
        &self.0
    }

    pub(super) fn content_path(&self, name: &str) -> PathBuf {
        self.0.join("content").join(name)
    }

    fn record_path(&self, remote: &Remote) -> PathBuf {
        let Remote {
            kind,
            url,
            name,
            version,
        } = remote;
        let key = format!(
            "{kind:?} {:?} {name:?} {version:?}",
            url.trim_end_matches('/')
        );
        let name = Self::content_name(key.as_bytes());
        self.0.join("records").join(name)
    }
}

impl From<DownloadFailure> for Download {
    fn from(failure: DownloadFailure) -> Self {
        match failure {
            DownloadFailure::NoSuchName => Self::NoSuchName,
            DownloadFailure::NoSuchVersion => Self::NoSuchVersion,
            DownloadFailure::Other(reason) => Self::Failed(reason),
        }
    }
}

impl From<io::Error> for DownloadFailure {
    fn from(error: io::Error) -> Self {
        Self::Other(format!("cannot use the cache: {error}"))
    }
}

impl Staging {
    /// The directory.
    #[must_use]
    pub fn path(&self) -> &Path {
        &self.0
    }
}

impl Drop for Staging {
    fn drop(&mut self) {
        // A later run removes what remains.
        let _ = fs::remove_dir_all(&self.0);
    }
}

/// `SEAWORTHY_CACHE_DIR`, or else `seaworthy` in the user's cache directory. macOS follows XDG too, as in uv and pre-commit.
pub(super) fn configured_directory() -> Option<PathBuf> {
    let variable = |name| env::var_os(name).filter(|value| !value.is_empty());
    let of_user = || {
        let names = ["XDG_CACHE_HOME", "LOCALAPPDATA"].into_iter();
        let mut directories = names.filter_map(variable).map(PathBuf::from);
        let in_home = || Some(env::home_dir()?.join(".cache"));
        directories.find(|path| path.is_absolute()).or_else(in_home)
    };
    let own = variable(VARIABLE).map(PathBuf::from);
    std::path::absolute(own.or_else(|| Some(of_user()?.join("seaworthy")))?).ok()
}
