//! Deprecated and removed parts of current APIs, generated from `tables/retired.table`.

use seaworthy_base::value::Version;
use seaworthy_model::Cluster;

/// A deprecated volume plugin, node label or annotation.
#[derive(Debug)]
pub(super) struct Retired {
    /// Its name. A name that ends in `/` is a prefix.
    pub(super) name: &'static str,
    /// The Kubernetes version that deprecated it.
    pub(super) deprecated: Option<Version>,
    /// The first version in which it has no effect without its replacement.
    pub(super) removed: Option<Version>,
    /// Its replacement; empty if that is the driver.
    pub(super) instead: &'static str,
    /// The CSI driver that replaces a plugin; empty if there is none.
    pub(super) driver: &'static str,
    /// A plugin's provisioner name after `kubernetes.io/`; empty if it has none.
    pub(super) provisioner: &'static str,
}

include!(concat!(env!("OUT_DIR"), "/retired.rs"));

impl Retired {
    /// The row of this name.
    pub(super) fn named(rows: &'static [Self], name: &str) -> Option<&'static Self> {
        let is_it =
            |row: &&Self| row.name == name || row.name.ends_with('/') && name.starts_with(row.name);
        rows.iter().find(is_it)
    }

    /// Whether the newest version has dropped it.
    pub(super) fn is_removed(&self, cluster: &Cluster) -> bool {
        let newest = cluster.newest();
        self.removed.is_some_and(|removed| removed <= newest)
    }

    /// Whether the oldest target version already has the replacement.
    pub(super) fn is_deprecated(&self, cluster: &Cluster) -> bool {
        self.deprecated
            .is_some_and(|first| first <= cluster.oldest())
    }

    /// Describes its status in the newest target version, as a predicate for a message.
    pub(super) fn status_text(&self, cluster: &Cluster) -> String {
        let removed = self.removed.filter(|_| self.is_removed(cluster));
        match (removed, self.deprecated) {
            (Some(removed), _) => format!("is ignored since Kubernetes {removed}"),
            (None, Some(first)) => format!("is deprecated since Kubernetes {first}"),
            (None, None) => "is deprecated".to_owned(),
        }
    }
}
