//! Facts about the cluster that a set is applied to.

use std::sync::Arc;

use seaworthy_api::{NEWEST, OLDEST, UserSchemas};
use seaworthy_base::value::Version;
use seaworthy_base::value::glob::matches;

use super::CustomRole;

/// Facts about a cluster other than its objects. By default, all are unknown.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cluster {
    /// The name in the configuration; empty if no cluster is declared.
    pub name: Arc<str>,
    /// Whether the set contains every object of the cluster.
    pub complete: bool,
    /// The purpose of the cluster.
    pub role: Option<ClusterRole>,
    /// The target Kubernetes versions, oldest first; empty if unknown.
    pub versions: Vec<Version>,
    /// The oldest version that the objects' chart supports, if known.
    pub supported_from: Option<Version>,
    /// The number of nodes.
    pub nodes: Option<u32>,
    /// The number of zones.
    pub zones: Option<u32>,
    /// The provider of a managed control plane: `eks`, `gke`, `aks`.
    pub managed: Option<Arc<str>>,
    /// The namespace of objects that do not set one.
    pub namespace: Option<Arc<str>>,
    /// Objects that exist in the cluster but not in the files.
    pub external: Vec<External>,
    /// Workload roles from the configuration.
    pub roles: Vec<CustomRole>,
    /// The hosts of the Git repositories that Flux and Argo CD pull from, in the whole project.
    pub git_hosts: Arc<[String]>,
    /// The schemas of `--schema-location`.
    pub schemas: Arc<UserSchemas>,
}

/// The purpose of a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClusterRole {
    /// It serves users.
    Production,
    /// It is used to test changes.
    Staging,
    /// Developers try things out in it. Its files are samples.
    Development,
    /// It runs the tools that build and restore other clusters.
    Tools,
    /// It monitors other clusters.
    Monitoring,
}

/// Objects that exist outside the files: a kind, and globs of namespace and name (`*` for any run of characters).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct External {
    /// `Secret`; `*` for any.
    pub kind: Arc<str>,
    /// A glob.
    pub namespace: Arc<str>,
    /// A glob.
    pub name: Arc<str>,
}

impl Cluster {
    /// Returns the oldest target version. The default is the latest supported version.
    #[must_use]
    pub fn oldest(&self) -> Version {
        let oldest = self.versions.first().copied();
        oldest.unwrap_or(Version::from_minor(NEWEST))
    }

    /// Returns the newest target version. The default is the latest supported version.
    #[must_use]
    pub fn newest(&self) -> Version {
        let newest = self.versions.last().copied();
        newest.unwrap_or(Version::from_minor(NEWEST))
    }

    /// Returns whether all nodes are known to be in one zone.
    #[must_use]
    pub fn is_in_one_zone(&self) -> bool {
        self.zones == Some(1) || self.nodes == Some(1)
    }

    /// Returns whether a target version is configured.
    #[must_use]
    pub fn is_pinned(&self) -> bool {
        !self.versions.is_empty()
    }

    /// Returns the minor version to validate against: the newest target version, clamped to the supported range.
    #[must_use]
    pub fn minor(&self) -> u8 {
        let newest = self.versions.last();
        let minor = newest.map_or(NEWEST, |version| version.minor.try_into().unwrap_or(NEWEST));
        minor.clamp(OLDEST, NEWEST)
    }
}

impl External {
    /// Returns whether the entry matches an object. An unknown namespace always matches.
    #[must_use]
    pub fn is_of(&self, kind: &str, namespace: Option<&str>, name: &str) -> bool {
        (&*self.kind == "*" || &*self.kind == kind)
            && namespace.is_none_or(|namespace| matches(&self.namespace, namespace))
            && matches(&self.name, name)
    }
}
