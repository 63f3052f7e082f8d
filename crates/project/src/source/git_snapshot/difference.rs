//! Finds out how the work tree differs from a commit.

use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use seaworthy_base::finding::Outcome;

use super::{GitSnapshot, ResolvedPath, SnapshotEntry};
use crate::source::entries::{DirectoryEntries, EntryKind};
use crate::source::files::Storage;
use crate::source::gitignore::{GIT, IgnoredFiles, is_ignored};
use crate::source::path::{has_extension, shown};
use crate::source::walk::is_manifest_name;
use crate::source::{Discovery, GitError, Medium, Project, absolute};

impl GitSnapshot {
    /// Checks that the change does not expose what a CI job left in the work tree.
    ///
    /// # Errors
    /// If this commit ignores an untracked file that the work tree no longer ignores.
    pub fn check_ignored(self: &Arc<Self>) -> Result<(), GitError> {
        let paths = self.entries.keys().cloned();
        let mut paths = paths.chain(self.repositories[0].tracked());
        if !paths.any(|path| path.ends_with(".gitignore") && self.has_changed(&path)) {
            return Ok(());
        }
        let root = self.root();
        let mut now = IgnoredFiles::default();
        let mut then = IgnoredFiles::of(Storage::GitSnapshot(self.clone()));
        let (mut exposed, mut entries) = (
            Vec::new(),
            DirectoryEntries::below(root, &Storage::default()),
        );
        while let Some(entry) = entries.next() {
            let Ok(entry) = entry else { continue };
            match entry.kind {
                EntryKind::Directory if entry.name() == GIT || now.contains(&entry.path, root) => {
                    entries.skip_directory()
                }
                EntryKind::File
                    if then.contains(&entry.path, root) && !now.contains(&entry.path, root) =>
                {
                    exposed.push(entry.path)
                }
                _ => {}
            }
        }
        exposed.iter().min().map_or(Ok(()), |path| {
            let path = shown(path.strip_prefix(root).unwrap_or(path));
            Err(GitError::new(
                format!("the change no longer ignores `{path}`, which Git does not track"),
                "add the file to Git, remove it, or ignore it in `.git/info/exclude`",
            ))
        })
    }

    /// Whether a file has changed whose name or location shows that it can affect the objects.
    #[must_use]
    pub fn differs(&self, now: &Discovery) -> bool {
        let is_new = |medium: &Medium| match medium {
            Medium::Disk(_, path) => self.find(path).is_err() || self.has_changed(path),
            Medium::GitSnapshot(..) | Medium::Stdin(_) => true,
        };
        let has_changed = |(path, entry): (&PathBuf, &SnapshotEntry)| match entry {
            SnapshotEntry::Directory(names) => {
                self.is_in_chart(path) && has_other_names(path, names)
            }
            SnapshotEntry::File(..) if !self.affects_objects(path, now) => false,
            SnapshotEntry::File(repository, id) => {
                let git = &self.repositories[*repository];
                let below = path.strip_prefix(&git.root).unwrap_or(path);
                !(git.tracks(below) && git.is_same(below, *id))
            }
            SnapshotEntry::Link(repository, id) => {
                let target = self.content(*repository, *id, path).unwrap_or_default();
                fs::read_link(path).map_or(true, |now| now.as_os_str().as_encoded_bytes() != target)
                    || self.find(path).is_ok() && !path.exists()
            }
        };
        let mut gaps = now
            .skipped
            .iter()
            .filter(|skipped| skipped.outcome == Outcome::NotChecked);
        let is_added =
            |path: &PathBuf| self.find(path).is_err() && self.tracks(path) && path.is_file();
        let has_new_file = now.sources.iter().any(|source| is_new(&source.medium))
            || now.referenced.iter().any(is_added);
        has_new_file
            || gaps.any(|gap| self.has_changed(Path::new(&*gap.path)))
            || self.entries.iter().any(has_changed)
            || !self.newly_linked().is_empty()
    }

    /// The resolved targets of the links that this commit does not have, or that lead elsewhere in it.
    #[must_use]
    pub fn newly_linked(&self) -> Vec<PathBuf> {
        let links = self.repositories[0]
            .tracked_links()
            .filter(|_| self.later.is_none());
        let targets = links.filter_map(|link| {
            let now = fs::canonicalize(&link).ok()?;
            let is_same = matches!(self.find(&link), Ok(ResolvedPath::Tracked(then, _) | ResolvedPath::Outside(then)) if then == now);
            (!is_same).then_some(now)
        });
        targets.collect()
    }

    /// Whether anything has changed that was read from a project, such as the target of a link or a new `.sourceignore`.
    #[must_use]
    pub fn differs_in(&self, project: &Project) -> bool {
        project.accessed().iter().any(|path| self.has_changed(path))
    }

    /// Whether a path leads to other contents than in this commit. Files that Git ignores do not count.
    #[must_use]
    pub fn has_changed(&self, path: &Path) -> bool {
        if let Some(later) = &self.later {
            let [then, now] = [self, later].map(|commit| match commit.find(path) {
                Ok(ResolvedPath::Tracked(_, SnapshotEntry::File(_, id))) => Some(*id),
                _ => None,
            });
            return then != now;
        }
        match (self.find(path), fs::canonicalize(path)) {
            (Ok(ResolvedPath::Tracked(then, _) | ResolvedPath::Outside(then)), Ok(now))
                if then != now =>
            {
                true
            }
            (Ok(ResolvedPath::Tracked(file, SnapshotEntry::File(repository, id))), Ok(_)) => {
                let git = &self.repositories[*repository];
                !git.is_same(file.strip_prefix(&git.root).unwrap_or(&file), *id)
            }
            (Ok(ResolvedPath::Tracked(directory, SnapshotEntry::Directory(names))), Ok(_)) => {
                let is_gone = |name| directory.join(name).symlink_metadata().is_err();
                names.iter().any(is_gone)
            }
            (Ok(_), now) => now.is_err(),
            (Err(_), Ok(now)) if now.is_dir() && !path.is_symlink() => {
                let git = &self.repositories[0];
                git.tracks_below(now.strip_prefix(&git.root).unwrap_or(&now))
            }
            (Err(_), _) => path.symlink_metadata().is_ok() && !is_ignored(&absolute(path)),
        }
    }

    /// Whether a file can change the objects of the project.
    fn affects_objects(&self, file: &Path, now: &Discovery) -> bool {
        let is_ignore_file = [".gitattributes", ".gitignore", ".sourceignore"]
            .iter()
            .any(|name| file.ends_with(name));
        is_manifest_name(file)
            || is_ignore_file
            || has_extension(file, &["tgz"])
            || now.referenced.contains(file)
            || self.is_in_chart(file)
    }

    fn is_in_chart(&self, path: &Path) -> bool {
        let mut above = path
            .ancestors()
            .take_while(|above| above.starts_with(self.root()));
        above.any(|above| self.entries.contains_key(&above.join("Chart.yaml")))
    }
}

/// Whether a directory on disk has entries other than these.
fn has_other_names(directory: &Path, names: &[OsString]) -> bool {
    let mut entries = fs::read_dir(directory).into_iter().flatten().flatten();
    entries.any(|entry| {
        entry.file_name() != GIT
            && !names.contains(&entry.file_name())
            && !is_ignored(&entry.path())
    })
}
