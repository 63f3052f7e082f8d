//! The open documents, the projects that they belong to, and the latest findings.

use std::collections::{BTreeMap, BTreeSet};
use std::env;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use seaworthy_base::finding::{Finding, Outcome, Problem, Report};
use seaworthy_project::source::{Buffers, repository, resolved};

use super::uri;
use crate::config::Options;

/// Checks one project in the current directory, as `seaworthy check` does. It can keep caches between calls.
///
/// The flag is false if only buffers have changed since the last call.
pub type CheckProject = dyn FnMut(&Options, bool) -> Result<Report, ProjectFailure>;

/// Why a project cannot be checked.
#[derive(Debug, Default)]
pub struct ProjectFailure {
    /// The whole reason.
    pub message: String,
    /// The mistakes in the configuration or in custom rules.
    pub problems: Vec<Problem>,
}

/// All paths are absolute, with links resolved.
pub(super) struct Workspace {
    /// Errors that the user has not seen yet.
    pub(super) errors: Vec<String>,
    /// The editor's directories, each with the path by which the editor knows it.
    directories: BTreeMap<PathBuf, PathBuf>,
    documents: BTreeMap<PathBuf, OpenDocument>,
    /// By what is checked: a directory, or a single file outside of any repository.
    projects: BTreeMap<PathBuf, OpenProject>,
    new_check: fn() -> Box<CheckProject>,
}

pub(super) struct OpenDocument {
    uri: String,
    pub(super) version: Option<i64>,
    pub(super) text: Arc<str>,
}

pub(super) struct OpenProject {
    /// The paths in the report are relative to this directory.
    directory: PathBuf,
    target: PathBuf,
    check: Box<CheckProject>,
    is_stale: bool,
    has_disk_changed: bool,
    pub(super) report: Report,
    failure: String,
    files: BTreeMap<PathBuf, FileResult>,
}

/// The result of the last check for one file.
#[derive(Default)]
pub(super) struct FileResult {
    /// Indexes into the report.
    findings: Vec<usize>,
    pub(super) problems: Vec<Problem>,
    /// Why it could not be checked.
    pub(super) skipped: Option<String>,
}

impl Workspace {
    pub(super) fn new(new_check: fn() -> Box<CheckProject>) -> Self {
        Self {
            errors: Vec::new(),
            directories: BTreeMap::new(),
            documents: BTreeMap::new(),
            projects: BTreeMap::new(),
            new_check,
        }
    }

    pub(super) fn change_directories(&mut self, added: &[PathBuf], removed: &[PathBuf]) {
        self.directories
            .retain(|_, directory| !removed.contains(directory));
        self.directories.extend(
            added
                .iter()
                .map(|directory| (resolved(directory), directory.clone())),
        );
    }

    pub(super) fn edit(&mut self, uri: &str, version: Option<i64>, text: &str) {
        let Some(path) = uri::to_path(uri).map(|path| resolved(&path)) else {
            return;
        };
        // A project also reads the rest of its repository, for example the base of an overlay.
        for project in self.projects.values_mut() {
            project.is_stale |=
                repository(&project.directory).is_none_or(|root| path.starts_with(root));
        }
        self.documents.insert(
            path,
            OpenDocument {
                uri: uri.to_owned(),
                version,
                text: text.into(),
            },
        );
    }

    pub(super) fn close(&mut self, uri: &str) {
        self.documents.retain(|_, document| document.uri != uri);
        self.invalidate();
    }

    /// Notes that something has changed on disk.
    pub(super) fn invalidate(&mut self) {
        self.projects
            .values_mut()
            .for_each(|project| (project.is_stale, project.has_disk_changed) = (true, true));
    }

    /// Checks the projects that are stale, and drops those that are no longer open.
    pub(super) fn check(&mut self) {
        let paths = self.directories.keys().chain(self.documents.keys());
        let roots: BTreeSet<_> = paths.map(|path| self.root(path).to_owned()).collect();
        self.projects.retain(|root, _| roots.contains(root));
        let buffers = self.buffers();
        for root in roots {
            let project = self
                .projects
                .entry(root)
                .or_insert_with_key(|root| OpenProject::new(root, (self.new_check)()));
            if project.is_stale {
                self.errors.extend(project.update(&buffers));
            }
        }
    }

    pub(super) fn buffers(&self) -> Buffers {
        let mut buffers = Buffers::default();
        for (path, document) in &self.documents {
            buffers.insert(path, document.text.clone());
        }
        buffers
    }

    pub(super) fn document(&self, path: &Path) -> Option<&OpenDocument> {
        self.documents.get(path)
    }

    /// Returns the files that might have diagnostics.
    pub(super) fn files(&self) -> BTreeSet<&PathBuf> {
        self.projects
            .values()
            .flat_map(|project| project.files.keys())
            .collect()
    }

    /// Returns what was found in a file, from the innermost project that reports on it.
    pub(super) fn result(&self, path: &Path) -> Option<(&OpenProject, &FileResult)> {
        let mut projects = self.projects.values().rev();
        projects.find_map(|project| Some((project, project.files.get(path)?)))
    }

    pub(super) fn project_mut(&mut self, path: &Path) -> Option<&mut OpenProject> {
        self.projects
            .values_mut()
            .rfind(|project| project.files.contains_key(path))
    }

    /// Returns the URI by which the editor knows a file.
    pub(super) fn uri(&self, path: &Path) -> String {
        if let Some(document) = self.documents.get(path) {
            return document.uri.clone();
        }
        let mut directories = self.directories.iter();
        let known = directories
            .find_map(|(directory, known)| Some(known.join(path.strip_prefix(directory).ok()?)));
        uri::from_path(known.as_deref().unwrap_or(path))
    }

    fn root<'p>(&self, path: &'p Path) -> &'p Path {
        let directory = path
            .ancestors()
            .find(|above| self.directories.contains_key(*above));
        directory.or_else(|| repository(path)).unwrap_or(path)
    }
}

impl OpenProject {
    fn new(root: &Path, check: Box<CheckProject>) -> Self {
        let file = root
            .parent()
            .zip(root.file_name())
            .filter(|_| !root.is_dir());
        let (directory, name) = file.unwrap_or((root, "".as_ref()));
        Self {
            directory: directory.to_owned(),
            // With `./`, a file called `-` is not standard input.
            target: Path::new(".").join(name).components().collect(),
            check,
            is_stale: true,
            has_disk_changed: false,
            report: Report::default(),
            failure: String::new(),
            files: BTreeMap::new(),
        }
    }

    pub(super) fn findings(&self, file: &FileResult) -> impl Iterator<Item = &Finding> {
        file.findings
            .iter()
            .filter_map(|index| self.report.findings.get(*index))
    }

    /// Returns the file that a path in the report refers to.
    pub(super) fn file(&self, path: &str) -> PathBuf {
        resolved(&self.directory.join(path))
    }

    /// Checks the project with these texts, and does not keep the result.
    pub(super) fn check(&mut self, buffers: &Buffers) -> Result<Report, ProjectFailure> {
        let failure = |message| ProjectFailure {
            message,
            problems: Vec::new(),
        };
        env::set_current_dir(&self.directory).map_err(|error| {
            failure(format!(
                "cannot open `{}`: {error}",
                self.directory.display()
            ))
        })?;
        let options = Options {
            paths: vec![self.target.clone()],
            buffers: buffers.clone(),
            compat: true,
            quiet: true,
            ..Options::default()
        };
        // A bug that one half-typed text triggers must not end the session.
        let result = catch_unwind(AssertUnwindSafe(|| {
            (self.check)(&options, std::mem::take(&mut self.has_disk_changed))
        }));
        result.unwrap_or_else(|_| {
            Err(failure(
                "internal error; please report it with the server's log".to_owned(),
            ))
        })
    }

    /// Checks the project. Returns why that failed, unless it failed for the same reason last time.
    fn update(&mut self, buffers: &Buffers) -> Option<String> {
        let (report, failure) = match self.check(buffers) {
            Ok(report) => (report, ProjectFailure::default()),
            Err(failure) => (Report::default(), failure),
        };
        let mut files = BTreeMap::<Arc<str>, FileResult>::new();
        for (index, finding) in report.findings.iter().enumerate() {
            files
                .entry(finding.place.path.clone())
                .or_default()
                .findings
                .push(index);
        }
        for entry in report
            .coverage
            .entries
            .iter()
            .filter(|entry| entry.outcome == Outcome::NotChecked)
        {
            files.entry(entry.path.clone()).or_default().skipped = Some(entry.reason.clone());
        }
        for problem in failure.problems {
            files
                .entry(problem.place.path.clone())
                .or_default()
                .problems
                .push(problem);
        }
        self.files = files
            .into_iter()
            .map(|(path, result)| (self.file(&path), result))
            .collect();
        let is_new = !failure.message.is_empty() && failure.message != self.failure;
        (self.report, self.failure, self.is_stale) = (report, failure.message, false);
        is_new.then(|| self.failure.clone())
    }
}
