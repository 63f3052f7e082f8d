//! Finds the edges of the dependency graph.

use seaworthy_engine::Anchor;
use seaworthy_model::graph::{ObjectRef, Reference, Referent};
use seaworthy_model::{Object, Workload, WorkloadRole, images_of_pods};
use seaworthy_yaml::Node;

use super::{GraphBuilder, SurveyBuilder, host_of_image, only};
use crate::survey::set_survey::NeedReason;

/// From workloads to the registries that their images come from, or to the routes that lead there.
pub(super) fn images(notes: &SurveyBuilder<'_, '_, '_>, map: &mut GraphBuilder) {
    for image in images_of_pods(notes.set) {
        let Some(host) = host_of_image(&image.text) else {
            continue;
        };
        let name = host.rsplit_once(':').map_or(&*host, |(host, _)| host);
        let namespace = notes.set.objects[image.object].namespace.as_deref();
        let spot = notes.source_line(image.object, Anchor::Value(image.node));
        let to = match notes.hosts.reached(name, namespace) {
            Some(reached) => map.object(notes, reached.route.unwrap_or(reached.object)),
            None if name.ends_with(".svc") => map.other("host in this cluster", host, &spot),
            None => map.other("external registry", host, &spot),
        };
        let from = map.object(notes, image.object);
        map.need(from, to, NeedReason::Image, spot);
    }
}

/// From workloads and databases to their storage classes.
pub(super) fn storage(notes: &SurveyBuilder<'_, '_, '_>, map: &mut GraphBuilder) {
    for used in notes.graph.claim_uses() {
        let Some(class) = &used.class else { continue };
        let from = map.object(notes, used.user);
        let spot = notes.source_line(class.from.object, Anchor::Value(class.from.node));
        let to = match class.edge {
            Some(edge) => map.object(notes, edge.to.object),
            None => map.other("StorageClass", class.name.to_string(), &spot),
        };
        map.need(from, to, NeedReason::Storage, spot);
    }
}

/// From workloads to their Secrets and ConfigMaps, or to the objects that create them and their operators.
pub(super) fn configuration(notes: &SurveyBuilder<'_, '_, '_>, map: &mut GraphBuilder) {
    let operators = [WorkloadRole::SecretOperator, WorkloadRole::CertManager];
    let operators = operators.map(|role| only(notes, role));
    for workload in notes.set.workloads() {
        for reference in workload.pod.references.iter() {
            let reason = match reference.to {
                Referent::ConfigMap => NeedReason::Config,
                Referent::Secret => NeedReason::Secret,
                Referent::Claim | Referent::ServiceAccount => continue,
            };
            let Some(index) = meant(notes, workload, reference) else {
                continue;
            };
            let from = map.object(notes, workload.index);
            let to = map.object(notes, index);
            let spot = notes.source_line(workload.index, Anchor::Value(reference.name));
            map.need(from, to, reason, spot);
            operator(notes, map, index, operators);
        }
    }
}

/// Returns the object that a pod refers to, or the object that creates it.
fn meant<'t>(
    notes: &SurveyBuilder<'_, '_, 't>,
    workload: Workload<'_, 't>,
    reference: &Reference<'t>,
) -> Option<usize> {
    let name = reference.name.text();
    let namespace = workload.object.namespace.as_deref();
    let kind = reference.to.kind();
    let mut written = notes.graph.named(("", kind), namespace, &name);
    written.next().map(|(index, _)| index).or_else(|| {
        notes
            .graph
            .maker(ObjectRef::new(("", kind), namespace, &name))
    })
}

/// From a custom resource to its operator, if there is exactly one.
fn operator(
    notes: &SurveyBuilder<'_, '_, '_>,
    map: &mut GraphBuilder,
    index: usize,
    [secrets, certificates]: [Option<usize>; 2],
) {
    let operator = match notes.set.objects[index].group() {
        "external-secrets.io" | "bitnami.com" | "secrets.hashicorp.com" => secrets,
        "cert-manager.io" => certificates,
        _ => None,
    };
    if let Some(operator) = operator {
        let (from, to) = (map.object(notes, index), map.object(notes, operator));
        let spot = notes.source_line(index, Anchor::Value(notes.graph.name_of(index).node));
        map.need(from, to, NeedReason::Operator, spot);
    }
}

/// Upper limit for drivers, and for routes and workloads per Service, to bound the work on hostile input.
const MAX_COUNT: usize = 32;

/// From routes to the workloads behind their Services, and to the controller if there is exactly one.
pub(super) fn routes(notes: &SurveyBuilder<'_, '_, '_>, map: &mut GraphBuilder) {
    let controller = only(notes, WorkloadRole::IngressController);
    for (index, object) in notes.set.indexed() {
        if !object.is("", "Service") {
            continue;
        }
        for (route, edge) in notes.graph.routes_to(index).take(MAX_COUNT) {
            let from = map.object(notes, route.object);
            let spot = notes.source_line(edge.from.object, Anchor::Value(edge.from.node));
            for selected in notes.graph.workloads_of(index).take(MAX_COUNT) {
                let to = map.object(notes, selected.to.object);
                map.need(from, to, NeedReason::Route, spot.clone());
            }
            if let Some(controller) = controller {
                let to = map.object(notes, controller);
                map.need(from, to, NeedReason::Operator, spot);
            }
        }
    }
}

/// Fields of Flux that name where manifests come from: <https://fluxcd.io/flux/components/>.
const SOURCES: &[&str] = &[
    "/spec/sourceRef",
    "/spec/chartRef",
    "/spec/chart/spec/sourceRef",
];

/// From Flux objects to their sources and dependencies.
pub(super) fn sources(notes: &SurveyBuilder<'_, '_, '_>, map: &mut GraphBuilder) {
    for (index, object) in notes.set.indexed() {
        if !object.group().ends_with(".toolkit.fluxcd.io") {
            continue;
        }
        for pointer in SOURCES {
            let Some(reference) = object.root.at(pointer) else {
                continue;
            };
            let kind = reference.text_or_empty("kind");
            let kind = ("source.toolkit.fluxcd.io", &*kind);
            connect(
                notes,
                map,
                (index, object),
                kind,
                reference,
                NeedReason::Source,
            );
        }
        for reference in object.root.items_at("/spec/dependsOn") {
            let own = (object.group(), &*object.kind);
            connect(
                notes,
                map,
                (index, object),
                own,
                reference,
                NeedReason::Order,
            );
        }
    }
}

fn connect<'t>(
    notes: &SurveyBuilder<'_, '_, 't>,
    map: &mut GraphBuilder,
    (index, object): (usize, &Object<'t>),
    kind: (&str, &str),
    reference: Node<'t>,
    reason: NeedReason,
) {
    let Some(name) = reference.get("name") else {
        return;
    };
    let namespace = reference.text_at("namespace");
    let namespace = namespace.or_else(|| object.namespace.clone());
    let text = name.text();
    if let Some((other, _)) = notes.graph.named(kind, namespace.as_deref(), &text).next() {
        let (from, to) = (map.object(notes, index), map.object(notes, other));
        map.need(
            from,
            to,
            reason,
            notes.source_line(index, Anchor::Value(name)),
        );
    }
}

/// From storage classes to their Ceph cluster, or to the driver that is configured with their provisioner name.
pub(super) fn classes(notes: &SurveyBuilder<'_, '_, '_>, map: &mut GraphBuilder) {
    let drivers: Vec<_> = notes
        .graph
        .with_role(WorkloadRole::Storage)
        .take(MAX_COUNT)
        .collect();
    for (index, object) in notes.set.indexed() {
        if !object.is("storage.k8s.io", "StorageClass") || !map.objects.contains_key(&index) {
            continue;
        }
        let Some(provisioner) = object.root.get("provisioner") else {
            continue;
        };
        let provider =
            ceph_of(notes, object).or_else(|| driver(notes, &drivers, &provisioner.text()));
        if let Some(provider) = provider {
            let (from, to) = (map.object(notes, index), map.object(notes, provider));
            let spot = notes.source_line(index, Anchor::Value(provisioner));
            map.need(from, to, NeedReason::Storage, spot);
        }
    }
}

/// The cluster in the namespace that `clusterID` names: <https://rook.io/docs/rook/latest/Storage-Configuration/Block-Storage-RBD/block-storage/>.
fn ceph_of(notes: &SurveyBuilder<'_, '_, '_>, class: &Object<'_>) -> Option<usize> {
    let namespace = class.root.at("/parameters/clusterID")?.text();
    let clusters = notes
        .graph
        .of_kind(("ceph.rook.io", "CephCluster"), Some(&namespace));
    clusters.map(|(index, _)| index).next()
}

fn driver(
    notes: &SurveyBuilder<'_, '_, '_>,
    drivers: &[usize],
    provisioner: &str,
) -> Option<usize> {
    let mut drivers = drivers.iter().copied();
    drivers.find(|&index| {
        let workload = notes.graph.workload(index);
        let containers = workload.into_iter().flat_map(|one| one.pod.containers());
        let mut lists = containers.flat_map(|container| {
            let of = move |list| container.node.items_at(list);
            let variables = of("env").filter_map(|variable| variable.get("value"));
            of("args").chain(of("command")).chain(variables)
        });
        !provisioner.is_empty() && lists.any(|word| word.text().contains(provisioner))
    })
}
