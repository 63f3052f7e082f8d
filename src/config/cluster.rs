//! A cluster, as the configuration declares it.

use std::path::Path;

use seaworthy_model::{Cluster, External};
use seaworthy_project::source::Globs;
use seaworthy_yaml::Node;
use serde_json::Value;

use super::read::{ConfigReader, KeyDefinition, Keyed, Noun, Read, key};
use super::values::{NamespaceName, Paths, Versions, Word};

/// A cluster and the files that are applied to it.
#[derive(Clone, Debug, Default)]
pub struct DeclaredCluster {
    /// The facts about the cluster, including the top-level versions and external objects.
    pub cluster: Cluster,
    /// The namespace of objects that name none.
    pub namespace: Option<NamespaceName>,
    /// The file and the line of its name.
    pub place: (std::sync::Arc<str>, u32),
    pub(super) name: Option<Word>,
    pub(super) paths: Paths,
    pub(super) versions: Versions,
    pub(super) external: Vec<External>,
    pub(super) files: Globs,
}

impl DeclaredCluster {
    /// Whether the file is applied to it.
    #[must_use]
    pub fn contains(&self, file: &Path) -> bool {
        self.files.matches(file)
    }
}

impl Keyed for DeclaredCluster {
    const NAME: &'static str = "the cluster";

    fn keys() -> Vec<KeyDefinition<Self>> {
        vec![
            key(
                "name",
                "The cluster's name in findings.",
                |own: &mut Self| &mut own.name,
            )
            .required(),
            key(
                "paths",
                "The files that are applied to the cluster.",
                |own: &mut Self| &mut own.paths,
            )
            .required(),
            key(
                "complete",
                "Set this if the files define everything in the cluster. A reference to any other object is then an error.",
                |own| &mut own.cluster.complete,
            ),
            key(
                "role",
                "What the cluster is for. The files of a `development` cluster are samples; those of any other are meant for production.",
                |own| &mut own.cluster.role,
            ),
            key("nodes", "The number of nodes.", |own| {
                &mut own.cluster.nodes
            }),
            key("zones", "The number of availability zones.", |own| {
                &mut own.cluster.zones
            }),
            key(
                "managed",
                "The provider of the control plane, such as `eks`, `gke` or `aks`.",
                |own| &mut own.cluster.managed,
            ),
            key(
                "kubernetes",
                "The target Kubernetes versions. Replaces the top-level `kubernetes`.",
                |own| &mut own.versions,
            ),
            key(
                "namespace",
                "The namespace for objects that do not set one.",
                |own| &mut own.namespace,
            ),
            key(
                "external",
                "Objects that exist in the cluster but not in the files. Adds to the top-level `external`.",
                |own| &mut own.external,
            ),
        ]
    }
}

impl Read for DeclaredCluster {
    fn noun() -> Noun {
        Noun::new("a cluster", "clusters")
    }

    fn schema() -> Value {
        Self::schema_of_keys()
    }

    fn read(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        Self::read_keys(node, reader)
    }
}
