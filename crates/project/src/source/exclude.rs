//! Globs that exclude files and directories.

use std::env;
use std::path::{Path, PathBuf};

use super::globs::{GlobError, GlobSet, Globs, compile};
use super::path::shown;

/// The exclude patterns of the command line and the configurations.
///
/// A pattern is matched against the path from the current directory and the path from the directory being walked; one
/// without `/` against every name. `*` stays inside a segment, `**` does not; a directory that matches is left out with
/// everything below it.
#[derive(Clone, Debug, Default)]
pub struct Excludes {
    globs: GlobSet,
    current: PathBuf,
    anchored: Vec<Globs>,
}

/// An invalid pattern.
#[derive(Clone, Debug, thiserror::Error)]
#[error("exclude pattern `{pattern}`: {cause}")]
pub struct ExcludeError {
    /// As the user wrote it.
    pub pattern: String,
    /// The reason why it is invalid.
    pub cause: String,
}

impl Excludes {
    /// From patterns as the user wrote them.
    ///
    /// # Errors
    ///
    /// The first invalid pattern.
    pub fn new(patterns: &[impl AsRef<str>]) -> Result<Self, ExcludeError> {
        let error = |GlobError { pattern, cause }| ExcludeError { pattern, cause };
        let globs = compile(patterns).map_err(error)?;
        let current = env::current_dir().unwrap_or_default();
        Ok(Self {
            globs,
            current,
            anchored: Vec::new(),
        })
    }

    /// Adds globs that are relative to their own directory.
    #[must_use]
    pub fn and(mut self, anchored: Globs) -> Self {
        self.anchored.push(anchored);
        self
    }

    /// Whether a path below `root` is excluded. The caller has already checked its parents.
    pub(super) fn omits(&self, path: &Path, root: &Path) -> bool {
        if self.matches_anchored(path) {
            return true;
        }
        if self.globs.is_empty() {
            return false;
        }
        let from_root = path.strip_prefix(root).unwrap_or(path);
        self.globs.is_match(shown(from_root)) || self.matches(path)
    }

    /// Whether a path that the user named is left out, itself or by one of its parents.
    pub(super) fn omits_named(&self, path: &Path) -> bool {
        self.matches_anchored(path)
            || !self.globs.is_empty() && path.ancestors().any(|part| self.matches(part))
    }

    fn matches_anchored(&self, path: &Path) -> bool {
        self.anchored.iter().any(|globs| globs.matches(path))
    }

    fn matches(&self, path: &Path) -> bool {
        let from_current = path.strip_prefix(&self.current).unwrap_or(path);
        self.globs.is_match(shown(from_current)) || self.globs.is_match(shown(path))
    }
}
