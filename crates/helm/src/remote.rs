//! Charts in a repository or registry, and the directory to which the user downloads them.

use seaworthy_base::files::ProjectFiles;
use seaworthy_base::value::{Constraint, SemVer};
use seaworthy_yaml::Syntax;

use super::template::WrittenValue;

/// The directory for downloaded charts, relative to the root of the project.
pub(crate) const CHART_CACHE: &str = ".seaworthy/charts";

/// A chart that is not part of the project.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RemoteChart {
    /// `https://…` or `oci://…`, without the name of the chart.
    pub repository: String,
    /// The name of the chart.
    pub name: String,
    /// A version or a range; empty for the latest version.
    pub version: String,
}

impl RemoteChart {
    /// The path of the latest matching download: an archive or an unpacked chart, in the repository's directory or directly in `.seaworthy/charts`.
    pub fn find(&self, files: &dyn ProjectFiles) -> Option<String> {
        [self.directory(), CHART_CACHE.to_owned()]
            .iter()
            .find_map(|directory| {
                let found =
                    files
                        .list(directory)?
                        .into_iter()
                        .filter_map(|(name, is_directory)| {
                            let (rest, path) = (
                                name.strip_prefix(&self.name)?,
                                format!("{directory}/{name}"),
                            );
                            let version = if is_directory {
                                let bytes = files.read(&format!("{path}/Chart.yaml")).ok()?;
                                let metadata =
                                    WrittenValue::parse(str::from_utf8(&bytes).ok()?, Syntax::Yaml)
                                        .ok()?;
                                (metadata.text_at("name") == self.name)
                                    .then(|| metadata.text_at("version"))?
                            } else {
                                rest.strip_prefix('-')?.strip_suffix(".tgz")?.to_owned()
                            };
                            self.accepts(&version)
                                .then(|| (SemVer::parse(&version).unwrap_or_default(), path))
                        });
                found.max_by(|a, b| a.0.compare(&b.0)).map(|(_, path)| path)
            })
    }

    /// The command for a POSIX shell that downloads the chart when run in the root of the project.
    /// `None` if the repository is not a URL, or if a part could be mistaken for a flag or a path.
    #[must_use]
    pub fn pull_command(&self) -> Option<String> {
        let Self {
            repository,
            name,
            version,
        } = self;
        let is_name = name.starts_with(|first: char| first.is_ascii_alphanumeric())
            && name
                .bytes()
                .all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte));
        if !is_name
            || version.starts_with('-')
            || [repository, version]
                .iter()
                .any(|part| part.contains(|letter| !matches!(letter, ' '..='~')))
        {
            return None;
        }
        let chart = match repository.split_once("://")?.0 {
            "oci" => shell_quoted(&format!("{}/{name}", repository.trim_end_matches('/'))),
            "http" | "https" => format!("{name} --repo {}", shell_quoted(repository)),
            _ => return None,
        };
        let version = if version.is_empty() {
            String::new()
        } else {
            format!(" --version {}", shell_quoted(version))
        };
        let directory = self.directory();
        Some(format!(
            "mkdir -p {directory} && helm pull {chart}{version} --destination {directory}"
        ))
    }

    pub(super) fn accepts(&self, version: &str) -> bool {
        let wanted = Constraint::parse(if self.version.is_empty() {
            "*"
        } else {
            &self.version
        });
        version == self.version
            || wanted
                .zip(SemVer::parse(version))
                .is_some_and(|(wanted, version)| wanted.matches(&version))
    }

    /// One directory per repository, because two repositories can have a chart with the same name and version.
    fn directory(&self) -> String {
        let address = self
            .repository
            .split_once("://")
            .map_or("", |(_, address)| address);
        let name = address.replace(
            |letter: char| !letter.is_ascii_alphanumeric() && letter != '.',
            "-",
        );
        super::files::join(CHART_CACHE, name.trim_matches(['-', '.']))
    }
}

impl super::MissingDependency {
    /// The command for a POSIX shell that downloads all dependencies of the parent. `None` if its path has control characters.
    #[must_use]
    pub fn build_command(&self) -> Option<String> {
        (!self.parent.contains(char::is_control)).then(|| {
            format!(
                "helm dependency build {}",
                shell_quoted(&format!("./{}", self.parent))
            )
        })
    }
}

/// Quotes a word for a POSIX shell, if it needs that.
#[must_use]
pub fn shell_quoted(word: &str) -> String {
    if word
        .bytes()
        .all(|byte| byte.is_ascii_alphanumeric() || b"-_./:+=".contains(&byte))
    {
        word.to_owned()
    } else {
        format!("'{}'", word.replace('\'', r"'\''"))
    }
}
