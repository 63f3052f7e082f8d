//! Facts about a target that a schema cannot see.

use seaworthy_base::budget::MAX_COMPARED;
use seaworthy_base::value::ImageReference;
use seaworthy_model::{
    Container, ContainerKind, Object, VolumeTrait, WorkloadRole, access, role_of_image, source_of,
};
use seaworthy_yaml::Node;

use super::{Predicate, Subject};

/// Whether the fact holds for the target.
pub(super) fn matches(fact: Predicate, subject: &Subject<'_, '_>) -> bool {
    let workload = subject.workload;
    match fact {
        Predicate::HelmTest => workload.is_some_and(|workload| workload.is_helm_test()),
        Predicate::Hook => workload.is_some_and(|workload| workload.is_hook()),
        Predicate::WindowsPod => workload.is_some_and(|workload| is_for_windows(workload.pod.spec)),
        Predicate::StaticPod => subject
            .object
            .is_some_and(|(_, object)| is_static_pod(object)),
        Predicate::StorageDriver => {
            workload.is_some_and(|workload| workload.pod.is_storage_driver())
        }
        Predicate::NetworkTool => is_network_tool(subject),
        Predicate::SeccompAnnotation => has_seccomp_annotation(subject),
        Predicate::ManagedAccess => subject
            .object
            .is_some_and(|(_, object)| access::is_managed(object)),
        Predicate::OneNode => subject.set.cluster.nodes == Some(1),
        Predicate::OneZone => subject.set.cluster.is_in_one_zone(),
        Predicate::SharedVolumes => has_shared_volumes(subject),
        Predicate::Routed => subject
            .object
            .is_some_and(|(index, _)| subject.set.graph().routes_to(index).next().is_some()),
        Predicate::RunsOnce => workload.is_some_and(|workload| workload.runs_once()),
        Predicate::Finishes => workload.is_some_and(|workload| !workload.is_long_running()),
        Predicate::NoReplicas => {
            workload.is_some_and(|workload| workload.object.root.has_text("/spec/replicas", "0"))
        }
        Predicate::KnownHelper => is_known_helper(subject),
        Predicate::LimitRangeMemoryLimit => has_default_limit(subject, "memory"),
        Predicate::LimitRangeMemoryRequest => has_default_request(subject, "memory"),
        Predicate::LimitRangeCpuLimit => has_default_limit(subject, "cpu"),
        Predicate::LimitRangeCpuRequest => has_default_request(subject, "cpu"),
    }
}

/// Whether the set has volumes of the storage class, and none of them is node-local.
fn has_shared_volumes(subject: &Subject<'_, '_>) -> bool {
    let Some((_, class)) = subject.object else {
        return false;
    };
    let volumes = subject.set.graph().of_kind(("", "PersistentVolume"), None);
    let mut own = volumes.take(MAX_COMPARED).filter(|(_, volume)| {
        let of = volume.root.text_at("/spec/storageClassName");
        of.is_some_and(|of| *of == *class.name)
    });
    let is_shared =
        |(_, volume): (usize, &Object<'_>)| source_of(volume, VolumeTrait::NodeLocal).is_none();
    own.next().is_some_and(is_shared) && own.all(is_shared)
}

fn is_for_windows(pod: Node<'_>) -> bool {
    let os = pod.get("os").and_then(|os| os.get("name"));
    let selector = pod
        .get("nodeSelector")
        .and_then(|selector| selector.get("kubernetes.io/os"));
    [os, selector]
        .into_iter()
        .flatten()
        .any(|name| name.text() == "windows")
}

fn is_network_tool(subject: &Subject<'_, '_>) -> bool {
    let is_one = |container: &Container<'_>| {
        let image = container.node.text_at("image");
        matches!(
            image.and_then(|image| role_of_image(&image)),
            Some(WorkloadRole::Network | WorkloadRole::LoadBalancer | WorkloadRole::Vpn)
        )
    };
    if let Some(container) = subject.container {
        return is_one(&container);
    }
    let containers = subject.workload.map(|workload| workload.pod.containers());
    let containers = containers.into_iter().flatten();
    let mut regular = containers.filter(|container| container.kind == ContainerKind::Regular);
    regular.next().is_some_and(|first| is_one(&first)) && regular.all(|other| is_one(&other))
}

fn has_seccomp_annotation(subject: &Subject<'_, '_>) -> bool {
    let annotations = subject.workload.map(|it| it.pod.seccomp_annotations());
    let mut annotations = annotations.into_iter().flatten();
    let own = subject.container.map(|container| container.node.id());
    annotations.any(|(container, profile)| {
        let counts = container.is_none_or(|container| Some(container.node.id()) == own);
        counts && profile.text() != "unconfined"
    })
}

/// The kubelet starts a static pod itself, before there is any storage or scheduler.
fn is_static_pod(object: &Object<'_>) -> bool {
    let labels = object.root.at("/metadata/labels");
    let label = |key: &str| labels.and_then(|labels| labels.get(key)).map(Node::text);
    // kubeadm and similar installers set both labels.
    let is_system = object.namespace.as_deref() == Some("kube-system")
        && label("tier").as_deref() == Some("control-plane")
        && label("component").is_some();
    object.is("", "Pod")
        && (is_system
            || object.annotation("kubernetes.io/config.source").as_deref() == Some("file"))
}

/// Images of helper containers, which do not serve the application's traffic.
const HELPERS: &[&str] = &[
    "pause",
    "kube-rbac-proxy",
    "k8s-sidecar",
    "configmap-reload",
    "prometheus-config-reloader",
    "git-sync",
    "livenessprobe",
    "csi-node-driver-registrar",
    "csi-provisioner",
    "csi-attacher",
    "csi-resizer",
    "csi-snapshotter",
    "oauth2-proxy",
    "cloud-sql-proxy",
    "cloudsql-proxy",
    "jmx_exporter",
    "jmx-exporter",
    "fluent-bit",
];

/// Endings of the names of containers and images whose port only serves metrics.
const WITHOUT_CLIENTS: &[&str] = &["cadvisor", "cloudflared", "exporter", "metrics"];

/// A helper is known by its image's last segment, and only beside another container, or as the pause image.
fn is_known_helper(subject: &Subject<'_, '_>) -> bool {
    let Some(container) = subject.container else {
        return false;
    };
    if container.kind == ContainerKind::Sidecar {
        return true;
    }
    let Some(image) = container.node.text_at("image") else {
        return false;
    };
    let name = ImageReference::parse(&image)
        .map(|image| image.path.rsplit('/').next().unwrap_or_default().to_owned());
    // Others build the same program under a longer name: `ose-kube-rbac-proxy`.
    let is_of = |name: &str, helper: &str| {
        let before = name.strip_suffix(helper);
        before.is_some_and(|before| before.is_empty() || before.ends_with('-'))
    };
    let sleeps = ["/command/0", "/command/2", "/args/0"]
        .iter()
        .filter_map(|at| container.node.text_at(at))
        .any(|word| word.starts_with("sleep") && !word.contains([';', '&', '\n']));
    let names = [name.as_deref().unwrap_or_default(), &container.name()];
    if sleeps
        || names
            .iter()
            .any(|name| WITHOUT_CLIENTS.iter().any(|end| name.ends_with(end)))
    {
        return true;
    }
    let Some(name) = name.filter(|name| HELPERS.iter().any(|helper| is_of(name, helper))) else {
        return false;
    };
    let others = subject.workload.map_or(0, |workload| {
        let regular = |container: &Container<'_>| container.kind == ContainerKind::Regular;
        workload.pod.containers().filter(regular).count()
    });
    name == "pause" || others > 1
}

fn has_default_limit(subject: &Subject<'_, '_>, resource: &str) -> bool {
    subject.object.is_some_and(|(_, object)| {
        let namespace = object.namespace.as_deref();
        subject.set.default_limit(namespace, resource).is_some()
    })
}

fn has_default_request(subject: &Subject<'_, '_>, resource: &str) -> bool {
    subject.object.is_some_and(|(_, object)| {
        let namespace = object.namespace.as_deref();
        subject.set.default_request(namespace, resource).is_some()
    })
}
