//! Keeps reads and writes inside the project. Links and configured paths can come from a stranger's pull request.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::{env, io};

use seaworthy_base::files::ReadError;

use super::gitignore::{GIT, IgnoredFiles, repository};
use super::path::clean;
use super::read::missing;
use super::{CONFIGURATION, resolved};

/// Checks a path that the file `referrer` asks for. The path does not have to exist.
///
/// # Errors
///
/// When the path leads out of the project of `referrer`, into `.git`, or to a file that Git ignores.
pub fn confine(path: &Path, referrer: &Path) -> Result<(), ReadError> {
    let directory = directory_of(referrer);
    let root = project_root(&directory);
    // An ignored referrer does not come from a pull request.
    let is_ignored = |target: &Path| {
        let mut ignored = IgnoredFiles::default();
        let referrer = directory.join(referrer.file_name().unwrap_or_default());
        ignored.contains(target, &root) && !ignored.contains(&referrer, &root)
    };
    // A file that does not exist yet is created below its nearest existing ancestor. A dangling link could lead anywhere.
    let mut ancestors = path.ancestors();
    let existing = ancestors.find(|part| part.symlink_metadata().is_ok());
    match existing.unwrap_or(Path::new(".")).canonicalize() {
        Ok(target) if !is_inside(&target, &root) => Err(outside()),
        Ok(target) if is_ignored(&target) => {
            Err(ReadError::input("leads to a file that Git ignores")
                .help("add the target to Git, or pass it on the command line"))
        }
        Ok(_) => Ok(()),
        Err(error) => Err(missing(path, &error)),
    }
}

/// Checks a file that seaworthy found by its name.
///
/// # Errors
///
/// When it is a link that leads out of its project, or is below one.
pub fn confine_link(file: &Path) -> Result<(), ReadError> {
    confine_named(file)?;
    if file.is_symlink() {
        confine(file, file)?;
    }
    Ok(())
}

/// Checks a path on the command line. A job names the path, but a pull request decides which of its parts are links.
///
/// # Errors
///
/// When a link in a repository or below the current directory leads the path out of that project.
pub fn confine_named(path: &Path) -> Result<(), ReadError> {
    // With a final `/` or `/.`, the system would follow the link before it is recognized.
    let path = clean(path);
    let links = path.ancestors().filter(|part| part.is_symlink());
    // Links such as `/dev/stdout` belong to the machine, not to the project.
    links
        .filter(|link| link.is_relative() && !link.starts_with("..") || is_in_repository(link))
        .try_for_each(|link| confine(link, link))
}

/// Creates or empties an output file.
///
/// # Errors
///
/// When a link in the project leads the file out of it, or the system refuses.
pub fn create_file(file: &Path) -> io::Result<File> {
    confine_named(file).map_err(|error| io::Error::other(format!("it {error}")))?;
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
