//! Reads etcd backup settings from k3s, RKE2, Rancher, RKE and kops definitions.

use seaworthy_base::span::SourceId;
use seaworthy_engine::{Anchor, SetContext, Site, ViolationBuilder};
use seaworthy_model::{Object, ObjectSet, Workload};
use seaworthy_yaml::Node;

/// A document that describes a cluster, or a machine of one.
#[derive(Clone, Copy, Debug)]
pub(super) struct ClusterDefinition<'t> {
    source: SourceId,
    /// Its index in the set, if it is an object.
    pub(super) object: Option<usize>,
    pub(super) root: Node<'t>,
    pub(super) form: DefinitionFormat,
}

/// The format of a cluster definition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum DefinitionFormat {
    /// The configuration file of a server of k3s or RKE2.
    Server,
    /// `provisioning.cattle.io` Cluster.
    Rancher,
    /// `cluster.yml` of RKE.
    Rke,
    /// `controlplane.cluster.x-k8s.io` RKE2ControlPlane.
    Rke2ControlPlane,
    /// kops.
    Kops,
    /// kubeadm's ClusterConfiguration.
    Kubeadm,
    /// A Cluster API control plane with etcd on its own machines.
    ClusterApi,
    /// A control plane machine of Talos.
    Talos,
}

/// Configuration keys of k3s and RKE2 (<https://docs.k3s.io/cli/server>). Two of them identify such a file.
const SERVER_KEYS: &[&str] = &[
    "cluster-cidr",
    "cluster-init",
    "cni",
    "datastore-endpoint",
    "disable",
    "etcd-disable-snapshots",
    "etcd-expose-metrics",
    "etcd-s3",
    "etcd-s3-endpoint",
    "etcd-snapshot-dir",
    "etcd-snapshot-retention",
    "etcd-snapshot-schedule-cron",
    "flannel-backend",
    "kube-apiserver-arg",
    "kubelet-arg",
    "node-label",
    "node-taint",
    "profile",
    "secrets-encryption",
    "server",
    "service-cidr",
    "tls-san",
    "token",
    "write-kubeconfig-mode",
];

/// Keys that only a server with embedded etcd has.
const ETCD_KEYS: &[&str] = &[
    "cluster-init",
    "etcd-disable-snapshots",
    "etcd-expose-metrics",
    "etcd-s3",
    "etcd-snapshot-dir",
    "etcd-snapshot-retention",
    "etcd-snapshot-schedule-cron",
];

/// Every definition of a set.
pub(super) fn definitions<'t>(set: &ObjectSet<'t>) -> Vec<ClusterDefinition<'t>> {
    let mut found = Vec::new();
    for (source, root) in set.plain_documents() {
        found.extend(form_of_file(root).map(|form| ClusterDefinition {
            source,
            object: None,
            root,
            form,
        }));
    }
    for (index, object) in set.indexed() {
        found.extend(form_of(object).map(|form| ClusterDefinition {
            source: object.source,
            object: Some(index),
            root: object.root,
            form,
        }));
    }
    found
}

fn form_of_file(root: Node) -> Option<DefinitionFormat> {
    let has = |key: &&&str| root.get(key).is_some();
    if root
        .at("/machine/type")
        .is_some_and(|kind| matches!(&*kind.text(), "controlplane" | "init"))
    {
        return Some(DefinitionFormat::Talos);
    }
    if root.at("/services/etcd").is_some() && root.get("nodes").is_some() {
        return Some(DefinitionFormat::Rke);
    }
    let is_server = SERVER_KEYS.iter().filter(has).nth(1).is_some()
        && ETCD_KEYS.iter().any(|key| root.get(key).is_some())
        && root.get("datastore-endpoint").is_none();
    is_server.then_some(DefinitionFormat::Server)
}

fn form_of(object: &Object) -> Option<DefinitionFormat> {
    match (object.group(), &*object.kind) {
        ("provisioning.cattle.io", "Cluster") => object
            .root
            .at("/spec/rkeConfig")
            .map(|_| DefinitionFormat::Rancher),
        ("controlplane.cluster.x-k8s.io", "RKE2ControlPlane") => {
            Some(DefinitionFormat::Rke2ControlPlane)
        }
        ("controlplane.cluster.x-k8s.io", "KubeadmControlPlane" | "TalosControlPlane") => {
            let external = object
                .root
                .at("/spec/kubeadmConfigSpec/clusterConfiguration/etcd/external");
            external.is_none().then_some(DefinitionFormat::ClusterApi)
        }
        ("kops.k8s.io", "Cluster") => Some(DefinitionFormat::Kops),
        ("kubeadm.k8s.io", "ClusterConfiguration") => object
            .root
            .at("/etcd/external")
            .is_none()
            .then_some(DefinitionFormat::Kubeadm),
        _ => None,
    }
}

impl<'t> ClusterDefinition<'t> {
    /// Reports a violation in this definition.
    pub(super) fn violation<'c>(
        &self,
        context: &'c SetContext<'_, 't>,
        mark: Anchor<'static, 't>,
        message: impl Into<String>,
    ) -> ViolationBuilder<'c> {
        let spot = Site::new(self.source, self.object, mark);
        context.report(spot, message)
    }

    /// Returns the field if it is true.
    pub(super) fn is_on(&self, pointer: &str) -> Option<Node<'t>> {
        self.root.flag_at(pointer, true)
    }

    /// Returns the first of these fields that is set.
    pub(super) fn first(&self, pointers: &[&str]) -> Option<Node<'t>> {
        pointers.iter().find_map(|pointer| self.root.at(pointer))
    }

    /// Returns the setting that disables snapshots.
    pub(super) fn switched_off(&self) -> Option<Node<'t>> {
        let on = |pointers: &[&str]| pointers.iter().find_map(|pointer| self.is_on(pointer));
        match self.form {
            DefinitionFormat::Server => on(&["/etcd-disable-snapshots"]),
            DefinitionFormat::Rancher => on(&[
                "/spec/rkeConfig/etcd/disableSnapshots",
                "/spec/rkeConfig/machineGlobalConfig/etcd-disable-snapshots",
            ]),
            DefinitionFormat::Rke2ControlPlane => {
                on(&["/spec/serverConfig/etcd/backupConfig/disableAutomaticSnapshots"])
            }
            DefinitionFormat::Rke => {
                let enabled = self.root.at("/services/etcd/backup_config/enabled");
                enabled.filter(|node| node.as_bool() == Some(false))
            }
            DefinitionFormat::Kops
            | DefinitionFormat::Kubeadm
            | DefinitionFormat::ClusterApi
            | DefinitionFormat::Talos => None,
        }
    }
}

/// The commands from `tables/backups.table` that back up etcd.
const PROGRAMS: &[&str] = &[
    "etcdctl snapshot",
    "etcdutl snapshot",
    "talosctl etcd snapshot",
    "k0s backup",
];

/// Whether a workload backs up etcd, based on its command or image.
pub fn backs_up_etcd(workload: Workload) -> bool {
    workload.pod.containers().any(|container| {
        let program = super::table::dump_program(container.node);
        let image = container.node.text_or_empty("image");
        let is_named = ["talos-backup", "etcd-backup", "etcd-snapshot"]
            .iter()
            .any(|name| image.contains(name));
        is_named || program.is_some_and(|program| PROGRAMS.contains(&program))
    })
}
