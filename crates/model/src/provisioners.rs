//! Volume provisioners and their known properties.

use seaworthy_base::value::glob::matches;
use seaworthy_yaml::Node;

use super::Object;

/// A property of a provisioner's volumes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VolumeTrait {
    /// They are local to one node.
    NodeLocal,
    /// A file system on them is mounted by one node at a time.
    OneNodeFileSystem,
    /// They are files on a server, without blocks.
    FilesOnly,
    /// They are reached by NFS or SMB.
    NetworkFileSystem,
    /// They can be expanded.
    Expandable,
    /// Their snapshots are in the same storage pool.
    SnapshotsInPool,
    /// They are outside the cluster's nodes.
    OffCluster,
}

/// JSON pointers to the fields of a custom resource that determine its claims.
#[derive(Debug)]
pub(super) struct OperatorClaims {
    kind: (&'static str, &'static str),
    /// The number of members.
    pub(super) members: &'static str,
    /// The class of their claims.
    pub(super) class: &'static str,
    /// The size of each claim.
    pub(super) size: &'static str,
}

/// `tables/provisioners.yaml`.
mod table {
    use super::{OperatorClaims, VolumeTrait};
    include!(concat!(env!("OUT_DIR"), "/provisioners.rs"));
}

/// Returns whether a provisioner's volumes are known to have this property.
#[must_use]
pub fn provisioner_has(provisioner: &str, volumes: VolumeTrait) -> bool {
    let mut rows = table::TRAITS.iter();
    rows.any(|(glob, other)| *other == volumes && matches(glob, provisioner))
}

/// The PersistentVolume fields of in-tree plugins, with their plugin names:
/// <https://github.com/kubernetes/kubernetes/tree/v1.27.0/pkg/volume>.
const PLUGINS: &[(&str, &str)] = &[
    ("awsElasticBlockStore", "kubernetes.io/aws-ebs"),
    ("azureDisk", "kubernetes.io/azure-disk"),
    ("azureFile", "kubernetes.io/azure-file"),
    ("gcePersistentDisk", "kubernetes.io/gce-pd"),
    ("hostPath", "kubernetes.io/host-path"),
    ("iscsi", "kubernetes.io/iscsi"),
    ("local", "kubernetes.io/local-volume"),
    ("nfs", "kubernetes.io/nfs"),
];

/// Returns the driver name or plugin field of a PersistentVolume, if it has this property.
#[must_use]
pub fn source_of<'t>(volume: &Object<'t>, volumes: VolumeTrait) -> Option<Node<'t>> {
    let spec = volume.root.get("spec")?;
    let driver = spec.at("/csi/driver");
    let mut plugins = PLUGINS
        .iter()
        .filter(|(_, name)| provisioner_has(name, volumes));
    driver
        .filter(|driver| provisioner_has(&driver.text(), volumes))
        .or_else(|| plugins.find_map(|(field, _)| spec.get(field)))
}

/// Returns the StorageClass parameter that enables encryption, if the provisioner does not encrypt by default.
#[must_use]
pub fn encryption_parameter(provisioner: &str) -> Option<&'static str> {
    let mut rows = table::ENCRYPTION.iter();
    rows.find(|(glob, _)| matches(glob, provisioner))
        .map(|(_, parameter)| *parameter)
}

/// Returns the conventional provisioner of a class name.
pub(super) fn provisioner_of_class(name: &str) -> Option<&'static str> {
    let row = table::CLASSES.binary_search_by(|(class, _)| (*class).cmp(name));
    Some(table::CLASSES[row.ok()?].1)
}

/// Returns the claim fields if the object is a known database kind.
pub(super) fn operator_claims(object: &Object<'_>) -> Option<&'static OperatorClaims> {
    let mut rows = table::DATABASES.iter();
    rows.find(|row| object.is(row.kind.0, row.kind.1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn provisioners() {
        for (provisioner, volumes, expected) in [
            ("rancher.io/local-path", VolumeTrait::NodeLocal, true),
            ("ebs.csi.aws.com", VolumeTrait::NodeLocal, false),
            (
                "rook-ceph.rbd.csi.ceph.com",
                VolumeTrait::OneNodeFileSystem,
                true,
            ),
            (
                "rook-ceph.cephfs.csi.ceph.com",
                VolumeTrait::OneNodeFileSystem,
                false,
            ),
            (
                "cluster.local/nfs-client-nfs-subdir-external-provisioner",
                VolumeTrait::NetworkFileSystem,
                true,
            ),
            (
                "rook-ceph.rbd.csi.ceph.com",
                VolumeTrait::SnapshotsInPool,
                true,
            ),
            ("ebs.csi.aws.com", VolumeTrait::SnapshotsInPool, false),
            ("csi.hetzner.cloud", VolumeTrait::OffCluster, true),
            ("driver.longhorn.io", VolumeTrait::OffCluster, false),
        ] {
            assert_eq!(
                provisioner_has(provisioner, volumes),
                expected,
                "{provisioner}"
            );
        }
        assert_eq!(provisioner_of_class("gp3"), Some("ebs.csi.aws.com"));
        assert_eq!(provisioner_of_class("gp4"), None);
    }
}
