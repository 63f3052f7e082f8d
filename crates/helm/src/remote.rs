//! Charts in a repository or registry.

use seaworthy_base::files::{Remote, RemoteKind};
use seaworthy_base::value::{Constraint, SemVer};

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
    /// What to download for it.
    #[must_use]
    pub fn remote(&self) -> Remote {
        Remote {
            kind: RemoteKind::Chart,
            url: self.repository.clone(),
            name: self.name.clone(),
            version: self.version.clone(),
        }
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
