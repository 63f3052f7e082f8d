//! What a project uses from elsewhere, and whether it is downloaded.

use super::ProjectFiles;
use crate::value::SemVer;

/// The directory in which downloads appear among the files of a project. It is not on the disk.
pub const DOWNLOADS: &str = "<downloads>";

/// A chart, a Git repository or a file that is not part of the project.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Remote {
    /// What it is.
    pub kind: RemoteKind,
    /// The URL as it is written. For a chart, that of its repository.
    pub url: String,
    /// The name of a chart; otherwise empty.
    pub name: String,
    /// A version, range, digest, branch, tag or commit; empty for the latest one.
    pub version: String,
}

/// The kinds of [`Remote`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RemoteKind {
    /// A chart in a repository or registry.
    Chart,
    /// A Git repository.
    Repository,
    /// A single file.
    File,
}

/// The state of a [`Remote`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Download {
    /// It can be read.
    Ready {
        /// Its archive, directory or file, below [`DOWNLOADS`].
        path: String,
        /// The version of a chart, or the commit of a repository.
        version: String,
    },
    /// It has not been tried.
    Pending,
    /// It might exist, but could not be downloaded for this reason.
    Failed(String),
    /// The server has answered that there is no such chart or file.
    NoSuchName,
    /// The server has answered that there is no such version.
    NoSuchVersion,
}

/// Why the files of a [`Remote`] cannot be read.
#[derive(Clone, Debug)]
pub struct Unavailable {
    /// The reason of the gap, from [`Remote::status`].
    pub reason: String,
    /// Whether the field to edit is the version, and not the name.
    pub is_about_version: bool,
}

/// Whether a path of the project is in a download.
#[must_use]
pub fn is_download(path: &str) -> bool {
    crate::value::path::is_at_or_below(path, DOWNLOADS)
}

impl Remote {
    /// A Git repository at a revision.
    #[must_use]
    pub fn repository(url: &str, revision: &str) -> Self {
        Self {
            kind: RemoteKind::Repository,
            version: revision.to_owned(),
            ..Self::file(url)
        }
    }

    /// A single file.
    #[must_use]
    pub fn file(url: &str) -> Self {
        Self {
            kind: RemoteKind::File,
            url: url.to_owned(),
            name: String::new(),
            version: String::new(),
        }
    }

    /// Returns the path of its files.
    ///
    /// # Errors
    /// If it is not downloaded.
    pub fn locate(&self, files: &dyn ProjectFiles) -> Result<String, Unavailable> {
        match files.download(self) {
            Download::Ready { path, .. } => Ok(path),
            other => Err(Unavailable {
                reason: self.status(&other),
                is_about_version: other == Download::NoSuchVersion,
            }),
        }
    }

    /// Describes a state for the user.
    #[must_use]
    pub fn status(&self, download: &Download) -> String {
        let (url, version) = (without_credentials(&self.url), &self.version);
        let subject = match self.kind {
            RemoteKind::Chart => format!("chart `{}`", self.name),
            RemoteKind::Repository => format!("repository `{url}`"),
            RemoteKind::File => format!("file `{url}`"),
        };
        match (download, self.kind) {
            (Download::Ready { .. }, RemoteKind::File) => subject,
            (Download::Ready { version, .. }, RemoteKind::Chart) => format!("{subject} {version}"),
            (Download::Ready { version, .. }, _) => format!("{subject} at commit {version:.12}"),
            (Download::Pending, _) => {
                format!("{subject} is not downloaded; run `seaworthy download`")
            }
            (Download::Failed(why), _) => format!("{subject} could not be downloaded: {why}"),
            (Download::NoSuchName, RemoteKind::Chart) => format!("`{url}` has no {subject}"),
            (Download::NoSuchName, _) => format!("{subject} does not exist"),
            (Download::NoSuchVersion, RemoteKind::Chart) => {
                format!("`{url}` has no version `{version}` of {subject}")
            }
            (Download::NoSuchVersion, _) => format!("{subject} has no revision `{version}`"),
        }
    }

    /// What a login gives access to, as in [`address_of`]. In a registry, each chart has its own permissions.
    #[must_use]
    pub fn address(&self) -> String {
        match self.url.starts_with("oci://") {
            true => format!("{}/{}", address_of(&self.url), self.name),
            false => address_of(&self.url),
        }
    }

    /// Whether it always has the same contents: an exact version, a digest or a commit.
    #[must_use]
    pub fn is_pinned(&self) -> bool {
        let version = &self.version;
        match self.kind {
            RemoteKind::Chart => {
                version.starts_with("sha256:")
                    || SemVer::parse_strict(version.trim_start_matches('v')).is_some()
            }
            RemoteKind::Repository => {
                version.len() == 40 && version.bytes().all(|byte| byte.is_ascii_hexdigit())
            }
            RemoteKind::File => false,
        }
    }
}

/// The parts of `scheme://user@host/path`, or of Git's `user@host:path`, whose scheme is empty.
#[derive(Clone, Copy, Debug)]
pub struct UrlParts<'u> {
    /// The text before `://`.
    pub scheme: &'u str,
    /// The user and the password.
    pub user: &'u str,
    /// The host, with its port.
    pub host: &'u str,
    /// The rest, from its first `/`, `:`, `?` or `#`.
    pub path: &'u str,
}

impl<'u> UrlParts<'u> {
    /// Splits any text. It does not check the parts.
    #[must_use]
    pub fn of(url: &'u str) -> Self {
        let (scheme, rest) = url.split_once("://").unwrap_or(("", url));
        let (authority, _) = rest.split_at(rest.find(['/', '?', '#']).unwrap_or(rest.len()));
        let (user, mut host) = authority.rsplit_once('@').unwrap_or(("", authority));
        let start = authority.len() - host.len();
        if scheme.is_empty() && !user.is_empty() {
            host = host.split(':').next().unwrap_or(host);
        }
        Self {
            scheme,
            user,
            host,
            path: &rest[start + host.len()..],
        }
    }
}

/// Reduces a URL to `host/path`, which is the same for HTTPS and SSH.
#[must_use]
pub fn address_of(url: &str) -> String {
    let UrlParts { host, path, .. } = UrlParts::of(url);
    let path = path.trim_start_matches(':').trim_matches('/');
    let address = format!("{}/{}", host.to_lowercase(), path.trim_end_matches(".git"));
    address.trim_end_matches('/').to_owned()
}

/// A URL without its password and its query, which can be a token.
fn without_credentials(url: &str) -> String {
    let parts = UrlParts::of(url);
    let url = url.split('?').next().unwrap_or(url);
    match parts.scheme.is_empty() || parts.user.is_empty() {
        true => url.to_owned(),
        false => url.replacen(&format!("{}@", parts.user), "", 1),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn https_and_ssh_have_one_address() {
        for url in [
            "https://user:secret@Git.example/team/shop.git",
            "ssh://git@git.example/team/shop/",
            "git@git.example:team/shop.git",
            "git.example/team/shop",
        ] {
            assert_eq!(address_of(url), "git.example/team/shop", "{url}");
        }
        let disguised = "https://other.example#@git.example/team/shop";
        assert_eq!(UrlParts::of(disguised).host, "other.example");
    }

    #[test]
    fn messages_have_no_credentials() {
        let file = Remote::file("https://user:secret@files.example/a.yaml?token=secret");
        assert_eq!(
            file.status(&Download::NoSuchName),
            "file `https://files.example/a.yaml` does not exist"
        );
    }
}
