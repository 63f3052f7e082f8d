//! Finds, classifies and reads input files, on disk or in a commit.

mod boundary;
mod buffers;

mod chart;
mod directory;
mod discover;
mod downloads;
mod entries;
mod exclude;
mod files;
mod git;
mod git_snapshot;
mod gitignore;
mod globs;
mod kustomization;
mod line_hash;
mod path;
mod project;

mod read;
mod schema_locations;
mod scripts;

mod upwards;
mod walk;

use std::ops::Index;
use std::path::PathBuf;
use std::sync::{Arc, OnceLock};

use seaworthy_base::files::ReadError;
use seaworthy_base::finding::Outcome;
use seaworthy_base::span::SourceId;
use seaworthy_yaml::Syntax;

pub use boundary::{confine, confine_link, confine_named, create_file};
pub use buffers::Buffers;
pub use directory::{DirectoryError, yaml_files};
pub use discover::{DiscoveryError, discover, discover_in, discover_snapshot, discover_tracked};
pub use downloads::{
    CacheRecord, CachedContent, DownloadCache, DownloadFailure, Downloads, Logins, Staging,
};
pub use exclude::{ExcludeError, Excludes};
pub use git::GitError;
pub use git_snapshot::{GitSnapshot, Since};
pub use gitignore::{Attributes, IgnorePatterns, repository};
pub use globs::{GlobError, Globs, PathPattern};
pub use kustomization::is_kustomization;
pub use line_hash::{LineHash, line_hashes};
pub use path::{relative_path, shown};
pub use project::Project;

pub use read::{MAX_BYTES, read_file, read_text};
pub use schema_locations::{SchemaLocation, read_schemas};
pub use scripts::Scripts;
pub use upwards::{absolute, is_within, nearest, resolved};

/// The name of standard input, unless the user gives it another.
pub const STDIN: &str = "<stdin>";

/// The inputs of one run.
#[derive(Clone, Debug, Default)]
pub struct Discovery {
    /// The files to read, sorted by path. A `SourceId` is an index into it.
    pub sources: Vec<Source>,
    /// The sources by directory, sorted by path. Standard input is a directory of its own.
    pub directories: Vec<Directory>,
    /// The Helm charts, by their paths in [`Self::project`], without subcharts.
    pub charts: std::collections::BTreeSet<Arc<str>>,
    /// All files that rendering can read.
    pub project: Arc<Project>,
    /// Inputs that are not read, sorted by path.
    pub skipped: Vec<Skipped>,
    /// The YAML and JSON files that are not sources, because a chart or a generator uses them. Sorted by path.
    pub data_files: Vec<Source>,
    /// Directories that could not be listed, sorted by path.
    pub unlisted: Vec<Unlisted>,
    /// How many files and directories a `.gitignore` or an exclude pattern matched.
    pub ignored: usize,
    /// The other files of the project that can create objects.
    pub scripts: Scripts,
    /// The files that kustomizations refer to, whatever their names.
    referenced: std::collections::HashSet<PathBuf>,
}

impl Index<SourceId> for Discovery {
    type Output = Source;

    fn index(&self, id: SourceId) -> &Source {
        &self.sources[id.0 as usize]
    }
}

/// A file or standard input, not read yet.
#[derive(Clone, Debug)]
pub struct Source {
    /// Begins as the user wrote it, with `/` between segments and no leading `./`. Bytes that are not UTF-8 appear as `\xDF`. Not
    /// escaped for a terminal.
    pub path: Arc<str>,
    /// Its kind, judging by its name and location.
    pub kind: SourceKind,
    /// Whether it is under `crds/` of a chart. The cluster might have another version of those.
    pub is_chart_crd: bool,
    /// Whether the user wants its findings. Otherwise it is only context.
    pub is_requested: bool,

    /// Its path in [`Discovery::project`]; `None` for standard input without a name.
    pub project_path: Option<Arc<str>>,
    medium: Medium,
}

/// The storage of a source's bytes.
#[derive(Clone, Debug)]
enum Medium {
    Disk(Buffers, PathBuf),
    GitSnapshot(Arc<GitSnapshot>, PathBuf),
    /// The text, once it has been read.
    Stdin(Arc<OnceLock<Result<String, ReadError>>>),
}

/// The kind of a source.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum SourceKind {
    /// Might contain Kubernetes objects.
    #[default]
    Manifest,
    /// A chart's own description: `Chart.yaml`, `requirements.yaml`. YAML, no objects.
    Chart,
    /// A chart's values: `values*.yaml` beside its `Chart.yaml`, or named so by a kustomization. YAML, no objects.
    Values,
    /// `kustomization.yaml` and its other names. YAML, no objects.
    Kustomization,
    /// A file that a kustomization names as a patch or as configuration of its own. YAML, no objects.
    Patch,
    /// seaworthy's own configuration. YAML, no objects.
    Configuration,
    /// A manifest whose objects are checked in the renderings that use it. Only its YAML is checked by itself.
    Consumed,
    /// A file that rendered text comes from. It is not checked; findings are moved into it.
    Origin,
}

/// The syntax of a file, judging by its name.
#[must_use]
pub fn syntax_of(path: &str) -> Syntax {
    if path::has_extension(path, &["json"]) {
        Syntax::Json
    } else if path::has_extension(path, &["ini"]) {
        Syntax::Ini
    } else {
        Syntax::Yaml
    }
}

/// The names of the configuration's file.
pub const CONFIGURATION: [&str; 2] = ["seaworthy.yaml", "seaworthy.yml"];

impl Source {
    /// The text, decoded to UTF-8. A leading UTF-8 byte order mark stays, so that offsets are those of the file; text
    /// in UTF-16 is transcoded, and offsets are those of the result.
    ///
    /// # Errors
    ///
    /// When there is no text: not a regular file, too large, not readable, not text.
    pub fn read(&self) -> Result<String, ReadError> {
        match &self.medium {
            Medium::Disk(buffers, file) => buffers.read(file),
            Medium::GitSnapshot(past, file) => files::read_committed(past, file),
            Medium::Stdin(held) => held
                .get_or_init(|| read_text(std::io::stdin().lock()))
                .clone(),
        }
    }

    /// Its syntax, judging by its name.
    #[must_use]
    pub fn syntax(&self) -> Syntax {
        syntax_of(&self.path)
    }

    /// Whether it is standard input.
    #[must_use]
    pub fn is_stdin(&self) -> bool {
        matches!(self.medium, Medium::Stdin(_))
    }
}

/// The sources of one directory, not of those below it.
#[derive(Clone, Debug)]
pub struct Directory {
    /// As in `Source::path`; `.` for the current one.
    pub path: Arc<str>,
    /// In the order of their paths.
    pub sources: Vec<SourceId>,
}

/// An input that is not read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Skipped {
    /// As in `Source::path`; the directory of a chart or kustomization.
    pub path: Arc<str>,
    /// How it counts in the coverage.
    pub outcome: Outcome,
    /// Why, and what to do about it.
    pub reason: String,
}

/// A directory that could not be listed.
#[derive(Clone, Debug)]
pub struct Unlisted {
    /// As in `Source::path`.
    pub path: Arc<str>,
    /// Why.
    pub error: ReadError,
}
