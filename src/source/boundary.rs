//! Keeps reads and writes inside the project. Links and configured paths can come from a stranger's pull request.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::{env, io};

use super::gitignore::{GIT, repository};
use super::read::missing;
use super::{CONFIGURATION, ReadError, resolved};

/// Checks a path that the file `referrer` asks for. The path does not have to exist.
///
/// # Errors
///
/// When the path leads out of the project of `referrer`, or into `.git`.
pub fn confine(path: &Path, referrer: &Path) -> Result<(), ReadError> {
    let root = project_root(&directory_of(referrer));
    // A file that does not exist yet is created below its nearest existing ancestor. A dangling link could lead anywhere.
    let mut ancestors = path.ancestors();
    let existing = ancestors.find(|part| part.symlink_metadata().is_ok());
    match existing.unwrap_or(Path::new(".")).canonicalize() {
        Ok(target) if is_inside(&target, &root) => Ok(()),
        Ok(_) => Err(outside()),
        Err(error) => Err(missing(path, &error)),
    }
}

/// Checks a file that seaworthy found by its name.
///
/// # Errors
///
/// When it is a link that leads out of its project.
pub fn confine_link(file: &Path) -> Result<(), ReadError> {
    if file.is_symlink() {
        confine(file, file)
    } else {
        Ok(())
    }
}

/// Creates or empties an output file.
///
/// # Errors
///
/// When a link in the project leads the file out of it, or the system refuses.
pub fn create_file(file: &Path) -> io::Result<File> {
    // Links such as `/dev/stdout` belong to the machine, not to the project.
    let mut parts = file
        .ancestors()
        .filter(|part| part.is_relative() || is_in_repository(part));
    parts
        .try_for_each(confine_link)
        .map_err(|error| io::Error::other(format!("it {error}")))?;
    File::create(file)
}

/// Whether a resolved path is part of the project at `root`. `.git` is not: CI systems store access tokens there.
pub(super) fn is_inside(target: &Path, root: &Path) -> bool {
    let below = target.strip_prefix(root);
    below.is_ok_and(|below| below.iter().all(|name| !name.eq_ignore_ascii_case(GIT)))
}

pub(super) fn is_in_repository(file: &Path) -> bool {
    repository(&directory_of(file)).is_some()
}

fn outside() -> ReadError {
    ReadError::input("leads outside the repository")
        .help("move the target into the repository, or pass it on the command line")
}

fn directory_of(file: &Path) -> PathBuf {
    resolved(file.parent().unwrap_or(file))
}

/// Returns the Git work tree. Without one, the project ends at the current directory or the outermost configuration.
pub(super) fn project_root(directory: &Path) -> PathBuf {
    let current = env::current_dir()
        .map(|current| resolved(&current))
        .unwrap_or_default();
    let is_root = |above: &&Path| {
        above.parent().is_some()
            && (*above == current || CONFIGURATION.iter().any(|name| above.join(name).exists()))
    };
    let outermost = || directory.ancestors().filter(is_root).last();
    repository(directory)
        .or_else(outermost)
        .unwrap_or(directory)
        .to_owned()
}
