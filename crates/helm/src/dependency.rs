//! An entry of `dependencies`, and where its chart is if `charts/` does not have it.

use seaworthy_base::files::{ProjectFiles, Unavailable};
use seaworthy_base::span::{Gap, Location, SourceId};
use seaworthy_base::value::{Constraint, SemVer};

use super::chart::Package;
use super::files::join;
use super::glob::clean_path;
use super::template::WrittenValue;
use super::{Chart, RemoteChart};

/// An entry of `dependencies`.
#[derive(Debug)]
pub(super) struct ChartDependency {
    pub remote: RemoteChart,
    /// The alias, or else the name.
    pub key: String,
    pub entry: WrittenValue,
    pub file: usize,
    /// Why there is no download of it.
    pub unavailable: Option<Unavailable>,
}

impl Chart {
    /// The name of the dependency from a repository that gets a value such as `cache.image.tag`.
    #[must_use]
    pub fn remote_dependency_for(&self, path: &str) -> Option<&str> {
        let (key, _) = path.split_once('.')?;
        let remote = &self
            .root
            .dependencies
            .iter()
            .find(|it| it.key == key)?
            .remote;
        let is_local = remote.repository.is_empty() || remote.repository.starts_with("file://");
        (!is_local).then_some(&remote.name)
    }
}

impl ChartDependency {
    pub(super) fn accepts(&self, package: &Package) -> bool {
        self.remote.name == package.name
            // In Helm's `IsCompatibleRange`, an empty or invalid constraint matches no version.
            && Constraint::parse(&self.entry.text_at("version"))
                .zip(SemVer::parse(&package.version))
                .is_some_and(|(wanted, version)| wanted.matches(&version))
    }

    /// Returns the path of its download or, if `follows_paths`, of its `file://` directory.
    pub(super) fn find(
        &mut self,
        files: &dyn ProjectFiles,
        parent: &str,
        follows_paths: bool,
    ) -> Option<String> {
        let repository = Some(&self.remote.repository).filter(|url| !url.is_empty())?;
        let Some(relative) = repository.strip_prefix("file://") else {
            let found = self.remote.remote().locate(files);
            return found.map_err(|why| self.unavailable = Some(why)).ok();
        };
        let path = Some(clean_path(&join(parent, relative)))
            .filter(|path| path != ".")
            .unwrap_or_default();
        let is_inside = !relative.starts_with('/') && !path.starts_with("..");
        (follows_paths && is_inside && files.read(&join(&path, "Chart.yaml")).is_ok())
            .then_some(path)
    }

    /// The gap for a dependency that was not found.
    pub(super) fn gap(&self) -> Gap {
        let (key, reason) = match &self.unavailable {
            Some(why) if why.is_about_version => ("version", why.reason.clone()),
            Some(why) => ("name", why.reason.clone()),
            None => (
                "name",
                format!("dependency `{}` is not in this project", self.remote.name),
            ),
        };
        let location = Location {
            source: SourceId(self.file as u32),
            span: self.entry.span_at(key),
        };
        Gap { location, reason }
    }
}
