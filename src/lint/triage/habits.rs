//! Finds what the README and the YAML files of a repository show together, but no single set of files does.

use super::forms::has_marker;
use super::has_word;
use crate::value::placeholder;

/// How a repository runs its clusters.
#[derive(Debug)]
pub(super) struct Habits {
    /// The README or the configuration of Talos says that the cluster has one node.
    pub(super) has_one_node: bool,
    /// Volumes are directories on a node, and nothing provides others.
    pub(super) has_local_storage: bool,
    /// A file uses `bitnamilegacy`, where Bitnami has moved its images.
    pub(super) replaces_retired_images: bool,
    /// So many manifests have markers or unquoted `{{ }}` that a program must render them.
    pub(super) renders_manifests: bool,
}

impl Habits {
    pub(super) fn of(readme: &str, texts: impl Iterator<Item = String>) -> Self {
        let readme = readme.to_lowercase().replace('-', " ");
        // The default class of k3s is `local-path`: <https://docs.k3s.io/storage>.
        let mut is_local = readme.contains("k3s") || readme.contains("local path");
        let mut attaches = has_word(&readme, "aks ceph eks gke longhorn rook");
        let has_one_node = !attaches
            && readme.contains("single node")
            && !readme.contains("multi node")
            && !readme.contains("node fail");
        let (mut replaces_retired_images, mut templates, mut talos_nodes) = (false, 0, 0);
        for text in texts.filter(|text| !text.contains("\nkind: CustomResourceDefinition")) {
            let has = |sign: &str| text.contains(sign);
            if has("\ntalosVersion:") {
                talos_nodes += text.matches("- hostname:").count();
            }
            is_local |= LOCAL_STORAGE.iter().any(|sign| has(sign));
            attaches |= ATTACHED_STORAGE.iter().any(|sign| has(sign));
            replaces_retired_images |= has("bitnamilegacy");
            templates += usize::from(
                has("apiVersion:")
                    && !has(": |")
                    && text
                        .lines()
                        .any(|line| placeholder::is_action(line) || has_marker(line)),
            );
        }
        let has_one_node = has_one_node || talos_nodes == 1;
        Self {
            has_one_node,
            has_local_storage: has_one_node || is_local && !attaches,
            replaces_retired_images,
            renders_manifests: templates > MAX_ACCIDENTS,
        }
    }
}

/// How many files can have the same fatal mistake by accident.
const MAX_ACCIDENTS: usize = 3;

/// Parts of the names of provisioners and classes whose volumes stay on one node.
const LOCAL_STORAGE: &[&str] = &["-hostpath", "local-path", "localpv", "topolvm"];

/// The same for volumes that are attached to one node at a time.
const ATTACHED_STORAGE: &[&str] = &[
    "democratic-csi",
    "disk.csi.",
    "ebs.csi.",
    "hcloud",
    "linstor",
    "longhorn",
    "pd.csi.",
    "proxmox-csi",
    "rbd.csi.",
    "rook-ceph",
    "synology-csi",
];
