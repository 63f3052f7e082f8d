//! Applications on the nodes of a control plane.

use seaworthy_base::finding::Severity;
use seaworthy_engine::{Anchor, SetContext, Site};
use seaworthy_model::{Object, ObjectSet, Workload};
use seaworthy_yaml::Node;

use super::members::workers;

pub(crate) fn check(context: &SetContext) {
    let severity = (workers(context) == 0).then_some(Severity::Info);
    for spot in open(context) {
        let message =
            "control-plane nodes have no `NoSchedule` taint, so applications can run on them";
        context
            .report(spot, message)
            .case("untainted")
            .severity(severity);
    }
    let roles = context.graph().roles();
    for workload in context.workloads() {
        let index = workload.index;
        let has_role = roles
            .binary_search_by_key(&index, |(index, _)| *index)
            .is_ok();
        if has_role || !is_application(workload) {
            continue;
        }
        match pinned(workload) {
            Some(label) => {
                on_control_plane(context, workload, label);
            }
            None => tolerant(context, workload),
        }
    }
}

/// Returns the settings that allow pods on control-plane nodes.
fn open<'t>(set: &ObjectSet<'t>) -> Vec<Site<'t>> {
    let mut found: Vec<_> = set
        .indexed()
        .filter_map(|(index, object)| Some(Site::new(object.source, Some(index), opening(object)?)))
        .collect();
    for (source, root) in set.plain_documents() {
        let flag = root.at("/cluster/allowSchedulingOnControlPlanes");
        found.extend(
            flag.filter(|flag| flag.as_bool() == Some(true))
                .map(|flag| Site::new(source, None, flag)),
        );
    }
    found
}

fn opening<'t>(object: &Object<'t>) -> Option<Anchor<'static, 't>> {
    let root = object.root;
    match (object.group(), &*object.kind) {
        ("kubeadm.k8s.io", "InitConfiguration") => untainted(root),
        ("kubeadm.k8s.io", "JoinConfiguration") if root.get("controlPlane").is_some() => {
            untainted(root)
        }
        ("controlplane.cluster.x-k8s.io", "KubeadmControlPlane") => {
            let spec = root.at("/spec/kubeadmConfigSpec")?;
            let mut given = spec.each_of(["initConfiguration", "joinConfiguration"]);
            given.find_map(untainted)
        }
        ("provisioning.cattle.io", "Cluster") => {
            let is = |pool: Node, role: &str| pool.get(role).and_then(Node::as_bool) == Some(true);
            let mut pools = root.at("/spec/rkeConfig/machinePools")?.items();
            let both =
                pools.find(|pool| is(*pool, "controlPlaneRole") && is(*pool, "workerRole"))?;
            Some(Anchor::Value(both.get("workerRole")?))
        }
        _ => None,
    }
}

/// Returns an explicitly empty taint list. If the list is unset, kubeadm adds its default taint.
fn untainted<'t>(configuration: Node<'t>) -> Option<Anchor<'static, 't>> {
    let taints = configuration.at("/nodeRegistration/taints")?;
    taints.is_empty().then_some(Anchor::Key(taints))
}

/// Name fragments of platform components.
const PLATFORM: &[&str] = &[
    "operator",
    "controller",
    "autoscaler",
    "csi",
    "webhook",
    "agent",
    "exporter",
    "node-feature-discovery",
];

fn is_application(workload: Workload) -> bool {
    let object = workload.object;
    let is_kind = matches!(
        (object.group(), &*object.kind),
        ("apps", "Deployment" | "StatefulSet") | ("batch", "Job" | "CronJob")
    );
    let namespace = object.namespace.as_deref().unwrap_or_default();
    let is_system = namespace.starts_with("kube-")
        || namespace.ends_with("-system")
        || namespace.ends_with("-operator");
    is_kind && !is_system && !PLATFORM.iter().any(|part| object.name.contains(part))
}

/// The taints of control-plane nodes, the second one up to Kubernetes 1.24.
const TAINTS: &[&str] = &[
    "node-role.kubernetes.io/control-plane",
    "node-role.kubernetes.io/master",
];

/// Returns the label with which a long-running workload selects control-plane nodes, unless it needs their files.
fn pinned<'t>(workload: Workload<'_, 't>) -> Option<Node<'t>> {
    let pod = workload.pod;
    let reads_node = pod.volumes().any(|volume| volume.get("hostPath").is_some())
        || pod.spec.is_true("hostNetwork");
    let mut labels = pod
        .spec
        .get("nodeSelector")
        .into_iter()
        .flat_map(Node::entries_written);
    let label = labels.find(|label| TAINTS.contains(&&*label.key_text().unwrap_or_default()));
    label.filter(|_| workload.is_long_running() && !reads_node)
}

fn on_control_plane(context: &SetContext, workload: Workload, label: Node) {
    let name = &workload.object.name;
    let message = format!("workload `{name}` runs only on control-plane nodes");
    context
        .report((workload.index, Anchor::Key(label)), message)
        .case("pinned");
}

/// Tolerations for the taint of control-plane nodes, or for every taint.
fn tolerant(context: &SetContext, workload: Workload) {
    for toleration in workload.pod.spec.items_at("tolerations") {
        let text = |field: &str| toleration.text_at(field);
        let is_all = text("operator").as_deref() == Some("Exists")
            && toleration.get("key").is_none()
            && text("effect").as_deref() != Some("NoExecute");
        // Naming the taint is deliberate. Tolerating everything might not be.
        let (node, severity) = match toleration.get("key") {
            Some(key) if TAINTS.contains(&&*key.text()) => (key, Some(Severity::Info)),
            None if is_all => (toleration.get("operator").unwrap_or(toleration), None),
            _ => continue,
        };
        let name = &workload.object.name;
        let message = format!("workload `{name}` can run on control-plane nodes");
        context
            .report((workload.index, node), message)
            .case("tolerated")
            .severity(severity);
        return;
    }
}
