//! Decides which files Git ignores.

mod attributes;

use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use ignore::gitignore::{Gitignore, GitignoreBuilder};

use super::files::Storage;
use super::git::Git;
use super::read::read_small;

pub use attributes::Attributes;

/// The name of a repository's own directory, or of the file that leads to it.
pub(super) const GIT: &str = ".git";

/// The patterns that apply in one directory, outermost first.
#[derive(Clone, Debug, Default)]
pub(super) struct IgnoreStack {
    stack: Vec<(PathBuf, Arc<Gitignore>)>,
    /// The last directory that was ignored. A walk enters it if it contains tracked files.
    ignored: Option<PathBuf>,
}

/// The Git indexes by work tree, each opened when a pattern first matches in it.
#[derive(Debug, Default)]
pub(super) struct TrackedFiles(HashMap<PathBuf, Option<Git>>);

/// The files that Git ignores and does not track. Earlier steps of a CI job leave credentials there.
#[derive(Debug, Default)]
pub(super) struct IgnoredFiles {
    /// The storage of the `.gitignore` files.
    files: Storage,
    /// By directory; `None` if it is ignored.
    rules: HashMap<PathBuf, Option<IgnoreStack>>,
    tracked: TrackedFiles,
}

impl IgnoredFiles {
    /// Uses the `.gitignore` files of this storage.
    pub(super) fn of(files: Storage) -> Self {
        Self {
            files,
            ..Self::default()
        }
    }

    /// Whether the work tree at `root` ignores an existing, resolved path. That includes another clone in an ignored directory.
    pub(super) fn contains(&mut self, path: &Path, root: &Path) -> bool {
        let Some(directory) = path.parent().filter(|parent| parent.starts_with(root)) else {
            return false;
        };
        let rules = self.rules_in(directory, root);
        if rules.is_some_and(|mut rules| !rules.ignores(path, path.is_dir())) {
            return false;
        }
        let below_root = directory.ancestors().take_while(|above| *above != root);
        let clones = below_root.filter(|above| above.join(GIT).exists());
        root.join(GIT).exists() && !clones.chain([path]).all(|one| self.tracked.contains(one))
    }

    fn rules_in(&mut self, directory: &Path, root: &Path) -> Option<IgnoreStack> {
        let above = directory.ancestors();
        let unknown =
            above.take_while(|above| above.starts_with(root) && !self.rules.contains_key(*above));
        for directory in unknown.collect::<Vec<_>>().into_iter().rev() {
            let outer = directory.parent().filter(|_| directory != root);
            let mut rules = outer.map_or(Some(IgnoreStack::default()), |outer| {
                self.rules[outer].clone()
            });
            rules.take_if(|rules| rules.ignores(directory, true));
            if let Some(rules) = &mut rules {
                rules.enter_repository(directory);
                rules.enter(directory, &self.files);
            }
            self.rules.insert(directory.to_owned(), rules);
        }
        self.rules[directory].clone()
    }
}

impl TrackedFiles {
    /// Whether Git tracks the file at this absolute path, or any file below it.
    pub(super) fn contains(&mut self, path: &Path) -> bool {
        let Some(root) = path.parent().and_then(repository) else {
            return false;
        };
        let git = self
            .0
            .entry(root.to_owned())
            .or_insert_with(|| Git::open(root).ok());
        let below = path.strip_prefix(root).unwrap_or(path);
        git.as_ref()
            .is_some_and(|git| git.tracks(below) || git.tracks_below(below))
    }
}

impl IgnoreStack {
    /// The patterns above a directory, up to the root of its repository; `None` if the directory is ignored.
    pub(super) fn above(directory: &Path, files: &Storage) -> Option<Self> {
        let mut rules = Self::default();
        if directory.join(GIT).exists() {
            return Some(rules);
        }
        let Some(root) = repository(directory) else {
            return Some(rules);
        };
        rules.enter_repository(root);
        let mut above: Vec<&Path> = directory
            .ancestors()
            .take_while(|part| *part != root)
            .collect();
        above.push(root);
        for pair in above.windows(2).rev() {
            if let [below, directory] = *pair {
                rules.enter(directory, files);
                if rules.ignores(below, true) {
                    return None;
                }
            }
        }
        Some(rules)
    }

    /// Adds the `.gitignore` of a directory, if it has one. Like Git, does not follow a link to one.
    pub(super) fn enter(&mut self, directory: &Path, files: &Storage) {
        self.add(directory, &directory.join(".gitignore"), files);
    }

    /// Adds `.git/info/exclude` if this is the root of a repository.
    pub(super) fn enter_repository(&mut self, root: &Path) {
        let git = root.join(GIT);
        if git.exists() {
            let file = common_directory(&git).join("info/exclude");
            self.add(root, &file, &Storage::default());
        }
    }

    /// Whether Git ignores a path. Call it in the order of a walk, parents first.
    pub(super) fn ignores(&mut self, path: &Path, is_directory: bool) -> bool {
        if self
            .ignored
            .as_ref()
            .is_some_and(|ignored| path.starts_with(ignored))
        {
            return true;
        }
        while self
            .stack
            .last()
            .is_some_and(|(directory, _)| !path.starts_with(directory))
        {
            self.stack.pop();
        }
        for (directory, patterns) in self.stack.iter().rev() {
            let Ok(relative) = path.strip_prefix(directory) else {
                continue;
            };
            let matched = patterns.matched(relative, is_directory);
            if !matched.is_none() {
                self.ignored = (is_directory && matched.is_ignore()).then(|| path.to_owned());
                return matched.is_ignore();
            }
        }
        false
    }

    fn add(&mut self, directory: &Path, file: &Path, files: &Storage) {
        let is_file = files.is_file(file) && !files.is_link(file);
        let Some(text) = is_file.then(|| files.read_small(file)).flatten() else {
            return;
        };
        if let Some(IgnorePatterns(patterns)) =
            IgnorePatterns::parse(&String::from_utf8_lossy(&text))
        {
            self.stack.push((directory.to_owned(), patterns.into()));
        }
    }
}

/// The root of the repository that a directory is part of.
#[must_use]
pub fn repository(directory: &Path) -> Option<&Path> {
    directory.ancestors().find(|above| above.join(GIT).exists())
}

/// The directory with `info/exclude`: `.git` itself, or where it leads in a submodule or a linked work tree
/// (gitrepository-layout(5)).
fn common_directory(git: &Path) -> PathBuf {
    let first_line = |file: &Path| {
        let text = String::from_utf8(read_small(file)?).ok()?;
        text.lines().next().map(str::to_owned)
    };
    let own = match first_line(git) {
        Some(line) => {
            let target = line.strip_prefix("gitdir:").unwrap_or_default().trim();
            git.with_file_name(target)
        }
        None => git.to_owned(),
    };
    match first_line(&own.join("commondir")) {
        Some(common) => own.join(common),
        None => own,
    }
}

/// The patterns of a file in the format of `.gitignore`.
#[derive(Debug)]
pub struct IgnorePatterns(Gitignore);

impl IgnorePatterns {
    /// Reads the patterns; `None` if there are none. Like Git, it skips invalid lines.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let mut builder = GitignoreBuilder::new("");
        for line in text.trim_start_matches('\u{feff}').lines() {
            let _ = builder.add_line(None, line);
        }
        builder
            .build()
            .ok()
            .filter(|patterns| !patterns.is_empty())
            .map(Self)
    }

    /// Whether a file is ignored; `None` if no pattern matches. Unlike in Git, `!` can bring it back from an ignored directory.
    #[must_use]
    pub fn ignores(&self, file: &str) -> Option<bool> {
        let matched = self
            .0
            .matched_path_or_any_parents(file.trim_start_matches('/'), false);
        (!matched.is_none()).then(|| matched.is_ignore())
    }
}

/// Whether Git ignores the absolute path, which does not have to exist.
pub(super) fn is_ignored(path: &Path) -> bool {
    let (Some(directory), files) = (path.parent(), Storage::default()) else {
        return false;
    };
    let matches = IgnoreStack::above(directory, &files).is_none_or(|mut rules| {
        rules.enter(directory, &files);
        rules.ignores(path, !path.is_file())
    });
    matches && !TrackedFiles::default().contains(path)
}

/// The URLs of the remotes of a work tree. Opening the repository for them would also load its index.
pub(super) fn remotes(root: &Path) -> Vec<String> {
    let config = read_small(&common_directory(&root.join(GIT)).join("config")).unwrap_or_default();
    let config = format!("\n{}", String::from_utf8_lossy(&config));
    let lines = config
        .split("\n[")
        .filter(|section| section.starts_with("remote "))
        .flat_map(str::lines);
    let settings = lines.filter_map(|line| line.split_once('='));
    settings
        .filter(|(key, _)| key.trim() == "url")
        .map(|(_, url)| url.trim().to_owned())
        .collect()
}
