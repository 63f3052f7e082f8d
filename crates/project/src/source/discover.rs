//! Finds and classifies the files for the paths on the command line.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use seaworthy_base::finding::Outcome;
use seaworthy_base::span::SourceId;

use super::chart::ChartDirectories;
use super::exclude::Excludes;
use super::files::Storage;
use super::git_snapshot::GitSnapshot;
use super::gitignore::repository;
use super::kustomization::{Kustomizations, is_kustomization};
use super::path::{directory_of, shown};
use super::project::Project;
use super::read::OsText;
use super::scripts::Scripts;
use super::walk::{DirectoryWalk, FoundFile, RequestedPath};
use super::{
    Buffers, CONFIGURATION, Directory, Discovery, Medium, STDIN, Skipped, Source, SourceKind,
    Unlisted,
};

/// A path on the command line that cannot be opened.
#[derive(Clone, Debug, thiserror::Error)]
#[error("`{path}` {cause}")]
pub struct DiscoveryError {
    /// As the user wrote it.
    pub path: String,
    /// `does not exist`, or what keeps it from being opened.
    pub cause: String,
}

impl DiscoveryError {
    pub(super) fn new(path: &Path, cause: &io::Error) -> Self {
        let cause = match cause.kind() {
            io::ErrorKind::NotFound => "does not exist".to_owned(),
            _ => format!("cannot be opened: {}", OsText(cause)),
        };
        let path = shown(path);
        Self { path, cause }
    }
}

/// Finds the files at and below these paths. `-` is standard input, which is named `stdin_filename` if that is set.
///
/// Links are followed, every file is taken once, and the order of the paths does not matter.
///
/// # Errors
///
/// The first path that does not exist.
pub fn discover(
    paths: &[PathBuf],
    excludes: &Excludes,
    stdin_filename: Option<&Path>,
) -> Result<Discovery, DiscoveryError> {
    SearchContext::now(excludes).at(paths, stdin_filename)
}

/// As [`discover`], and adds the other files of `projects` as context. Named standard input belongs to the directory in its
/// name.
///
/// # Errors
///
/// The first path that does not exist.
pub fn discover_in(
    projects: &[PathBuf],
    paths: &[PathBuf],
    excludes: &Excludes,
    stdin_filename: Option<&Path>,
    buffers: &Buffers,
) -> Result<Discovery, DiscoveryError> {
    let context = SearchContext {
        files: Storage::Disk(buffers.clone()),
        ..SearchContext::now(excludes)
    };
    context.around(projects, paths, stdin_filename)
}

/// As [`discover_in`], but without the files that Git does not track.
///
/// # Errors
///
/// The first path that does not exist.
pub fn discover_tracked(
    projects: &[PathBuf],
    paths: &[PathBuf],
    excludes: &Excludes,
    past: &GitSnapshot,
    buffers: &Buffers,
) -> Result<Discovery, DiscoveryError> {
    let context = SearchContext {
        files: Storage::Disk(buffers.clone()),
        tracked: Some(past),
        excludes,
    };
    context.around(projects, paths, None)
}

/// As [`discover_in`], but in a commit. Paths that the commit does not have are skipped.
///
/// # Errors
///
/// A path that was there and cannot be opened.
pub fn discover_snapshot(
    projects: &[PathBuf],
    paths: &[PathBuf],
    excludes: &Excludes,
    past: &Arc<GitSnapshot>,
) -> Result<Discovery, DiscoveryError> {
    let context = SearchContext {
        files: Storage::GitSnapshot(past.clone()),
        ..SearchContext::now(excludes)
    };
    let there = paths.iter().filter(|path| context.files.is_there(path));
    let there: Vec<_> = there.cloned().collect();
    context.around(projects, &there, None)
}

/// The settings of a search.
struct SearchContext<'a> {
    files: Storage,
    /// If set, only the files that Git tracks are found.
    tracked: Option<&'a GitSnapshot>,
    excludes: &'a Excludes,
}

impl<'a> SearchContext<'a> {
    /// Searches the disk.
    fn now(excludes: &'a Excludes) -> Self {
        Self {
            files: Storage::default(),
            tracked: None,
            excludes,
        }
    }

    fn at(
        &self,
        paths: &[PathBuf],
        stdin_filename: Option<&Path>,
    ) -> Result<Discovery, DiscoveryError> {
        let mut search = Search::of(self, paths, stdin_filename)?;
        let stdin = search.stdin.take();
        Ok(search.classify(self, stdin, Path::new(STDIN)))
    }

    fn around(
        &self,
        projects: &[PathBuf],
        paths: &[PathBuf],
        stdin_filename: Option<&Path>,
    ) -> Result<Discovery, DiscoveryError> {
        if projects.is_empty() {
            return self.at(paths, stdin_filename);
        }
        let requested = Search::of(self, paths, stdin_filename)?;
        let mut search = Search::of(self, projects, None)?;
        let identities: HashSet<_> = requested
            .all()
            .map(|found| found.identity.clone())
            .collect();
        search
            .found
            .retain(|found| !identities.contains(&found.identity));
        for found in &mut search.found {
            found.is_requested = false;
        }
        search.found.extend(requested.found.iter().cloned());
        // A commit might have none of the requested paths.
        if !requested.paths.is_empty() {
            search.paths.clone_from(&requested.paths);
        }
        search.contexts.extend(requested.contexts.iter().cloned());
        let directory = requested
            .stdin
            .as_ref()
            .map(|stdin| stdin.directory.clone());
        let directory = directory.unwrap_or_else(|| Path::new(STDIN).into());
        let whole = search.classify(self, requested.stdin.clone(), &directory);
        let mut requested = requested;
        let stdin = requested.stdin.take();
        // Skipped inputs are reported only for the requested paths.
        Ok(Discovery {
            scripts: whole.scripts,
            sources: whole.sources,
            directories: whole.directories,
            charts: whole.charts,
            project: whole.project,
            referenced: whole.referenced,
            ..requested.classify(self, stdin, &directory)
        })
    }
}

/// The result of a walk.
struct Search {
    /// The paths that were searched.
    paths: Vec<PathBuf>,
    untracked: BTreeSet<PathBuf>,
    /// Each file once, except the one that standard input replaces.
    found: Vec<FoundFile>,
    stdin: Option<FoundFile>,
    contexts: BTreeSet<PathBuf>,
    skipped: Vec<Skipped>,
    unlisted: Vec<Unlisted>,
    ignored: usize,
    scripts: Scripts,
}

impl Search {
    fn of(
        context: &SearchContext<'_>,
        paths: &[PathBuf],
        stdin_filename: Option<&Path>,
    ) -> Result<Self, DiscoveryError> {
        let (stdin, named): (Vec<_>, Vec<_>) = paths
            .iter()
            .cloned()
            .partition(|path| path.as_os_str() == "-");
        let mut walk = DirectoryWalk::new(context.excludes, &context.files);
        walk.named(&named)?;
        walk.follow_links();
        let stdin =
            (!stdin.is_empty()).then(|| standard_input(&mut walk, stdin_filename, &context.files));
        let mut found = distinct(walk.found);
        if let Some(stdin) = &stdin {
            // Standard input replaces the file with its name.
            found.retain(|found| found.identity != stdin.identity);
        }
        let mut skipped = walk.skipped;
        let mut untracked = BTreeSet::new();
        if let Some(past) = context.tracked {
            for found in found.extract_if(.., |found| !past.tracks(&found.identity)) {
                skipped.push(Skipped {
                    path: shown(&found.path).into(),
                    outcome: Outcome::Empty,
                    reason: "not tracked by Git, so it will not be committed".to_owned(),
                });
                untracked.insert(found.identity);
            }
        }
        let stdin_file = stdin_filename
            .filter(|_| stdin.is_some())
            .map(Path::to_owned);
        Ok(Self {
            found,
            paths: named.into_iter().chain(stdin_file).collect(),
            untracked,
            stdin,
            contexts: walk.contexts,
            skipped,
            unlisted: walk.unlisted,
            ignored: walk.ignored,
            scripts: walk.scripts,
        })
    }

    fn all(&self) -> impl Iterator<Item = &FoundFile> {
        self.found.iter().chain(&self.stdin)
    }

    /// Classifies the files. Standard input belongs to `directory`.
    fn classify(
        self,
        context: &SearchContext<'_>,
        stdin: Option<FoundFile>,
        directory: &Path,
    ) -> Discovery {
        let around = ProjectContext::of(&self.found, &self.contexts, &context.files);
        let mut project = Project::new(&self.paths, &context.files, context.excludes);
        project.untracked = self.untracked;
        let mut classifier = Classifier {
            project,
            around,
            classified: Vec::with_capacity(self.found.len()),
            skipped: self.skipped,
            data_files: Vec::new(),
        };
        for found in self.found {
            classifier.add(found, |path| context.files.medium(path));
        }
        if let Some(stdin) = stdin {
            let stdin = FoundFile {
                directory: directory.into(),
                ..stdin
            };
            classifier.add(stdin, |_| Medium::Stdin(Arc::default()));
        }
        let mut discovery = classifier.finish();
        discovery.unlisted = self.unlisted;
        discovery.unlisted.sort_by(|a, b| a.path.cmp(&b.path));
        discovery.ignored = self.ignored;
        discovery.scripts = self.scripts;
        discovery
    }
}

/// Describes standard input as a file.
fn standard_input(
    walk: &mut DirectoryWalk<'_>,
    filename: Option<&Path>,
    files: &Storage,
) -> FoundFile {
    match filename {
        Some(name) => walk.file(RequestedPath::new(name, files)),
        None => FoundFile {
            identity: STDIN.into(),
            directory: Path::new(STDIN).into(),
            path: STDIN.into(),
            linked: false,
            is_requested: true,
        },
    }
}

/// Keeps each file once, preferring a path without links.
fn distinct(mut found: Vec<FoundFile>) -> Vec<FoundFile> {
    // As strings: comparing paths segment by segment takes longer than walking the disk.
    found.sort_by(|a, b| {
        let key = |found: &FoundFile| (found.linked, shown(&found.path));
        let order = a.identity.as_os_str().cmp(b.identity.as_os_str());
        order.then_with(|| key(a).cmp(&key(b)))
    });
    found.dedup_by(|later, first| later.identity.as_os_str() == first.identity.as_os_str());
    found
}

/// The charts and kustomizations, which decide the kinds of other files.
struct ProjectContext {
    charts: ChartDirectories,
    kustomizations: Kustomizations,
}

impl ProjectContext {
    /// Reads those that were found, and those above the requested paths.
    fn of(found: &[FoundFile], contexts: &BTreeSet<PathBuf>, files: &Storage) -> Self {
        let mut charts = ChartDirectories::of(files);
        let mut kustomizations = Kustomizations::of(files);
        for found in found {
            charts.add(found);
            if is_kustomization(&found.path) {
                kustomizations.add(found);
            }
        }
        for context in contexts {
            let root = repository(context).unwrap_or(context);
            let above = context.ancestors();
            for directory in above.take_while(|directory| directory.starts_with(root)) {
                charts.add_context(directory);
                kustomizations.add_context(directory);
            }
        }
        Self {
            charts,
            kustomizations,
        }
    }

    /// The kind of a file. `Err` if it is not read, with an entry unless its chart has one.
    fn kind_of(&mut self, found: &FoundFile) -> Result<SourceKind, Option<Skipped>> {
        if self.charts.takes(found) {
            return Err(None);
        }
        let name = found.path.file_name().and_then(|name| name.to_str());
        if name.is_some_and(|name| CONFIGURATION.contains(&name)) {
            return Ok(SourceKind::Configuration);
        }
        match self.kustomizations.kind_of(found) {
            Some(kind) => kind.map_err(Some),
            None => Ok(self.charts.kind_of(found).unwrap_or_default()),
        }
    }
}

/// Separates the files to read from those to skip.
struct Classifier {
    project: Project,
    around: ProjectContext,
    classified: Vec<ClassifiedFile>,
    skipped: Vec<Skipped>,
    data_files: Vec<Source>,
}

/// A source and its directory.
struct ClassifiedFile {
    directory: Arc<Path>,
    source: Source,
}

impl Classifier {
    fn add(&mut self, found: FoundFile, medium: impl FnOnce(PathBuf) -> Medium) {
        let kind = self.around.kind_of(&found);
        let source = Source {
            project_path: self.project.path_of(&found.identity).map(Arc::from),
            path: shown(&found.path).into(),
            kind: kind.as_ref().copied().unwrap_or(SourceKind::Origin),
            is_chart_crd: self.around.charts.is_crds(&found.directory),
            is_requested: found.is_requested,
            medium: medium(found.path),
        };
        match kind {
            Ok(_) => self.classified.push(ClassifiedFile {
                directory: found.directory,
                source,
            }),
            Err(skipped) => {
                self.skipped.extend(skipped);
                self.data_files.push(source);
            }
        }
    }

    fn finish(self) -> Discovery {
        let Self {
            around,
            project,
            mut classified,
            mut skipped,
            mut data_files,
        } = self;
        data_files.sort_by(|a, b| a.path.cmp(&b.path));
        classified.sort_by(|a, b| a.source.path.cmp(&b.source.path));
        let charts = around
            .charts
            .found
            .iter()
            .filter_map(|path| project.path_of(path).map(Arc::from));
        skipped.sort_by(|a, b| (&a.path, &a.reason).cmp(&(&b.path, &b.reason)));
        let directories = directories(&classified);
        let sources: Vec<_> = classified
            .into_iter()
            .map(|classified| classified.source)
            .collect();

        Discovery {
            charts: charts.collect(),
            directories,
            project: Arc::new(project),
            referenced: around.kustomizations.into_referenced(),
            sources,
            skipped,
            data_files,
            ..Discovery::default()
        }
    }
}

/// Groups sources by directory, however the paths to it are written.
fn directories(classified: &[ClassifiedFile]) -> Vec<Directory> {
    let mut ids: HashMap<&Path, Vec<SourceId>> = HashMap::new();
    for (index, classified) in classified.iter().enumerate() {
        let directory = ids.entry(&classified.directory).or_default();
        directory.push(SourceId(index as u32));
    }
    let directory = |sources: Vec<SourceId>| {
        let first = &classified.get(sources.first()?.0 as usize)?.source;
        let path = match (&first.medium, &sources[..]) {
            (Medium::Stdin(_), [_]) => first.path.clone(),
            _ => directory_of(&first.path).into(),
        };
        Some(Directory { path, sources })
    };
    let mut directories: Vec<Directory> = ids.into_values().filter_map(directory).collect();
    directories.sort_by(|a, b| (&a.path, &a.sources).cmp(&(&b.path, &b.sources)));
    directories
}
