//! The files that source-controller packs: <https://fluxcd.io/flux/components/source/gitrepositories/#excluding-files>.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use seaworthy_base::files::{Download, ProjectFiles, ReadError, Remote, is_download};
use seaworthy_base::value::glob;

use crate::render::cache::lock;
use crate::render::job::JobInputs;
use crate::render::{RenderSettings, paths};
use crate::source::IgnorePatterns;

/// The names that are left out unless the repository has patterns of its own.
const IGNORED_BY_DEFAULT: &str = "*.jpg *.jpeg *.gif *.png *.wmv *.flv *.tar.gz *.zip .github .circleci .travis.yml .gitlab-ci.yml \
    appveyor.yml .drone.yml cloudbuild.yaml codeship-services.yml codeship-steps.yml .goreleaser.yml .sops.yaml .flux.yaml";

/// A repository without its ignored files.
pub(in crate::render) struct Artifact<'f> {
    files: &'f dyn ProjectFiles,
    root: String,
    /// `spec.ignore` of the source.
    of_source: Option<IgnorePatterns>,
    /// The `.sourceignore` of each directory that was visited.
    of_directories: Mutex<BTreeMap<String, Option<IgnorePatterns>>>,
}

impl<'f> Artifact<'f> {
    pub(in crate::render) fn new(
        files: &'f dyn ProjectFiles,
        inputs: &JobInputs,
        settings: &RenderSettings,
    ) -> Self {
        let written = inputs
            .sources
            .first()
            .map(|source| source.text("/spec/ignore"));
        let own = inputs.checkouts.values().next().map(|it| it.root.clone());
        let downloaded = || super::source::other_repository(inputs)?.locate(files).ok();
        Self {
            files,
            root: own.or_else(downloaded).unwrap_or_default(),
            of_source: IgnorePatterns::parse(written.as_ref().unwrap_or(&settings.source_ignore)),
            of_directories: Mutex::default(),
        }
    }

    fn ignores(&self, file: &str) -> bool {
        let is_remote_base = is_download(file) && !is_download(&self.root);
        let Some(in_repository) = paths::relative(&self.root, file).filter(|_| !is_remote_base)
        else {
            return false;
        };
        if let Some(verdict) = self
            .of_source
            .as_ref()
            .and_then(|patterns| patterns.ignores(in_repository))
        {
            return verdict;
        }
        let mut has_patterns = self.of_source.is_some();
        let mut known = lock(&self.of_directories);
        for directory in paths::ancestors(file)
            .skip(1)
            .take_while(|directory| directory.len() >= self.root.len())
        {
            let patterns = known.entry(directory.to_owned()).or_insert_with(|| {
                let bytes = self
                    .files
                    .read(&paths::below(directory, ".sourceignore"))
                    .ok()?;
                IgnorePatterns::parse(&String::from_utf8_lossy(&bytes))
            });
            has_patterns |= patterns.is_some();
            if let Some(verdict) = patterns
                .as_ref()
                .and_then(|patterns| patterns.ignores(paths::relative(directory, file)?))
            {
                return verdict;
            }
        }
        let is_default = |name| {
            IGNORED_BY_DEFAULT
                .split(' ')
                .any(|pattern| glob::matches(pattern, name))
        };
        !has_patterns
            && in_repository
                .split('/')
                .filter(|name| name.contains('.'))
                .any(is_default)
    }
}

impl ProjectFiles for Artifact<'_> {
    fn download(&self, remote: &Remote) -> Download {
        self.files.download(remote)
    }

    fn read(&self, path: &str) -> Result<Arc<[u8]>, ReadError> {
        let bytes = self.files.read(path)?;
        if self.ignores(path) {
            return Err(ReadError::input("is ignored by the Flux source"));
        }
        Ok(bytes)
    }

    fn list(&self, path: &str) -> Option<Vec<(String, bool)>> {
        let mut names = self.files.list(path)?;
        names.retain(|(name, is_directory)| {
            *is_directory || !self.ignores(&paths::below(path, name))
        });
        Some(names)
    }
}
