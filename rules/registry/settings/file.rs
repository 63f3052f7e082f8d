//! The configuration file of a registry: YAML for distribution, JSON for zot.

use seaworthy_yaml::{Node, Tree};

/// The settings from a configuration file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct FileSettings {
    /// The image directory.
    pub(super) directory: Option<String>,
    /// Whether the storage is remote.
    pub(super) is_elsewhere: bool,
    pub(super) is_proxy: bool,
    pub(super) has_auth: bool,
    pub(super) has_tls: bool,
}

/// Distribution's storage drivers that do not use a local directory.
const ELSEWHERE: &[&str] = &["s3", "s3aws", "gcs", "azure", "swift", "oss"];

impl FileSettings {
    /// Parses a file; `None` if it has neither format.
    pub(super) fn read(text: &str) -> Option<Self> {
        let tree = Tree::from_yaml(text);
        let document = tree.documents().next()?;
        let root = document.root().filter(|_| document.error().is_none())?;
        let storage = root.get("storage")?;
        let string = |pointer| root.at(pointer).map(|node: Node| node.text().into_owned());
        let has = |pointer| root.at(pointer).is_some();
        Some(Self {
            directory: string("/storage/filesystem/rootdirectory")
                .or_else(|| string("/storage/rootDirectory")),
            is_elsewhere: has("/storage/storageDriver")
                || ELSEWHERE.iter().any(|driver| storage.get(driver).is_some()),
            is_proxy: has("/proxy/remoteurl"),
            has_auth: has("/auth") || has("/http/auth"),
            has_tls: has("/http/tls"),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files() {
        let distribution =
            "version: 0.1\nstorage:\n  filesystem: {rootdirectory: /srv}\nhttp: {addr: ':5000'}\n";
        let zot = r#"{"storage": {"rootDirectory": "/data", "storageDriver": {"name": "s3"}}, "http": {"auth": {"htpasswd": {"path": "/x"}}}}"#;
        assert_eq!(
            FileSettings::read(distribution),
            Some(FileSettings {
                directory: Some("/srv".to_owned()),
                ..FileSettings::default()
            })
        );
        assert_eq!(
            FileSettings::read(zot),
            Some(FileSettings {
                directory: Some("/data".to_owned()),
                is_elsewhere: true,
                has_auth: true,
                ..FileSettings::default()
            })
        );
        assert_eq!(FileSettings::read("upstream: x"), None);
        assert_eq!(FileSettings::read("a: [b"), None);
    }
}
