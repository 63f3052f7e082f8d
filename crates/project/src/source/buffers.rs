//! Texts that take the place of files on disk: an editor's unsaved buffers, and fixes that are not written yet.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use seaworthy_base::files::ReadError;

use super::read::read_file;
use super::upwards::resolved;

/// Up to this many names are compared one by one.
const FEW: usize = 64;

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
        // Resolving a path takes one system call for each of its segments.
        let has_name = || {
            self.0
                .keys()
                .any(|known| known.file_name() == path.file_name())
        };
        if let Some(text) = self.0.get(path) {
            return Some(text);
        }
        if self.0.is_empty() || self.0.len() < FEW && !has_name() && !path.is_symlink() {
            return None;
        }
        self.0.get(&resolved(path)).map(|text| &**text)
    }

    /// Returns the files whose text differs from that on disk.
    #[must_use]
    pub fn unsaved(&self) -> Vec<PathBuf> {
        let changed = self
            .0
            .iter()
            .filter(|(path, text)| read_file(path).ok().as_deref() != Some(text));
        changed.map(|(path, _)| path.clone()).collect()
    }

    /// Returns the files that were never saved.
    pub(super) fn new_files(&self) -> Vec<PathBuf> {
        let paths = self.0.keys();
        paths.filter(|path| !path.exists()).cloned().collect()
    }
}
