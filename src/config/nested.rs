//! Finds the project around the checked paths, and the configurations of subdirectories.

use std::path::{Path, PathBuf};

use seaworthy_project::source::{
    CONFIGURATION, Discovery, SourceKind, is_within, nearest, relative_path, repository, resolved,
};

use super::file::Configuration;
use super::find::{ConfigError, directory_around};
use super::options::Options;

impl Configuration {
    /// Returns the projects that extend beyond the checked paths. A project is a repository, or the directory of this
    /// configuration.
    #[must_use]
    pub fn projects(&self, options: &Options) -> Vec<PathBuf> {
        if options.isolated {
            return Vec::new();
        }
        let current = std::env::current_dir().unwrap_or_default();
        let own = resolved(self.directory());
        let name = options.stdin_filename.as_ref().map(PathBuf::from);
        let stdin = |path: &PathBuf| path.as_os_str() == "-";
        let named = options.paths.iter().filter(|path| !stdin(path)).cloned();
        let named = named.chain(name.filter(|_| options.paths.iter().any(stdin)));
        let project = |path: PathBuf| {
            let directory = directory_around(&path);
            let above = || (self.is_file() && directory.starts_with(&own)).then(|| own.clone());
            repository(&directory).map(Path::to_owned).or_else(above)
        };
        let mut projects: Vec<_> = named.filter_map(project).collect();
        projects.sort();
        projects.dedup();
        projects.retain(|project| !options.paths.iter().any(|path| is_within(project, path)));
        let shown = projects
            .iter()
            .map(|project| relative_path(&current, project));
        shown
            .map(|project| {
                if project.as_os_str().is_empty() {
                    ".".into()
                } else {
                    project
                }
            })
            .collect()
    }

    /// Loads the other configurations inside or above the checked paths.
    ///
    /// # Errors
    ///
    /// When a directory has two, or one is invalid.
    pub fn nested(
        &self,
        options: &Options,
        discovery: &Discovery,
    ) -> Result<Vec<Self>, ConfigError> {
        if options.rules.no_config {
            return Ok(Vec::new());
        }
        let current = std::env::current_dir().unwrap_or_default();
        let sources = discovery.sources.iter();
        let among = sources.filter(|source| source.kind == SourceKind::Configuration);
        let among = among.map(|source| PathBuf::from(&*source.path));
        // The sources can be those of a commit that is not checked out.
        let among = among.filter(|file| file.symlink_metadata().is_ok());
        let paths = options.paths.iter().filter(|path| path.as_os_str() != "-");
        let above = paths.flat_map(|path| nearest(&directory_around(path), &CONFIGURATION));
        let above = above.map(|file| relative_path(&current, &file));
        let mut files: Vec<_> = among
            .chain(above)
            .map(|file| (resolved(&file), file))
            .collect();
        files.sort();
        files.dedup_by(|later, first| later.0 == first.0);
        for pair in files.windows(2) {
            if let [(one, first), (other, second)] = pair
                && one.parent() == other.parent()
            {
                return Err(ConfigError::Two(first.clone(), second.clone()));
            }
        }
        let own = resolved(Path::new(&*self.path));
        let nested = files.into_iter().filter(|(place, _)| *place != own);
        nested
            .map(|(_, file)| Self::load(&file)?.on_central(options))
            .collect()
    }
}
