//! Finds component settings in cluster definitions.

use seaworthy_base::span::SourceId;
use seaworthy_yaml::Node;

use super::{Completeness, Component, Program, embedded, setting};
use crate::Program::{ApiServer, ControllerManager, Etcd, KubeProxy, Kubelet, Scheduler};
use crate::{Object, select_all};
use SettingsFormat::{Arguments, Fields};

/// The format of settings.
#[derive(Clone, Copy, PartialEq, Eq)]
enum SettingsFormat {
    /// Extra arguments: a mapping, or a list.
    Arguments,
    /// Fields.
    Fields,
}

/// JSON pointers to the settings of components. `*` matches every list item.
type Places = &'static [(&'static str, Program, SettingsFormat)];

/// kubeadm's `ClusterConfiguration` (kubeadm.k8s.io; `extraArgs` is a mapping up to v1beta3 and a list since).
const KUBEADM: Places = &[
    ("/apiServer/extraArgs", ApiServer, Arguments),
    ("/controllerManager/extraArgs", ControllerManager, Arguments),
    ("/scheduler/extraArgs", Scheduler, Arguments),
    ("/etcd/local/extraArgs", Etcd, Arguments),
];

/// kubeadm's `InitConfiguration` and `JoinConfiguration`.
const KUBEADM_NODE: Places = &[("/nodeRegistration/kubeletExtraArgs", Kubelet, Arguments)];

/// kops (docs/cluster_spec.md).
const KOPS: Places = &[
    ("/spec/kubeAPIServer", ApiServer, Fields),
    ("/spec/kubeControllerManager", ControllerManager, Fields),
    ("/spec/kubeScheduler", Scheduler, Fields),
    ("/spec/kubeProxy", KubeProxy, Fields),
    ("/spec/kubelet", Kubelet, Fields),
    ("/spec/masterKubelet", Kubelet, Fields),
    ("/spec/controlPlaneKubelet", Kubelet, Fields),
];

/// A node group of kops.
const KOPS_GROUP: Places = &[("/spec/kubelet", Kubelet, Fields)];

/// EKS Anywhere (docs, "Cluster specification").
const EKS_ANYWHERE: Places = &[
    (
        "/spec/controlPlaneConfiguration/apiServerExtraArgs",
        ApiServer,
        Arguments,
    ),
    (
        "/spec/controlPlaneConfiguration/kubeletConfiguration",
        Kubelet,
        Fields,
    ),
    (
        "/spec/workerNodeGroupConfigurations/*/kubeletConfiguration",
        Kubelet,
        Fields,
    ),
];

/// k0s (docs/configuration.md).
const K0S: Places = &[
    ("/spec/api/extraArgs", ApiServer, Arguments),
    (
        "/spec/controllerManager/extraArgs",
        ControllerManager,
        Arguments,
    ),
    ("/spec/scheduler/extraArgs", Scheduler, Arguments),
    ("/spec/storage/etcd/extraArgs", Etcd, Arguments),
];

/// The configuration file of k3s and RKE2, and Rancher's copy of it.
const K3S: Places = &[
    ("/kube-apiserver-arg", ApiServer, Arguments),
    ("/kube-controller-manager-arg", ControllerManager, Arguments),
    ("/kube-scheduler-arg", Scheduler, Arguments),
    ("/etcd-arg", Etcd, Arguments),
    ("/kubelet-arg", Kubelet, Arguments),
    ("/kube-proxy-arg", KubeProxy, Arguments),
];

/// `RKE2ControlPlane` (Cluster API provider RKE2).
const RKE2_CONTROL_PLANE: Places = &[
    (
        "/spec/serverConfig/kubeAPIServer/extraArgs",
        ApiServer,
        Arguments,
    ),
    (
        "/spec/serverConfig/kubeControllerManager/extraArgs",
        ControllerManager,
        Arguments,
    ),
    (
        "/spec/serverConfig/kubeScheduler/extraArgs",
        Scheduler,
        Arguments,
    ),
    (
        "/spec/serverConfig/etcd/customConfig/extraArgs",
        Etcd,
        Arguments,
    ),
    ("/spec/agentConfig/kubelet/extraArgs", Kubelet, Arguments),
];

/// A machine configuration of Talos, v1alpha1.
const TALOS: Places = &[
    ("/cluster/apiServer/extraArgs", ApiServer, Arguments),
    (
        "/cluster/controllerManager/extraArgs",
        ControllerManager,
        Arguments,
    ),
    ("/cluster/scheduler/extraArgs", Scheduler, Arguments),
    ("/cluster/etcd/extraArgs", Etcd, Arguments),
    ("/machine/kubelet/extraArgs", Kubelet, Arguments),
    ("/machine/kubelet/extraConfig", Kubelet, Fields),
];

/// The single-purpose documents of Talos, by kind (docs.siderolabs.com, Talos 1.14, "Reference", "Configuration", "Kubernetes").
const TALOS_DOCUMENTS: &[(&str, Places)] = &[
    (
        "KubeAPIServerConfig",
        &[("/extraArgs", ApiServer, Arguments)],
    ),
    (
        "KubeControllerManagerConfig",
        &[("/extraArgs", ControllerManager, Arguments)],
    ),
    (
        "KubeSchedulerConfig",
        &[("/extraArgs", Scheduler, Arguments)],
    ),
    (
        "KubeletConfig",
        &[
            ("/extraArgs", Kubelet, Arguments),
            ("/config", Kubelet, Fields),
        ],
    ),
];

/// `cluster.yml` of Rancher's RKE1.
const RKE1: Places = &[
    ("/services/kube-api/extra_args", ApiServer, Arguments),
    (
        "/services/kube-controller/extra_args",
        ControllerManager,
        Arguments,
    ),
    ("/services/scheduler/extra_args", Scheduler, Arguments),
    ("/services/kubelet/extra_args", Kubelet, Arguments),
];

/// Group, kind, base pointer and setting locations.
const OBJECTS: &[(&str, &str, &str, Places)] = &[
    ("kubeadm.k8s.io", "ClusterConfiguration", "", KUBEADM),
    ("kubeadm.k8s.io", "InitConfiguration", "", KUBEADM_NODE),
    ("kubeadm.k8s.io", "JoinConfiguration", "", KUBEADM_NODE),
    ("kops.k8s.io", "Cluster", "", KOPS),
    ("kops.k8s.io", "InstanceGroup", "", KOPS_GROUP),
    ("anywhere.eks.amazonaws.com", "Cluster", "", EKS_ANYWHERE),
    ("k0s.k0sproject.io", "ClusterConfig", "", K0S),
    ("k0sctl.k0sproject.io", "Cluster", "/spec/k0s/config", K0S),
    (
        "controlplane.cluster.x-k8s.io",
        "K0sControlPlane",
        "/spec/k0sConfigSpec/k0s",
        K0S,
    ),
    (
        "controlplane.cluster.x-k8s.io",
        "RKE2ControlPlane",
        "",
        RKE2_CONTROL_PLANE,
    ),
    (
        "controlplane.cluster.x-k8s.io",
        "KThreesControlPlane",
        "/spec/kthreesConfigSpec/serverConfig",
        KTHREES,
    ),
    (
        "provisioning.cattle.io",
        "Cluster",
        "/spec/rkeConfig/machineGlobalConfig",
        K3S,
    ),
    (
        "provisioning.cattle.io",
        "Cluster",
        "/spec/rkeConfig/machineSelectorConfig/*/config",
        K3S,
    ),
];

/// `KThreesControlPlane` (Cluster API provider k3s).
const KTHREES: Places = &[
    ("/kubeAPIServerArg", ApiServer, Arguments),
    ("/kubeControllerManagerArgs", ControllerManager, Arguments),
    ("/kubeSchedulerArgs", Scheduler, Arguments),
];

/// The fields of Cluster API kinds that contain a kubeadm configuration.
const KUBEADM_SPECS: &[(&str, &str, &str)] = &[
    (
        "controlplane.cluster.x-k8s.io",
        "KubeadmControlPlane",
        "/spec/kubeadmConfigSpec",
    ),
    (
        "controlplane.cluster.x-k8s.io",
        "KubeadmControlPlaneTemplate",
        "/spec/template/spec/kubeadmConfigSpec",
    ),
    ("bootstrap.cluster.x-k8s.io", "KubeadmConfig", "/spec"),
    (
        "bootstrap.cluster.x-k8s.io",
        "KubeadmConfigTemplate",
        "/spec/template/spec",
    ),
];

/// Parts of the configuration of kubeadm.
const KUBEADM_PARTS: &[(&str, Places)] = &[
    ("/clusterConfiguration", KUBEADM),
    ("/initConfiguration", KUBEADM_NODE),
    ("/joinConfiguration", KUBEADM_NODE),
];

/// Adds the components that an object configures.
pub(super) fn add_object_components<'t>(
    index: usize,
    object: &Object<'t>,
    found: &mut Vec<Component<'t>>,
) {
    let at = (object.source, Some(index));
    if object.api_version == "v1alpha1" {
        let row = TALOS_DOCUMENTS
            .iter()
            .find(|(kind, _)| *kind == object.kind);
        if let Some((_, places)) = row {
            add(at, object.root, places, found);
        }
    }
    if !object.group().contains('.') {
        return;
    }
    if object.group().ends_with(".config.k8s.io")
        && let Some(program) = embedded::program_of(&object.kind)
    {
        found.push(component(
            at,
            program,
            Completeness::File,
            SettingsFormat::Fields,
            object.root,
        ));
        return;
    }
    for (group, kind, pointer, places) in OBJECTS {
        if object.is(group, kind) {
            for root in select_all(object.root, pointer) {
                add(at, root, places, found);
            }
        }
    }
    for (group, kind, pointer) in KUBEADM_SPECS {
        let spec = object.root.at(pointer).filter(|_| object.is(group, kind));
        for (part, places) in KUBEADM_PARTS {
            if let Some(root) = spec.and_then(|spec| spec.at(part)) {
                add(at, root, places, found);
            }
        }
        let files = spec.and_then(|spec| spec.get("files"));
        let contents = files.into_iter().flat_map(Node::items);
        let contents = contents.filter_map(|file| file.get("content"));
        found.extend(contents.filter_map(|content| embedded::component(at, content)));
    }
}

/// Adds the components of a Talos, k3s, RKE2 or RKE1 configuration.
pub(super) fn add_document_components<'t>(
    source: SourceId,
    root: Node<'t>,
    found: &mut Vec<Component<'t>>,
) {
    let at = (source, None);
    if root.get("machine").is_some() || root.get("cluster").is_some() {
        add(at, root, TALOS, found);
    }
    if root.get("services").is_some() && root.get("nodes").is_some() {
        add(at, root, RKE1, found);
    }
    add(at, root, K3S, found);
}

/// The k3s and RKE2 options that join a server or agent to a cluster.
const NODE_OPTIONS: &[&str] = &[
    "cluster-init",
    "datastore-endpoint",
    "write-kubeconfig-mode",
];

/// Returns whether a document is a Talos, k3s, RKE2 or RKE1 configuration.
#[must_use]
pub fn is_node_configuration(root: Node<'_>) -> bool {
    let has = |key: &str| root.get(key).is_some();
    let is_talos = || root.at("/machine/type").is_some() || root.at("/cluster/apiServer").is_some();
    let is_rke1 = || has("services") && has("nodes");
    let is_k3s_or_rke2 = || {
        NODE_OPTIONS.iter().any(|option| has(option))
            || K3S.iter().any(|(pointer, ..)| root.at(pointer).is_some())
    };
    !has("kind") && (is_talos() || is_rke1() || is_k3s_or_rke2())
}

fn add<'t>(
    at: (SourceId, Option<usize>),
    root: Node<'t>,
    places: Places,
    found: &mut Vec<Component<'t>>,
) {
    for (pointer, program, style) in places {
        let nodes = select_all(root, pointer).into_iter();
        found.extend(
            nodes.map(|node| component(at, *program, Completeness::Addition, *style, node)),
        );
    }
}

fn component<'t>(
    (source, object): (SourceId, Option<usize>),
    program: Program,
    form: Completeness,
    style: SettingsFormat,
    node: Node<'t>,
) -> Component<'t> {
    Component {
        program,
        form,
        source,
        object,
        container: None,
        place: node,
        settings: match style {
            SettingsFormat::Arguments => setting::argument_settings(node),
            SettingsFormat::Fields => setting::field_settings(node),
        },
        is_open: false,
    }
}
