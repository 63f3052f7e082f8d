//! Shared checks for single-node claims.

use seaworthy_model::graph::{Claim, ClaimUse, Graph, StorageClass};
use seaworthy_model::{
    ChartRelease, ObjectSet, VolumeTrait, Workload, WorkloadRole, provisioner_has, source_of,
};
use seaworthy_yaml::Node;

/// Returns the access modes if they allow only one node or pod.
pub(super) fn one_node_modes<'t>(claim: Claim<'t>) -> Option<Node<'t>> {
    let modes = claim.spec.get("accessModes")?;
    let is_one = |mode: Node| matches!(&*mode.text(), "ReadWriteOnce" | "ReadWriteOncePod");
    (!modes.is_empty() && modes.items().all(is_one)).then_some(modes)
}

/// Whether the modes allow only one pod, even on the same node.
pub(super) fn is_one_pod(modes: Node) -> bool {
    modes.items().all(|mode| mode.text() == "ReadWriteOncePod")
}

/// Whether all the claim's pods share a node, because of the cluster size, their placement or a local volume.
pub(super) fn is_on_one_node(set: &ObjectSet, workload: Workload, used: &ClaimUse) -> bool {
    let pod = workload.pod.spec;
    let class = used.class.as_ref();
    let is_local = class.is_some_and(|class| {
        is_of(class, VolumeTrait::NodeLocal)
            || class.provisioner.is_none()
                && ["hostpath", "local", "lvm"]
                    .iter()
                    .any(|word| class.name.contains(word))
    });

    let term = "/affinity/podAffinity/requiredDuringSchedulingIgnoredDuringExecution";
    let mut terms = pod.at(term).into_iter().flat_map(Node::items);
    let is_volume_on_node = is_local
        || is_of_local_path_chart(set, used)
        || used
            .claim
            .is_some_and(|claim| has_volume(set, claim, VolumeTrait::NodeLocal));
    let are_pods_together = set.cluster.nodes == Some(1)
        || selects_one_node(pod)
        || terms.any(|term| term.has_text("topologyKey", "kubernetes.io/hostname"));
    is_volume_on_node || are_pods_together
}

/// Whether a pod spec names its node.
pub(super) fn selects_one_node(pod: Node) -> bool {
    let terms = pod.items_at(
        "/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms",
    );
    let names_host = |it: Node| {
        it.has_text("key", "kubernetes.io/hostname")
            && it.has_text("operator", "In")
            && it.items_at("values").count() == 1
    };
    pod.get("nodeName").is_some()
        || pod.at("/nodeSelector/kubernetes.io~1hostname").is_some()
        || matches!(terms.collect::<Vec<_>>()[..], [term] if term.items_at("matchExpressions").any(names_host))
}

/// Whether the claim can bind a PersistentVolume of the set that has this trait.
fn has_volume(set: &ObjectSet, claim: Claim, wanted: VolumeTrait) -> bool {
    const MAX_VOLUMES: usize = 100;
    let text = |spec: Node, field| spec.get(field).map(|node| node.text().into_owned());
    let (name, class) = (
        text(claim.spec, "volumeName"),
        text(claim.spec, "storageClassName"),
    );
    let volumes = set.graph().of_kind(("", "PersistentVolume"), None);
    let mut volumes = volumes.take(MAX_VOLUMES).filter(|(_, volume)| match &name {
        Some(name) => *name == volume.name,
        None => {
            class.is_some()
                && volume
                    .root
                    .get("spec")
                    .and_then(|spec| text(spec, "storageClassName"))
                    == class
        }
    });
    volumes.any(|(_, volume)| source_of(volume, wanted).is_some())
}

/// Whether a class's volumes have the trait.
pub(super) fn is_of(class: &StorageClass, volumes: VolumeTrait) -> bool {
    let provisioner = class.provisioner.as_deref();
    provisioner.is_some_and(|provisioner| provisioner_has(provisioner, volumes))
}

/// Whether the workload keeps a database's data.
pub(super) fn is_database(graph: Graph, object: usize) -> bool {
    graph.has_role(object, &[WorkloadRole::Database])
}

/// Whether the claim is on NFS or SMB. Nothing is attached, so any number of nodes can mount it despite `ReadWriteOnce`.
pub(super) fn is_on_file_server(set: &ObjectSet, used: &ClaimUse) -> bool {
    let wanted = VolumeTrait::NetworkFileSystem;
    let is_nfs = |class: &StorageClass| {
        is_of(class, wanted)
            || class
                .provisioner
                .as_ref()
                .unwrap_or(&class.name)
                .contains("nfs")
    };
    used.claim.is_some_and(|claim| {
        !one_node_modes(claim).is_some_and(is_one_pod)
            && (used.class.as_ref().is_some_and(is_nfs) || has_volume(set, claim, wanted))
    })
}

/// Whether a release of the chart `local-path-provisioner` creates the class of the claim.
fn is_of_local_path_chart(set: &ObjectSet, used: &ClaimUse) -> bool {
    let name = used
        .claim
        .and_then(|claim| claim.spec.text_at("storageClassName"));
    let kinds = [
        ("helm.toolkit.fluxcd.io", "HelmRelease"),
        ("argoproj.io", "Application"),
    ]
    .into_iter();
    let releases = kinds
        .flat_map(|kind| set.graph().of_kind(kind, None).take(MAX_RELEASES))
        .filter_map(|(_, object)| ChartRelease::of(object));
    let mut classes = releases
        .filter(|release| release.chart == "local-path-provisioner")
        .filter_map(|release| release.values?.get("storageClass"));
    classes.any(|class| {
        name.as_ref().map_or_else(
            || class.is_true("defaultClass"),
            |name| class.has_text("name", name),
        )
    })
}

/// Bounds the work for each claim.
const MAX_RELEASES: usize = 256;
