//! Which sources are one set, and why.

use std::path::Path;
use std::sync::Arc;

use rustc_hash::FxHashSet;

use super::applied::{Applied, AppliedFiles, Part};
use super::{Input, kinds};
use crate::config::DeclaredCluster;
use crate::manifest::{Cluster, Delivery, ValuesFiles};
use crate::source::{Discovery, SourceKind, Transform};
use crate::span::{Location, SourceId};
use crate::yaml::Tree;

/// A set before its texts are read: which sources, why they belong together, and what is known of their cluster.
#[derive(Clone, Debug)]
pub(super) struct FileSet {
    pub(super) why: GroupedBy,
    /// What holds them together: a folder, or the name of a cluster.
    name: Arc<str>,
    /// In the order of their paths.
    pub(super) sources: Vec<SourceId>,
    /// What becomes of the objects of each source, and the path in an object that has it applied.
    pub(super) ways: Vec<(Transform, Option<Location>)>,
    /// The sources that hold values of charts.
    pub(super) values: ValuesFiles,
    /// Paths in the sources that lead nowhere.
    pub(super) nowhere: Vec<Location>,
    pub(super) cluster: Cluster,
    /// Whether the project has kustomizations: their patches may stand where none of them lists them.
    pub(super) may_hold_patches: bool,
}

/// Why sources are one set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum GroupedBy {
    /// Somebody rendered or read them as one stream.
    Stream,
    /// They stand in one folder.
    Folder,
    /// They stand in a folder in which an object stands twice: each file is applied alone.
    Alternative,
    /// A kustomization lists them.
    Kustomization,
    /// A GitOps controller applies them.
    Delivery,
    /// The configuration says that they make a cluster.
    Cluster,
}

impl FileSet {
    /// The sets of a run: what the configuration calls a cluster; of the rest what GitOps controllers apply to one; of the rest what a
    /// kustomization lists, a file in every one that lists it; of the rest each folder.
    pub(super) fn all(
        discovery: &Discovery,
        clusters: &[DeclaredCluster],
        deliveries: Vec<(SourceId, Delivery)>,
        undeclared: impl Fn(&str) -> Cluster,
    ) -> Vec<Self> {
        let mut free = vec![true; discovery.sources.len()];
        let mut file_sets: Vec<_> = clusters
            .iter()
            .map(|declared| Self::declared(discovery, declared))
            .collect();
        take(&file_sets, &mut free);
        let applied = applied(discovery, deliveries, &free);
        let is_free = |id: &SourceId| free[id.0 as usize];
        let known = |name: &Arc<str>, first: Option<&SourceId>| {
            undeclared(first.map_or(&**name, |&id| &*discovery[id].path))
        };
        let lists = discovery.kustomizations.iter().enumerate();
        let lists = lists.filter(|(_, list)| list.is_root);
        let mut others: Vec<_> = lists
            .map(|(index, list)| {
                let start = (Part::Listing(index), Transform::default());
                let mut gathered = applied.gather([start].into_iter(), false);
                gathered.files.retain(|id, _| is_free(id));
                let cluster = known(&list.path, gathered.files.keys().next());
                Self::gathered(GroupedBy::Kustomization, &list.path, gathered, cluster)
            })
            .collect();
        take(&others, &mut free);
        others.extend(discovery.folders.iter().map(|folder| {
            let sources = folder.sources.iter().copied();
            let sources = sources.filter(|id| free[id.0 as usize]);
            let is_stream = matches!(folder.sources[..], [id] if discovery[id].is_stdin());
            let why = if is_stream {
                GroupedBy::Stream
            } else {
                GroupedBy::Folder
            };
            let cluster = known(&folder.path, folder.sources.first());
            Self::new(why, &folder.path, sources, cluster)
        }));
        file_sets.extend(delivered(&applied, &mut others, known));
        file_sets.extend(others);
        file_sets.retain(|file_set| !file_set.sources.is_empty());
        for file_set in &mut file_sets {
            file_set.may_hold_patches = !discovery.kustomizations.is_empty();
        }
        file_sets
    }

    fn declared(discovery: &Discovery, declared: &DeclaredCluster) -> Self {
        let ids = (0..discovery.sources.len() as u32).map(SourceId);
        let sources = ids.filter(|&id| declared.holds(Path::new(&*discovery[id].path)));
        let namespace = declared.namespace.as_ref();
        let cluster = Cluster {
            namespace: namespace.map(|namespace| namespace.0.clone()),
            ..declared.cluster.clone()
        };
        Self::new(GroupedBy::Cluster, &cluster.name.clone(), sources, cluster)
    }

    /// A set of texts that are handed over together.
    pub(super) fn of_texts(inputs: &[Input], trees: &[Tree], cluster: Cluster) -> Self {
        let ids = || (0..inputs.len() as u32).map(SourceId);
        let file_set = Self::new(GroupedBy::Stream, &Arc::from(""), ids(), cluster);
        if inputs.len() < 2 {
            return file_set;
        }
        let texts = ids().zip(inputs.iter().zip(trees));
        let deliveries = texts.flat_map(|(id, (input, tree))| {
            let text = input.text.as_deref().unwrap_or_default();
            let found = kinds::deliveries(text, tree).into_iter();
            found.map(move |delivery| (id, delivery))
        });
        let files = ids().zip(inputs);
        let files = files.map(|(id, input)| (Path::new(&*input.path), id));
        let applied = Applied::new(&[], files, deliveries.collect(), |_| false);
        let parts = ids().map(|id| (Part::File(id), Transform::default()));
        Self {
            nowhere: applied.nowhere.clone(),
            ..Self::gathered(
                GroupedBy::Stream,
                &file_set.name,
                applied.gather(parts, true),
                file_set.cluster,
            )
        }
    }

    fn new(
        why: GroupedBy,
        name: &Arc<str>,
        sources: impl Iterator<Item = SourceId>,
        cluster: Cluster,
    ) -> Self {
        Self {
            why,
            name: name.clone(),
            sources: sources.collect(),
            ways: Vec::new(),
            values: ValuesFiles::default(),
            nowhere: Vec::new(),
            cluster,
            may_hold_patches: false,
        }
    }

    fn gathered(why: GroupedBy, name: &Arc<str>, gathered: AppliedFiles, cluster: Cluster) -> Self {
        let AppliedFiles {
            files,
            bringers,
            values,
        } = gathered;
        let way = |(id, treatment)| (treatment, bringers.get(&id).copied());
        let sources = files.keys().copied().collect::<Vec<_>>().into_iter();
        Self {
            ways: files.into_iter().map(way).collect(),
            values,
            ..Self::new(why, name, sources, cluster)
        }
    }

    fn drop_sources(&mut self, taken: &FxHashSet<SourceId>) {
        let mut kept = self.sources.iter().map(|id| !taken.contains(id));
        self.ways.retain(|_| kept.next().unwrap_or(true));
        self.sources.retain(|id| !taken.contains(id));
    }

    /// What holds the set together, in words.
    pub(super) fn words(&self, why: GroupedBy) -> Arc<str> {
        let name = &self.name;
        match why {
            GroupedBy::Stream => "one stream".into(),
            GroupedBy::Folder => format!("folder {name}").into(),
            GroupedBy::Alternative => {
                format!("each file of folder {name} alone, since some hold the same object").into()
            }
            GroupedBy::Kustomization => format!("kustomization {name}").into(),
            GroupedBy::Delivery => format!("what GitOps applies from {name}").into(),
            GroupedBy::Cluster => format!("cluster {name}").into(),
        }
    }

    /// Why these inputs are one set, in a sentence; `twice` is what stands in two files of a folder.
    pub(super) fn sentence(&self, twice: Option<&Twice>) -> String {
        match (self.why, twice) {
            (_, Some(twice)) => format!(
                "{} stands in `{}` and in `{}`: such files are alternatives, and nobody applies them together",
                twice.object, twice.files[0], twice.files[1]
            ),
            (GroupedBy::Stream, _) => "they came as one stream".to_owned(),
            (GroupedBy::Folder | GroupedBy::Alternative, _) => {
                "the files of a folder are applied together, where no cluster is declared, no kustomization lists them, and no object \
                 stands in two of them"
                    .to_owned()
            }
            (GroupedBy::Kustomization, _) => {
                "the kustomization is built from them, and no other one includes it".to_owned()
            }
            (GroupedBy::Delivery, _) => {
                "Kustomizations of Flux or Applications of Argo CD have their folders applied to one cluster".to_owned()
            }
            (GroupedBy::Cluster, _) => "`paths` of the cluster in `clusters` match them".to_owned(),
        }
    }
}

/// An object that stands in two files.
#[derive(Clone, Debug)]
pub(super) struct Twice {
    /// What it is called.
    pub(super) object: String,
    /// The first two files.
    pub(super) files: [Arc<str>; 2],
}

fn take(file_sets: &[FileSet], free: &mut [bool]) {
    for id in file_sets.iter().flat_map(|file_set| &file_set.sources) {
        free[id.0 as usize] = false;
    }
}

/// What is applied together of the sources that no declared cluster has.
fn applied<'d>(
    discovery: &'d Discovery,
    mut deliveries: Vec<(SourceId, Delivery)>,
    free: &[bool],
) -> Applied<'d> {
    deliveries.retain(|(id, _)| free[id.0 as usize]);
    let files = discovery.sources.iter().zip(0..);
    let files = files.filter(|(source, id)| {
        let is_object = source.kind == SourceKind::Manifest && !source.is_chart_crd;
        free[*id as usize] && is_object && !source.is_stdin()
    });
    let files = files.map(|(source, id)| (Path::new(&*source.path), SourceId(id)));
    Applied::new(&discovery.kustomizations, files, deliveries, |path| {
        discovery.is_there(path)
    })
}

/// One set for each cluster that GitOps controllers build; what is in one is taken from the other sets.
fn delivered(
    applied: &Applied<'_>,
    others: &mut Vec<FileSet>,
    known: impl Fn(&Arc<str>, Option<&SourceId>) -> Cluster,
) -> Vec<FileSet> {
    let groups: Vec<_> = others
        .iter()
        .map(|file_set| file_set.sources.clone())
        .collect();
    let mut file_sets = Vec::new();
    for first in applied.first_ones(&groups) {
        let first = &others[first];
        let ways = first.ways.iter().map(|(treatment, _)| treatment.clone());
        let ways = ways.chain(std::iter::repeat_with(Transform::default));
        let files = first.sources.iter().copied().map(Part::File);
        let gathered = applied.gather(files.zip(ways), true);
        // Where Flux puts its own: <https://fluxcd.io/flux/installation/bootstrap/>.
        let name = first.name.strip_suffix("/flux-system").map(Arc::from);
        let name = name.unwrap_or_else(|| first.name.clone());
        let mut file_set =
            FileSet::gathered(GroupedBy::Delivery, &name, gathered, first.cluster.clone());
        let generated = first.values.generated.iter().cloned();
        file_set.values.generated.extend(generated);
        file_sets.push(file_set);
    }
    for (name, parts) in applied.elsewhere() {
        let gathered = applied.gather(parts.into_iter(), true);
        let cluster = known(&name, gathered.files.keys().next());
        file_sets.push(FileSet::gathered(
            GroupedBy::Delivery,
            &name,
            gathered,
            cluster,
        ));
    }
    let taken: FxHashSet<_> = file_sets
        .iter()
        .flat_map(|file_set| &file_set.sources)
        .copied()
        .collect();
    for file_set in &mut file_sets {
        let own = |location: &&Location| file_set.sources.binary_search(&location.source).is_ok();
        file_set.nowhere = applied.nowhere.iter().filter(own).copied().collect();
    }
    for file_set in others {
        file_set.drop_sources(&taken);
    }
    file_sets
}
