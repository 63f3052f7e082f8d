//! Finds volumes and their provisioners, including Ceph.

use std::borrow::Cow;

use seaworthy_base::value::placeholder;
use seaworthy_model::graph::is_default_class;
use seaworthy_model::{ChartRelease, ObjectSet, WorkloadRole, chart_of, select_all};
use seaworthy_rules::platform::{RookResource, resources};
use seaworthy_yaml::Node;

use super::{SurveyBuilder, called};
use crate::survey::area::Question;
use crate::survey::set_survey::NO_CLASS;

pub(super) fn collect(notes: &mut SurveyBuilder<'_, '_, '_>) {
    let set = notes.set;
    for (index, object) in set.indexed() {
        if object.is("storage.k8s.io", "StorageClass") {
            let by = object.root.text_or_empty("provisioner");
            let default = if is_default_class(object) {
                ", the default"
            } else {
                ""
            };
            let text = format!("`{}` by `{by}`{default}", object.name);
            notes.add(
                Question::StorageClass,
                text,
                index,
                notes.graph.name_of(index).node,
            );
        }
        for resource in resources(object) {
            ceph(notes, index, &resource);
        }
    }
    classes_of_charts(notes);
    notes.add_by_role(
        Question::StorageDriver,
        &[WorkloadRole::Storage, WorkloadRole::ObjectStore],
    );
    claims(notes);
    let starts_pods = set.workloads().next().is_some();
    let mut others = set.objects.iter();
    let may_claim =
        others.any(|object| object.is("", "PersistentVolumeClaim") || chart_of(object).is_some());
    if starts_pods && notes.graph.claim_uses().is_empty() && !may_claim {
        notes.add_at(Question::StorageClass, NO_CLASS, Vec::new());
    }
}

/// The chart values that name storage classes:
/// <https://github.com/rook/rook/blob/master/deploy/charts/rook-ceph-cluster/values.yaml>,
/// <https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/master/charts/aws-ebs-csi-driver/values.yaml>,
/// <https://github.com/kubernetes-csi/csi-driver-nfs/blob/master/charts/latest/csi-driver-nfs/values.yaml>.
const CLASSES: &[&str] = &[
    "/cephBlockPools/*/storageClass",
    "/cephFileSystems/*/storageClass",
    "/cephObjectStores/*/storageClass",
    "/storageClasses/*",
    "/storageClass",
];

/// Returns the storage classes that chart values define, as release index and name.
fn classes_of_values<'t>(set: &ObjectSet<'t>) -> Vec<(usize, Node<'t>)> {
    let objects = set.indexed();
    let releases =
        objects.filter_map(|(index, object)| Some((index, ChartRelease::of(object)?.values?)));
    let classes = releases.flat_map(|(index, values)| {
        let classes = CLASSES
            .iter()
            .flat_map(move |pointer| select_all(values, pointer));
        classes.map(move |class| (index, class))
    });
    let is_off = |class: Node<'_>| {
        let switches = ["enabled", "create"].iter();
        let mut switches = switches.filter_map(|key| class.get(key));
        switches.any(|switch| switch.as_bool() == Some(false))
    };
    let made = classes.filter(|(_, class)| !is_off(*class));
    made.filter_map(|(index, class)| Some((index, class.get("name")?)))
        .collect()
}

fn classes_of_charts(notes: &mut SurveyBuilder<'_, '_, '_>) {
    for (index, name) in classes_of_values(notes.set) {
        let by = called(&notes.set.objects[index]);
        notes.add(
            Question::StorageClass,
            format!("`{}` by {by}", name.text()),
            index,
            name,
        );
    }
}

/// Records unmounted claims, which a chart might mount, and then mounted claims.
fn claims(notes: &mut SurveyBuilder<'_, '_, '_>) {
    for (index, object) in notes.set.indexed() {
        let is_claim = object.is("", "PersistentVolumeClaim");
        if !is_claim || notes.graph.uses_of(index).next().is_some() {
            continue;
        }
        let size = object.root.at("/spec/resources/requests/storage");
        let size = size.map(|size| format!(": {}", placeholder::or_default(&size.text())));
        let text = format!("{}{}", called(object), size.unwrap_or_default());
        let name = notes.graph.name_of(index).node;
        notes.add(Question::Claim, text, index, name);
        let class = object.root.at("/spec/storageClassName");
        let written = class.map(Node::text).unwrap_or_default();
        let named = placeholder::or_default(&written);
        if let Some(class) = class.filter(|_| !is_here(notes, &named)) {
            let text = format!("`{named}`, used but not defined in the manifests");
            notes.add(Question::StorageClass, text, index, class);
        }
    }
    for used in notes.graph.claim_uses() {
        let user = &notes.set.objects[used.user];
        let size = used.size.map(|size| format!("{} ", size.text()));
        let class = match &used.class {
            Some(class) => format!("of class `{}`", class.name),
            None => "of the cluster's default class".to_owned(),
        };
        let text = format!("{}: {}{class}", called(user), size.unwrap_or_default());
        let end = used
            .claim
            .and_then(|claim| claim.edge)
            .map(|edge| edge.from);
        let end = end.unwrap_or(notes.graph.name_of(used.user));
        notes.add(Question::Claim, text, end.object, end.node);
        // A class that is not in the manifests.
        let class = used.class.as_ref().filter(|class| class.edge.is_none());
        let Some(class) = class.filter(|class| !is_here(notes, &class.name)) else {
            continue;
        };
        let by = match &class.provisioner {
            Some(provisioner) => format!(", usually provided by `{provisioner}`"),
            None => String::new(),
        };
        let text = format!(
            "`{}`, used but not defined in the manifests{by}",
            class.name
        );
        notes.add(
            Question::StorageClass,
            text,
            class.from.object,
            class.from.node,
        );
    }
}

/// Whether the set holds the class of this name.
fn is_here(notes: &SurveyBuilder<'_, '_, '_>, class: &str) -> bool {
    let kind = ("storage.k8s.io", "StorageClass");
    let is_written = class.is_empty() || notes.graph.cluster_wide(kind, class).is_some();
    is_written || {
        let mut made = classes_of_values(notes.set).into_iter();
        made.any(|(_, name)| name.text() == class)
    }
}

fn ceph<'t>(notes: &mut SurveyBuilder<'_, '_, 't>, index: usize, resource: &RookResource<'t>) {
    let RookResource {
        kind, name, spec, ..
    } = resource;
    let at = |pointer: &str| spec.text_at(pointer);
    let (question, how) = match *kind {
        "CephCluster" => {
            let count = at("/mon/count").unwrap_or(Cow::Borrowed("3"));
            (Question::CephCluster, format!("{count} monitors"))
        }
        _ => (Question::CephPool, kept(*spec)),
    };
    let text = format!("{kind} `{name}`: {how}");
    notes.add(question, text, index, *spec);
}

/// Describes the replication of a pool.
fn kept(spec: Node<'_>) -> String {
    let data = spec.get("dataPool").or_else(|| {
        let pools = spec.get("dataPools")?;
        pools.items().next()
    });
    let data = data.unwrap_or(spec);
    let size = data.text_at("/replicated/size");
    let chunks = |name: &str| {
        data.at(&format!("/erasureCoded/{name}Chunks"))
            .map(Node::text)
    };
    match (size, chunks("data"), chunks("coding")) {
        (Some(size), ..) if size == "1" => "1 copy".to_owned(),
        (Some(size), ..) => format!("{size} copies"),
        (None, Some(data), Some(coding)) => {
            format!("{data} data chunks and {coding} coding chunks")
        }
        _ => "replication is not set".to_owned(),
    }
}
