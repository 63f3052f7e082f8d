//! Keeps results for as long as the files that they were made from are unchanged.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::mem;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use seaworthy_base::budget::{Amount, Budget};
use seaworthy_base::files::{Download, ProjectFiles, ReadError, Remote};
use seaworthy_helm::Chart;

use super::Rendering;

/// Renderings and loaded charts, for later runs over nearly the same files.
#[derive(Debug, Default)]
pub struct RenderCache {
    pub(super) renderings: Memo<Rendering>,
    pub(super) charts: Memo<Result<Chart, seaworthy_helm::Error>>,
    pub(super) explorations: Memo<super::Exploration>,
}

impl RenderCache {
    /// Drops everything that was not used since the last call.
    pub fn evict_unused(&self) {
        self.renderings.evict_unused();
        self.charts.evict_unused();
        self.explorations.evict_unused();
    }
}

/// Results by the hash of their arguments.
#[derive(Debug)]
pub struct Memo<T>(Mutex<BTreeMap<u64, CachedResult<T>>>);

#[derive(Debug)]
struct CachedResult<T> {
    value: Arc<T>,
    accesses: Arc<Accesses>,
    cost: Amount,
    is_used: bool,
}

/// The files and directories that a result depends on; `None` for those that were missing.
#[derive(Debug, Default)]
struct Accesses {
    downloads: BTreeMap<Remote, Download>,
    files: BTreeMap<String, Option<Arc<[u8]>>>,
    directories: BTreeMap<String, Option<Vec<(String, bool)>>>,
}

impl<T> Default for Memo<T> {
    fn default() -> Self {
        Self(Mutex::default())
    }
}

impl<T> Memo<T> {
    /// Returns the result for `key`. It is computed again if anything that it read has changed.
    pub fn get(
        &self,
        key: impl Hash,
        files: &dyn ProjectFiles,
        compute: impl FnOnce(&Recorder<'_>) -> T,
    ) -> Arc<T> {
        self.get_within(key, files, &Budget::unlimited(), |files, _| compute(files))
    }

    /// Like [`Self::get`]. A known result costs as much as computing it, so the outcome never depends on who came first.
    pub(super) fn get_within(
        &self,
        key: impl Hash,
        files: &dyn ProjectFiles,
        budget: &Budget,
        compute: impl FnOnce(&Recorder<'_>, &Budget) -> T,
    ) -> Arc<T> {
        let (left, mut hasher) = (budget.left(), DefaultHasher::new());
        key.hash(&mut hasher);
        let complete = hasher.finish();
        // A result that ran out is valid only for the same budget.
        left.hash(&mut hasher);
        let exhausted = hasher.finish();
        let known = |key| {
            let (value, accesses, cost) = lock(&self.0).get_mut(&key).map(|entry| {
                entry.is_used = true;
                (entry.value.clone(), entry.accesses.clone(), entry.cost)
            })?;
            let applies = key == exhausted || left.covers(cost);
            (applies && accesses.are_current(files)).then_some((value, cost))
        };
        let (value, cost) = known(complete)
            .or_else(|| known(exhausted))
            .unwrap_or_else(|| {
                let recorder = Recorder {
                    files,
                    accesses: Mutex::default(),
                };
                let own = Budget::new(left);
                let value = Arc::new(compute(&recorder, &own));
                let entry = CachedResult {
                    value: value.clone(),
                    accesses: Arc::new(mem::take(&mut *lock(&recorder.accesses))),
                    cost: own.charged(),
                    is_used: true,
                };
                let key = if own.is_exhausted() {
                    exhausted
                } else {
                    complete
                };
                lock(&self.0).insert(key, entry);
                (value, own.charged())
            });
        // The caller looks at the budget.
        let _ = budget.charge(cost);
        value
    }

    /// Drops the results that were not asked for since the last call.
    pub fn evict_unused(&self) {
        lock(&self.0).retain(|_, entry| mem::take(&mut entry.is_used));
    }
}

impl Accesses {
    fn are_current(&self, files: &dyn ProjectFiles) -> bool {
        // The files of a download exist only after it was asked for.
        let mut downloads = self.downloads.iter();
        downloads.all(|(remote, download)| files.download(remote) == *download)
            && self
                .files
                .iter()
                .all(|(path, bytes)| files.read(path).ok() == *bytes)
            && self
                .directories
                .iter()
                .all(|(path, names)| files.list(path) == *names)
    }
}

/// Files that remember what was read.
pub struct Recorder<'f> {
    files: &'f dyn ProjectFiles,
    accesses: Mutex<Accesses>,
}

impl Recorder<'_> {
    pub(super) fn has_read(&self, path: &str) -> bool {
        lock(&self.accesses).files.contains_key(path)
    }

    pub(super) fn downloads(&self) -> BTreeMap<Remote, Download> {
        lock(&self.accesses).downloads.clone()
    }
}

impl ProjectFiles for Recorder<'_> {
    fn is_created_locally(&self, path: &str) -> bool {
        self.read(path).is_err() && self.files.is_created_locally(path)
    }

    fn download(&self, remote: &Remote) -> Download {
        let download = self.files.download(remote);
        let downloads = &mut lock(&self.accesses).downloads;
        downloads.insert(remote.clone(), download.clone());
        download
    }

    fn read(&self, path: &str) -> Result<Arc<[u8]>, ReadError> {
        let bytes = self.files.read(path);
        lock(&self.accesses)
            .files
            .insert(path.to_owned(), bytes.as_ref().ok().cloned());
        bytes
    }

    fn list(&self, path: &str) -> Option<Vec<(String, bool)>> {
        let names = self.files.list(path);
        lock(&self.accesses)
            .directories
            .insert(path.to_owned(), names.clone());
        names
    }
}

pub(super) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
