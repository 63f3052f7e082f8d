//! Finds files in parent directories, and resolves paths.

use std::path::{Path, PathBuf};
use std::{env, fs};

use super::gitignore::GIT;
use super::path::lexical;

/// The files with one of these names in the nearest directory that has any, from `directory` upwards. The root of a Git work
/// tree is the last directory that is looked at.
#[must_use]
pub fn nearest(directory: &Path, names: &[&str]) -> Vec<PathBuf> {
    for directory in directory.ancestors() {
        let files = names.iter().map(|name| directory.join(name));
        // A dangling link is also found, so that reading it reports the error.
        let found: Vec<_> = files
            .filter(|file| !file.is_dir() && file.symlink_metadata().is_ok())
            .collect();
        if !found.is_empty() || directory.join(GIT).exists() {
            return found;
        }
    }
    Vec::new()
}

/// Resolves links. A path that does not exist is only made absolute.
#[must_use]
pub fn resolved(path: &Path) -> PathBuf {
    fs::canonicalize(path).unwrap_or_else(|_| absolute(path))
}

/// Makes a path absolute without resolving links.
#[must_use]
pub fn absolute(path: &Path) -> PathBuf {
    lexical(&env::current_dir().unwrap_or_default().join(path))
}

/// Whether a path is at or below a directory, with links resolved.
#[must_use]
pub fn is_within(path: &Path, directory: &Path) -> bool {
    resolved(path).starts_with(resolved(directory))
}
