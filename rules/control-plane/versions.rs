//! Collects the Kubernetes versions in cluster definitions.

use std::borrow::Cow;

use rustc_hash::FxHashMap;
use seaworthy_base::span::SourceId;
use seaworthy_base::value::{Date, ImageReference, Version};
use seaworthy_engine::Site;
use seaworthy_model::{Object, ObjectSet, select_all};
use seaworthy_yaml::Node;

use super::field::KindField;

/// A configured Kubernetes version.
#[derive(Clone, Debug)]
pub struct ConfiguredVersion<'t> {
    /// The version of Kubernetes.
    pub version: Version,
    /// The part that runs it.
    pub(super) part: VersionedPart,
    /// The cluster's name, if the set can contain several.
    pub(super) cluster: Option<Cow<'t, str>>,
    /// Where it is written.
    pub spot: Site<'t>,
}

/// A part of a cluster that has its own version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum VersionedPart {
    ControlPlane,
    Nodes,
}

/// Returns the day on which support ends; `None` for an unknown version.
pub(super) fn end_of_life(version: Version) -> Option<(&'static str, Date)> {
    let mut rows = seaworthy_api::END_OF_LIFE.iter();
    let (_, day) = rows.find(|(minor, _)| version.major == 1 && *minor == version.minor)?;
    Some((day, Date::parse(day)?))
}

/// The version fields of kops, kubeadm, Cluster API and its providers, Rancher and k0s.
const PLACES: &[KindField<VersionedPart>] = table!("cluster-versions");

/// Returns every configured version, in set order.
pub fn configured_versions<'t>(set: &ObjectSet<'t>) -> Vec<ConfiguredVersion<'t>> {
    let mut found = Vec::new();
    let planes = planes(set);
    for (index, object) in set.indexed() {
        for (node, part) in KindField::find(PLACES, object) {
            let cluster = cluster_of(&planes, object);
            found.extend(text_version(
                node,
                part,
                cluster,
                object.source,
                Some(index),
            ));
        }
        if object.is("upgrade.cattle.io", "Plan") {
            found.extend(plan_version(object, index));
        }
    }
    for (source, root) in set.plain_documents() {
        add_document_versions(source, root, &mut found);
    }
    found
}

/// The clusters of Cluster API by kind and name of the control plane that they name.
type ControlPlaneClusters<'t> = FxHashMap<(Cow<'t, str>, Cow<'t, str>), Cow<'t, str>>;

fn planes<'t>(set: &ObjectSet<'t>) -> ControlPlaneClusters<'t> {
    let clusters = set
        .objects
        .iter()
        .filter(|object| object.is("cluster.x-k8s.io", "Cluster"));
    let named = clusters.filter_map(|cluster| {
        let plane = cluster.root.at("/spec/controlPlaneRef")?;
        let key = (plane.get("kind")?.text(), plane.get("name")?.text());
        Some((key, cluster.name.clone()))
    });
    named.collect()
}

/// Returns the cluster of a Cluster API object. Nodes refer to their cluster, and a cluster refers to its control
/// plane.
fn cluster_of<'t>(planes: &ControlPlaneClusters<'t>, object: &Object<'t>) -> Option<Cow<'t, str>> {
    if !object.group().ends_with("cluster.x-k8s.io") {
        return None;
    }
    if let Some(name) = object.root.at("/spec/clusterName") {
        return Some(name.text());
    }
    match &*object.kind {
        "Cluster" => Some(object.name.clone()),
        _ => planes
            .get(&(object.kind.clone(), object.name.clone()))
            .cloned(),
    }
}

/// Plans of the upgrade controller of k3s and RKE2: <https://docs.k3s.io/upgrades/automated>.
fn plan_version<'t>(object: &Object<'t>, index: usize) -> Option<ConfiguredVersion<'t>> {
    let image = object.root.at("/spec/upgrade/image")?.text();
    let is_kubernetes = image.contains("k3s-upgrade") || image.contains("rke2-upgrade");
    let node = object.root.at("/spec/version").filter(|_| is_kubernetes)?;
    // A plan selects its nodes by label, so their role is unknown.
    text_version(
        node,
        VersionedPart::ControlPlane,
        None,
        object.source,
        Some(index),
    )
}

/// Reads the versions in Talos images, talhelper configuration and kubespray variables.
fn add_document_versions<'t>(
    source: SourceId,
    root: Node<'t>,
    found: &mut Vec<ConfiguredVersion<'t>>,
) {
    let is_talos = root.get("machine").is_some() && root.has_text("version", "v1alpha1");
    if is_talos {
        let images = [
            ("/cluster/apiServer/image", VersionedPart::ControlPlane),
            ("/machine/kubelet/image", VersionedPart::Nodes),
        ];
        for (pointer, part) in images {
            found.extend(
                root.at(pointer)
                    .and_then(|node| image_version(node, part, source)),
            );
        }
    }
    let is_talhelper = root.get("clusterName").is_some() && root.get("nodes").is_some();
    let node = root.get("kubernetesVersion").filter(|_| is_talhelper);
    if let Some(node) = node.or_else(|| root.get("kube_version")) {
        found.extend(text_version(
            node,
            VersionedPart::ControlPlane,
            None,
            source,
            None,
        ));
    }
}

fn text_version<'t>(
    node: Node<'t>,
    part: VersionedPart,
    cluster: Option<Cow<'t, str>>,
    source: SourceId,
    object: Option<usize>,
) -> Option<ConfiguredVersion<'t>> {
    let version = version(&node.text())?;
    Some(ConfiguredVersion {
        version,
        part,
        cluster,
        spot: Site::new(source, object, node),
    })
}

/// `ghcr.io/siderolabs/kubelet:v1.34.1`.
fn image_version<'t>(
    node: Node<'t>,
    part: VersionedPart,
    source: SourceId,
) -> Option<ConfiguredVersion<'t>> {
    let text = node.text();
    let version = version(ImageReference::parse(&text)?.tag?)?;
    Some(ConfiguredVersion {
        version,
        part,
        cluster: None,
        spot: Site::new(source, None, node),
    })
}

/// Parses `v1.34.1`, `1.34.1+k0s.0` or `v1.34.1+rke2r1`; `None` for channels and placeholders.
fn version(text: &str) -> Option<Version> {
    let text = text.trim();
    let core = text.split(['+', '-']).next()?;
    core.parse()
        .ok()
        .filter(|version: &Version| version.major == 1)
}

/// The versions of nodes in one definition that has both: eksctl's node groups.
pub(super) fn group_versions<'t>(
    set: &ObjectSet<'t>,
) -> Vec<(ConfiguredVersion<'t>, ConfiguredVersion<'t>)> {
    let mut found = Vec::new();
    for (index, object) in set.indexed() {
        if !object.is("eksctl.io", "ClusterConfig") {
            continue;
        }
        let at = |node, part| text_version(node, part, None, object.source, Some(index));
        let main = object.root.at("/metadata/version");
        let Some(main) = main.and_then(|node| at(node, VersionedPart::ControlPlane)) else {
            continue;
        };
        for list in ["/managedNodeGroups/*/version", "/nodeGroups/*/version"] {
            let groups = select_all(object.root, list).into_iter();
            let groups = groups.filter_map(|node| at(node, VersionedPart::Nodes));
            found.extend(groups.map(|group| (main.clone(), group)));
        }
    }
    found
}
