//! The claims of a set that hold data.

use std::borrow::Cow;

use rustc_hash::FxHashMap;
use seaworthy_model::graph::{Graph, may_share_namespace};
use seaworthy_model::{ObjectSet, VolumeTrait, WorkloadRole, source_of};
use seaworthy_yaml::Node;

/// A PersistentVolumeClaim or a StatefulSet's claim template.
#[derive(Debug)]
pub(super) struct DataClaim<'t> {
    /// The index of its object in the set.
    pub(super) object: usize,
    /// The node of its name.
    pub(super) node: Node<'t>,
    /// The name that backups use: `uploads`, or `data-web` for `data-web-0` and its siblings.
    pub(super) name: Cow<'t, str>,
    /// Its mapping, with `metadata` and `spec`.
    pub(super) root: Node<'t>,
    /// The workloads that mount it.
    pub(super) users: Vec<usize>,
}

/// Name fragments of claims whose data is disposable or already a copy.
const DISPOSABLE: &[&str] = &[
    "cache",
    "tmp",
    "temp",
    "scratch",
    "backup",
    "backups",
    "restore",
    "restic",
    "dump",
    "dumps",
    "downloads",
    "models",
    "ollama",
    "thumbnails",
    "transcode",
    "bulk",
    "canary",
    "cores",
    "log",
    "logs",
    "media",
    "nfs",
    "recordings",
    "metadata",
    "mirror",
    "mosquitto",
    "recyclarr",
    "redis",
    "smb",
    "trivy",
    "valkey",
];

/// Workload roles whose data can be rebuilt or discarded.
const REBUILT: &[WorkloadRole] = &[
    WorkloadRole::Alertmanager,
    WorkloadRole::CiRunner,
    WorkloadRole::ImageMirror,
    WorkloadRole::Prometheus,
];

/// The annotation that declares a backup to be external or unnecessary.
const DECLARATION: &str = "seaworthy/backup";

/// The K8up equivalent: <https://docs.k8up.io/k8up/references/annotations.html>.
const K8UP: &str = "k8up.io/backup";

/// Returns the claims that need a backup.
pub(super) fn claims<'t>(graph: Graph<'_, 't>) -> Vec<DataClaim<'t>> {
    let set = graph.set;
    let users = users(set);
    let mut found = Vec::new();
    for (index, object) in set.indexed() {
        if object.is("", "PersistentVolumeClaim") {
            let node = object.root.at("/metadata/name");
            let mounting = users.get(&*object.name).into_iter().flatten();
            let mounting = mounting.filter(|&&user| {
                may_share_namespace(
                    set.objects[user].namespace.as_deref(),
                    object.namespace.as_deref(),
                )
            });
            found.extend(node.map(|node| DataClaim {
                object: index,
                node,
                name: object.name.clone(),
                root: object.root,
                users: mounting.copied().collect(),
            }));
        } else if object.is("apps", "StatefulSet") {
            let spec = object.root.get("spec").into_iter();
            let templates = spec.flat_map(|spec| spec.items_at("volumeClaimTemplates"));
            let named =
                templates.filter_map(|template| Some((template, template.at("/metadata/name")?)));
            found.extend(named.map(|(root, node)| DataClaim {
                object: index,
                node,
                name: format!("{}-{}", node.text(), object.name).into(),
                root,
                users: vec![index],
            }));
        }
    }
    found.retain(|claim| {
        !is_disposable(claim)
            && !is_declared(set, claim)
            && !is_rebuilt(graph, claim)
            && !is_share(graph, claim)
    });
    found
}

/// Maximum number of workloads to consider per claim.
const MAX_USERS: usize = 32;

/// The workloads that mount a claim, by its name.
fn users(set: &ObjectSet) -> FxHashMap<String, Vec<usize>> {
    let mut found: FxHashMap<String, Vec<usize>> = FxHashMap::default();
    for workload in set.workloads() {
        for volume in workload.pod.volumes() {
            let Some(name) = volume.at("/persistentVolumeClaim/claimName") else {
                continue;
            };
            let users = found.entry(name.text().into_owned()).or_default();
            if users.len() < MAX_USERS {
                users.push(workload.index);
            }
        }
    }
    found
}

fn is_disposable(claim: &DataClaim) -> bool {
    let mut words = claim.name.split(['-', '_', '.']);
    words.any(|word| DISPOSABLE.contains(&word))
}

fn is_declared(set: &ObjectSet, claim: &DataClaim) -> bool {
    let own = claim.root.at("/metadata/annotations");
    // Teams have their own markers, such as `backup-exempt: "true"` or `backup: "false"`.
    let mut markers = claim
        .root
        .entries_at("/metadata/labels")
        .chain(claim.root.entries_at("/metadata/annotations"));
    let is_exemption = |marker: Node| {
        let text = format!(
            "{}={}",
            marker.key_text().unwrap_or_default(),
            marker.text()
        );
        text.contains("backup")
            && [
                "exempt",
                "skip",
                "no-backup",
                "backup=false",
                "backup=none",
                "backup=disabled",
            ]
            .iter()
            .any(|word| text.contains(word))
    };
    markers.any(is_exemption)
        || own.is_some_and(|own| own.get(DECLARATION).is_some())
        || own
            .and_then(|own| own.get(K8UP))
            .is_some_and(|value| value.text() == "false")
        || set.objects[claim.object].annotation(DECLARATION).is_some()
}

/// Whether the claim is bound to an external file share, whose backups are not visible here.
fn is_share(graph: Graph, claim: &DataClaim) -> bool {
    let name = claim.root.text_at("/spec/volumeName");
    let volume = name.and_then(|name| graph.cluster_wide(("", "PersistentVolume"), &name));
    let is_remote = |(_, volume)| source_of(volume, VolumeTrait::NetworkFileSystem).is_some();
    // Without a class, a claim binds one of the static volumes.
    let is_static = volume.is_none() && claim.root.has_text("/spec/storageClassName", "");
    let mut volumes = graph
        .of_kind(("", "PersistentVolume"), None)
        .take(64)
        .peekable();
    volume.is_some_and(is_remote) || is_static && volumes.peek().is_some() && volumes.all(is_remote)
}

fn is_rebuilt(graph: Graph, claim: &DataClaim) -> bool {
    let roles = graph.roles();
    claim.users.iter().any(|&user| {
        let first = roles.partition_point(|(index, _)| *index < user);
        let mut own = roles[first..]
            .iter()
            .take_while(|(index, _)| *index == user);
        own.any(|(_, role)| REBUILT.contains(role))
    })
}
