//! Groups files and renderings into the sets that are applied together.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

use rustc_hash::FxHashSet;
use seaworthy_base::finding::{FilePurpose, Purpose};
use seaworthy_base::span::SourceId;
use seaworthy_model::{Cluster, ClusterRole};
use seaworthy_project::render::{Resource, Root, StartKind, ancestors};
use seaworthy_project::source::{Directory, Discovery, SourceKind};

use super::Linter;
use super::rendered::{RenderedProject, SetRendering};
use super::unlisted::{self, UnlistedFile};
use crate::config::DeclaredCluster;

/// A set before its texts are read.
#[derive(Clone, Debug)]
pub(super) struct FileSet {
    pub(super) grouped_by: GroupedBy,
    /// A directory, or the name of a cluster.
    pub(super) name: Arc<str>,
    /// The files that are checked as they are written. Sorted.
    pub(super) sources: Vec<SourceId>,
    pub(super) parts: Vec<SetRendering>,
    pub(super) cluster: Cluster,
    /// Whether the project has kustomizations. A file that none of them lists might then be a patch.
    pub(super) may_hold_patches: bool,
    /// Whether Flux deploys other objects of the project with patches or overlays, but not these. It would probably patch them as well.
    pub(super) may_be_patched: bool,
    /// Whether Flux or Argo CD deploys other parts of the project, but nothing of this set.
    pub(super) is_undeployed: bool,
    /// Whether it is below a directory that Flux or Argo CD fails to build. It then lacks the other objects of that build.
    pub(super) is_in_failed_build: bool,
    /// The files that nothing lists, by their inputs.
    pub(super) unlisted: Vec<(SourceId, UnlistedFile)>,
    /// The purpose that the role of its cluster gives to its files.
    pub(super) purpose: Option<FilePurpose>,
}

/// Why files are one set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum GroupedBy {
    Stream,
    Directory,
    /// Two files of the directory define the same object, so each of them is checked alone.
    Alternative,
    Kustomization,
    /// One rendering of a chart.
    Chart,
    /// A kustomization lists them, but it cannot be built.
    Unbuilt,
    /// Flux or Argo CD deploys them to one cluster.
    GitOps,
    /// The objects for another cluster, together with the objects that deploy them. Only the rules about changes see them.
    RemoteChange,
    /// The configuration declares them as a cluster.
    Cluster,
}

/// An object that two files define.
#[derive(Clone, Debug)]
pub(super) struct DuplicateObject {
    /// Its kind and name.
    pub(super) object: String,
    pub(super) files: [Arc<str>; 2],
}

impl FileSet {
    /// The sets of a run: declared clusters, then what is deployed from each starting point, then the remaining directories.
    pub(super) fn all(
        linter: &Linter<'_>,
        discovery: &Discovery,
        rendered: &RenderedProject<'_>,
    ) -> Vec<Self> {
        let mut sets: Vec<_> = linter
            .clusters
            .iter()
            .map(|declared| Self::declared(discovery, rendered, declared))
            .collect();
        let mut is_free = vec![true; discovery.sources.len()];
        mark_taken(&sets, &mut is_free);
        for (root, parts) in &rendered.roots {
            let mut own = Self::from_root(linter, discovery, rendered, root, parts);
            own.sources
                .retain(|&id| is_free[id.0 as usize] && !rendered.is_consumed(id));
            let start = rendered.shown(&root.files[0]);
            let mut remote = BTreeMap::new();
            for part in parts {
                match (
                    declared_clusters(linter, rendered, &start, part),
                    &part.unit.destination,
                ) {
                    // The renderings of a chart are alternatives, so they only take the settings of the cluster.
                    (Some(declared), _)
                        if root.start == StartKind::Chart && part.unit.owner.is_none() =>
                    {
                        own.cluster = sets[declared[0]].cluster.clone();
                        own.parts.push(part.clone());
                    }
                    (Some(declared), _) => declared
                        .into_iter()
                        .for_each(|index| sets[index].parts.push(part.clone())),
                    (None, Some(name)) => {
                        let new = || {
                            Self::new(
                                GroupedBy::GitOps,
                                &format!("{} to {name}", own.name),
                                Vec::new(),
                                own.cluster.clone(),
                            )
                        };
                        remote
                            .entry(name)
                            .or_insert_with(new)
                            .parts
                            .push(part.clone());
                    }
                    (None, None) => own.parts.push(part.clone()),
                }
            }
            if linter.history.is_enabled() {
                sets.extend(remote.values().map(|remote| own.with_remote(remote, parts)));
            }
            sets.push(own);
            sets.extend(remote.into_values());
        }
        mark_taken(&sets, &mut is_free);
        let directories = discovery.directories.iter();
        sets.extend(
            directories
                .map(|directory| Self::from_directory(linter, discovery, directory, &is_free)),
        );
        sets.retain(|set| !set.sources.is_empty() || !set.parts.is_empty());
        Self::add_surroundings(&mut sets, linter, discovery, rendered);
        sets
    }

    /// Tells each set what the rest of the project means for it.
    fn add_surroundings(
        sets: &mut [Self],
        linter: &Linter<'_>,
        discovery: &Discovery,
        rendered: &RenderedProject<'_>,
    ) {
        let has_kustomizations = discovery
            .sources
            .iter()
            .any(|source| source.kind == SourceKind::Kustomization);
        let has_flux_patches = rendered
            .parts()
            .flat_map(|part| &part.unit.owner)
            .any(|owner| owner.has_patches());
        let is_parent = |part: &SetRendering| {
            part.unit
                .owner
                .as_ref()
                .is_some_and(Resource::patches_kustomizations)
        };
        let has_parent = rendered.parts().any(is_parent);
        let is_deployed = |part: &SetRendering| part.unit.owner.is_some() && part.is_built();
        let is_gitops = rendered.parts().any(is_deployed);
        let failed = rendered
            .parts()
            .filter(|part| part.unit.owner.is_some() && part.unit.rendering.error.is_some());
        let failed = failed.filter_map(|part| part.unit.rendering.directory.as_deref());
        let failed: FxHashSet<_> = failed
            .map(|directory| rendered.project.shown(directory))
            .collect();
        let unlisted = has_kustomizations.then(|| unlisted::find(rendered));
        for set in sets {
            set.cluster.git_hosts = rendered.git_hosts.clone();
            set.is_undeployed = is_gitops
                && set.grouped_by != GroupedBy::Cluster
                && !set.parts.iter().any(is_deployed);
            set.is_in_failed_build = ancestors(&set.name).any(|above| failed.contains(above));
            set.purpose = purpose_of(linter, &set.cluster);
            set.may_be_patched = match set.grouped_by {
                GroupedBy::RemoteChange | GroupedBy::Cluster => false,
                GroupedBy::GitOps => has_parent && !set.parts.iter().any(is_parent),
                GroupedBy::Kustomization => has_flux_patches || set.is_undeployed,
                _ => has_flux_patches,
            };
            set.may_hold_patches = has_kustomizations;
            let values_files = set
                .parts
                .iter()
                .flat_map(|part| &part.unit.rendering.values_files);
            set.sources
                .extend(values_files.filter_map(|(_, path)| Some(rendered.file(path)?.id)));
            set.sources.sort_unstable();
            set.sources.dedup();
            let inputs = (0..).map(SourceId).zip(&set.sources);
            set.unlisted = inputs
                .filter_map(|(input, id)| Some((input, unlisted.as_ref()?.get(id)?.clone())))
                .collect();
        }
    }

    /// The files of a directory that no other set has taken.
    fn from_directory(
        linter: &Linter<'_>,
        discovery: &Discovery,
        directory: &Directory,
        is_free: &[bool],
    ) -> Self {
        let is_stream = matches!(directory.sources[..], [id] if discovery[id].is_stdin());
        let sources = directory
            .sources
            .iter()
            .copied()
            .filter(|id| is_free[id.0 as usize])
            .collect();
        let cluster = linter.default_cluster(
            directory
                .sources
                .first()
                .map_or(&directory.path, |&id| &discovery[id].path),
        );
        Self::new(
            if is_stream {
                GroupedBy::Stream
            } else {
                GroupedBy::Directory
            },
            &directory.path,
            sources,
            cluster,
        )
    }

    pub(super) fn new(
        grouped_by: GroupedBy,
        name: &str,
        sources: Vec<SourceId>,
        cluster: Cluster,
    ) -> Self {
        Self {
            grouped_by,
            name: name.into(),
            sources,
            parts: Vec::new(),
            cluster,
            may_hold_patches: false,
            may_be_patched: false,
            is_undeployed: false,
            is_in_failed_build: false,
            unlisted: Vec::new(),
            purpose: None,
        }
    }

    /// Whether Flux or Argo CD deploys all of it from another cluster.
    pub(super) fn is_remote(&self) -> bool {
        self.grouped_by == GroupedBy::GitOps
            && !self.parts.is_empty()
            && self
                .parts
                .iter()
                .all(|part| part.unit.destination.is_some())
    }

    /// The parts of `remote`, after the files and parts of this set that lead to them. `all` are the parts of their root.
    fn with_remote(&self, remote: &Self, all: &[SetRendering]) -> Self {
        let parents = remote.parts.iter().flat_map(|part| {
            std::iter::successors(part.unit.parent, |&parent| all[parent].unit.parent)
        });
        let parents: std::collections::BTreeSet<usize> = parents
            .filter(|&parent| all[parent].unit.destination.is_none())
            .collect();
        Self {
            parts: parents
                .iter()
                .map(|&parent| &all[parent])
                .chain(&remote.parts)
                .cloned()
                .collect(),
            ..Self::new(
                GroupedBy::RemoteChange,
                &remote.name,
                self.sources.clone(),
                remote.cluster.clone(),
            )
        }
    }

    fn declared(
        discovery: &Discovery,
        rendered: &RenderedProject<'_>,
        declared: &DeclaredCluster,
    ) -> Self {
        let ids = (0..discovery.sources.len() as u32).map(SourceId);
        let sources = ids.filter(|&id| {
            !rendered.is_consumed(id) && declared.contains(Path::new(&*discovery[id].path))
        });
        let cluster = Cluster {
            namespace: declared
                .namespace
                .as_ref()
                .map(|namespace| namespace.0.clone()),
            ..declared.cluster.clone()
        };
        Self::new(
            GroupedBy::Cluster,
            &declared.cluster.name,
            sources.collect(),
            cluster,
        )
    }

    /// The set of a starting point, without its parts.
    fn from_root(
        linter: &Linter<'_>,
        discovery: &Discovery,
        rendered: &RenderedProject<'_>,
        root: &Root,
        parts: &[SetRendering],
    ) -> Self {
        let id = |path: &Arc<str>| Some(rendered.file(path)?.id);

        let is_gitops = parts
            .iter()
            .any(|part| part.unit.owner.is_some() && part.is_built());
        let (grouped_by, sources) = match root.start {
            StartKind::Kustomization if parts.iter().any(SetRendering::is_built) => {
                (GroupedBy::Kustomization, Vec::new())
            }
            StartKind::Kustomization => (
                GroupedBy::Unbuilt,
                root.listed.iter().filter_map(id).collect(),
            ),
            StartKind::Chart => (GroupedBy::Chart, Vec::new()),
            StartKind::Manifests => {
                let first = id(&root.files[0]).unwrap_or_default();
                let directory = discovery
                    .directories
                    .iter()
                    .find(|directory| directory.sources.binary_search(&first).is_ok());
                (
                    GroupedBy::Directory,
                    directory
                        .map(|directory| directory.sources.clone())
                        .unwrap_or_default(),
                )
            }
        };
        let dir = rendered.project.shown(root.directory());
        // Flux puts its own manifests into this directory: <https://fluxcd.io/flux/installation/bootstrap/>.
        let name = dir
            .strip_suffix("/flux-system")
            .filter(|_| is_gitops)
            .unwrap_or(&dir);
        let cluster = linter.default_cluster(&rendered.shown(&root.files[0]));
        Self::new(
            if is_gitops {
                GroupedBy::GitOps
            } else {
                grouped_by
            },
            name,
            sources,
            cluster,
        )
    }

    /// The name of the set in reports.
    pub(super) fn title(&self, grouped_by: GroupedBy) -> Arc<str> {
        let name = &self.name;
        match grouped_by {
            GroupedBy::Stream => "one stream".into(),
            GroupedBy::Directory => format!("directory {name}").into(),
            GroupedBy::Alternative => {
                format!("directory {name}, with each alternative separately").into()
            }
            GroupedBy::Kustomization | GroupedBy::Unbuilt => format!("kustomization {name}").into(),
            GroupedBy::GitOps | GroupedBy::RemoteChange => format!("GitOps root {name}").into(),
            GroupedBy::Chart => format!("chart {name}").into(),
            GroupedBy::Cluster => format!("cluster {name}").into(),
        }
    }

    /// Why the files are one set, as a clause after "because".
    pub(super) fn reason(&self, duplicate: Option<&DuplicateObject>) -> String {
        if let Some(DuplicateObject {
            object,
            files: [first, second],
        }) = duplicate
        {
            return format!(
                "`{first}` and `{second}` both define {object}, so they are alternatives"
            );
        }
        let reason = match self.grouped_by {
            GroupedBy::Stream => "they were read from standard input",
            GroupedBy::Directory | GroupedBy::Alternative => {
                "they are in one directory, and no cluster or kustomization includes them"
            }
            GroupedBy::Kustomization => {
                "the kustomization is built from them, and no other one includes it"
            }
            GroupedBy::Unbuilt => {
                "the kustomization lists them; it is not built, so they are checked as written"
            }
            GroupedBy::GitOps | GroupedBy::RemoteChange => {
                "Flux or Argo CD deploys them to one cluster"
            }
            GroupedBy::Chart => "Helm installs them as one release",
            GroupedBy::Cluster => "they match the cluster's `paths` in the configuration",
        };
        reason.to_owned()
    }
}

/// The indexes of the declared clusters that a part belongs to: by its starting point, its directory, or the file of its owner.
fn declared_clusters(
    linter: &Linter<'_>,
    rendered: &RenderedProject<'_>,
    start: &str,
    part: &SetRendering,
) -> Option<Vec<usize>> {
    let dir = part.unit.rendering.directory.as_ref();
    let dir = dir.map(|dir| rendered.project.shown(dir));
    let is_local = part.unit.destination.is_none();
    let paths = [
        is_local.then_some(start),
        dir.as_deref(),
        is_local.then_some(&*part.file),
    ];
    let holders = |path: &str| {
        (0..linter.clusters.len())
            .filter(|&index| linter.clusters[index].contains(Path::new(path)))
            .collect::<Vec<_>>()
    };
    paths
        .into_iter()
        .flatten()
        .map(holders)
        .find(|found| !found.is_empty())
}

/// The purpose that the role of a declared cluster gives to its files.
fn purpose_of(linter: &Linter<'_>, cluster: &Cluster) -> Option<FilePurpose> {
    if cluster.role? != ClusterRole::Development {
        return Some(FilePurpose::default());
    }
    let declared = linter
        .clusters
        .iter()
        .find(|declared| declared.cluster.name == cluster.name)?;
    let (path, line) = declared.place.clone();
    let because = format!("cluster `{}` has the role `development`", cluster.name);
    Some(FilePurpose::new(Purpose::Sample, because, path, Some(line)))
}

fn mark_taken(sets: &[FileSet], is_free: &mut [bool]) {
    for id in sets.iter().flat_map(|set| &set.sources) {
        is_free[id.0 as usize] = false;
    }
}
