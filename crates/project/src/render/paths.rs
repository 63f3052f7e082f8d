//! Paths in the form that [`ProjectFiles`] uses.

use std::iter;

use seaworthy_base::files::ProjectFiles;
use seaworthy_kustomize::FILE_NAMES;

use super::job::Job;
pub(super) use seaworthy_base::value::path::join;

/// The most entries that one search visits. Links between directories can make a tree endless.
const MAX_ENTRIES: usize = 200_000;
/// The steps of visiting one entry.
const ENTRY_STEPS: usize = 30;

/// Resolves `path` from `root`, where `..` stops.
pub(super) fn below(root: &str, path: &str) -> String {
    join(root, &seaworthy_base::value::path::clean(path)).unwrap_or_default()
}

/// Splits a path into its directory and its name.
pub(super) fn split(path: &str) -> (&str, &str) {
    path.rsplit_once('/').unwrap_or(("", path))
}

/// The path and the directories above it, innermost first.
pub fn ancestors(path: &str) -> impl Iterator<Item = &str> {
    iter::successors(Some(path), |path| (!path.is_empty()).then(|| split(path).0))
}

/// The part of `path` below `directory`.
pub(super) fn relative<'p>(directory: &str, path: &'p str) -> Option<&'p str> {
    let rest = path.strip_prefix(directory)?;
    if directory.is_empty() || rest.is_empty() {
        Some(rest)
    } else {
        rest.strip_prefix('/')
    }
}

pub(super) fn exists(files: &dyn ProjectFiles, path: &str) -> bool {
    let (directory, name) = split(path);
    files
        .list(directory)
        .is_some_and(|names| names.iter().any(|(own, _)| own == name))
}

/// Whether a path is in a submodule that is not checked out. Git has no other empty directories.
pub(super) fn is_in_submodule(files: &dyn ProjectFiles, path: &str) -> bool {
    let nearest = ancestors(path).find_map(|above| files.list(above));
    nearest.is_some_and(|names| names.is_empty())
}

/// The kustomization file of a directory.
pub(super) fn kustomization_in(files: &dyn ProjectFiles, directory: &str) -> Option<String> {
    let mut names = files.list(directory)?.into_iter();
    let (name, _) =
        names.find(|(name, is_directory)| !is_directory && FILE_NAMES.contains(&&**name))?;
    Some(below(directory, &name))
}

/// The names of a pattern or template before the first one that varies.
pub(super) fn fixed_prefix(pattern: &str) -> &str {
    pattern
        .find(['*', '?', '[', '{', '$'])
        .map_or(pattern, |at| split(&pattern[..at]).0)
}

/// Visits everything below `root` in the order of Go's `filepath.Walk`.
///
/// `visit` gets the path below `root` and whether it is a directory, and returns whether to enter it.
pub(super) fn walk(job: &Job<'_>, root: &str, mut visit: impl FnMut(&str, bool) -> bool) {
    let mut pending = vec![(String::new(), true)];
    for _ in 0..MAX_ENTRIES {
        let next = pending
            .pop()
            .filter(|_| job.budget.spend(ENTRY_STEPS).is_ok());
        let Some((path, is_directory)) = next else {
            return;
        };
        if (path.is_empty() || visit(&path, is_directory)) && is_directory {
            let names = job
                .files
                .list(&below(root, &path))
                .into_iter()
                .flatten()
                .rev();
            pending.extend(names.map(|(name, is_directory)| (below(&path, &name), is_directory)));
        }
    }
}
