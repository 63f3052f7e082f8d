//! Texts that take the place of files on disk: an editor's unsaved buffers, and fixes that are not written yet.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use super::read::{ReadError, read_file};
use super::upwards::resolved;

/// Unsaved texts, by the absolute paths of their files with links resolved. Cheap to clone.
#[derive(Clone, Debug, Default)]
pub struct Buffers(Arc<BTreeMap<PathBuf, Arc<str>>>);

impl Buffers {
    /// Sets the text of a file, which does not have to exist.
    pub fn insert(&mut self, path: &Path, text: Arc<str>) {
        Arc::make_mut(&mut self.0).insert(resolved(path), text);
    }

    /// Returns the unsaved text of a file, or else the text on disk.
    ///
    /// # Errors
    ///
    /// As [`read_file`].
    pub fn read(&self, path: &Path) -> Result<String, ReadError> {
        self.get(path)
            .map_or_else(|| read_file(path), |text| Ok(text.to_owned()))
    }

    pub(super) fn get(&self, path: &Path) -> Option<&str> {
        if self.0.is_empty() {
            return None;
        }
        self.0.get(&resolved(path)).map(|text| &**text)
    }

    /// Returns the files that were never saved.
    pub(super) fn new_files(&self) -> Vec<PathBuf> {
        let paths = self.0.keys();
        paths.filter(|path| !path.exists()).cloned().collect()
    }
}
