//! Monitoring that depends on the storage that it monitors.

use seaworthy_base::budget::MAX_COMPARED;
use seaworthy_base::value::glob::matches;
use seaworthy_engine::{SetContext, ViolationBuilder};
use seaworthy_model::Object;

use super::dead_mans_switch_missing::is_watched;
use super::metrics_export_missing::exports;
use super::monitors::GROUP;

/// In-cluster storage systems: the provisioner, the group and kind that show it runs here, and its name.
const SYSTEMS: &[(&str, &str, &str, &str)] = &[
    ("*.rbd.csi.ceph.com", "ceph.rook.io", "CephCluster", "Ceph"),
    (
        "*.cephfs.csi.ceph.com",
        "ceph.rook.io",
        "CephCluster",
        "Ceph",
    ),
    ("driver.longhorn.io", "longhorn.io", "Setting", "Longhorn"),
    ("driver.longhorn.io", "apps", "DaemonSet", "Longhorn"),
    (
        "linstor.csi.linbit.com",
        "piraeus.io",
        "LinstorCluster",
        "LINSTOR",
    ),
    (
        "io.openebs.csi-mayastor",
        "openebs.io",
        "DiskPool",
        "Mayastor",
    ),
];

pub(crate) fn check(context: &SetContext) {
    let mut found = Vec::new();
    for (index, object) in context.indexed() {
        if object.group() == GROUP && matches!(&*object.kind, "Prometheus" | "Alertmanager") {
            found.extend(evaluate(context, index, object));
        }
    }
    // An external heartbeat would detect the stall.
    if !found.is_empty() && is_watched(context) {
        found.into_iter().for_each(ViolationBuilder::cancel);
    }
}

fn evaluate<'c, 't>(
    context: &'c SetContext<'_, 't>,
    index: usize,
    object: &Object<'t>,
) -> Option<ViolationBuilder<'c>> {
    let spec = object.root.get("spec").filter(|spec| !exports(*spec))?;
    let class = spec.at("/storage/volumeClaimTemplate/spec/storageClassName")?;
    let name = class.text();
    let (_, defined) = context
        .graph()
        .cluster_wide(("storage.k8s.io", "StorageClass"), &name)?;
    let provisioner = defined.root.get("provisioner")?.text();
    let mut systems = SYSTEMS
        .iter()
        .filter(|(glob, ..)| matches(glob, &provisioner));
    let (server, words) = systems.find_map(|(_, group, kind, words)| {
        let mut servers = context
            .graph()
            .of_kind((group, kind), None)
            .take(MAX_COMPARED);
        let server = servers
            .find(|(_, server)| server.kind != "DaemonSet" || server.name == "longhorn-manager");
        Some((server?.0, words))
    })?;
    let message = format!("{object} stores its data on {words}, which it monitors");
    Some(
        context
            .report((index, class), message)
            .likely()
            .label(context.name_of(server), format!("{words} defined here")),
    )
}
