//! Ceph clusters that use every empty disk.

use seaworthy_base::value::placeholder;
use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_yaml::Node;

use super::rook::cluster;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let cluster = cluster(context.object)?;
    if let Some(wipe) = cluster
        .spec
        .flag_at("/cleanupPolicy/wipeDevicesFromOtherClusters", true)
    {
        let name = &cluster.name;
        let message =
            format!("Ceph cluster `{name}` wipes disks that belong to other Ceph clusters");
        context.report(wipe, message).case("wipe");
    }
    let storage = cluster.spec.get("storage")?;
    // Clusters on claims ignore these fields.
    if storage.is_filled("storageClassDeviceSets") {
        return None;
    }
    let is_placed = cluster
        .spec
        .has_any(&["/placement/all/nodeAffinity", "/placement/osd/nodeAffinity"]);
    everywhere(context, storage, is_placed);
    for node in storage.items_at("nodes") {
        for device in node.items_at("devices") {
            unstable(context, device);
        }
    }
    Some(())
}

fn is_filtered(node: Node) -> bool {
    let filters = ["deviceFilter", "devicePathFilter"];
    filters
        .iter()
        .any(|filter| node.get(filter).is_some_and(|it| !it.text().is_empty()))
}

fn everywhere<'t>(
    context: &ObjectContext<'_, 't>,
    storage: Node<'t>,
    is_placed: bool,
) -> Option<()> {
    let nodes = storage.get("nodes").filter(|nodes| !nodes.is_empty());
    let all_nodes = storage.flag_at("/useAllNodes", true);
    let all_devices = storage.flag_at("/useAllDevices", true);
    let violation = |node, message: String| context.report(node, message);
    let object = context.object;
    if let (Some(all), Some(nodes)) = (all_nodes, nodes) {
        violation(
            all,
            format!("{object} uses all nodes and ignores its node list"),
        )
        .case("list-ignored")
        .label(Anchor::Key(nodes), "this list is ignored");
        return Some(());
    }
    match (all_nodes, all_devices) {
        (Some(_), Some(devices)) if !is_filtered(storage) => {
            let case = if is_placed {
                "chosen-nodes"
            } else {
                "every-disk"
            };
            let message = format!("{} formats every empty disk on every node", context.object);
            Some(violation(devices, message).case(case))
        }
        (Some(all), _) => {
            let message =
                format!("{object} uses all nodes, so a label or taint change can move data");
            let found = is_filtered(storage) || storage.is_true("/useAllDevices");
            found.then(|| violation(all, message).case("all-nodes"))
        }
        (None, Some(devices)) if !is_filtered(storage) => {
            let says = |node: Node<'t>| node.get("devices").is_some() || is_filtered(node);
            let mut nodes = nodes?.items();
            nodes.any(|node| !says(node)).then(|| {
                let message = format!("{object} formats every empty disk on the listed nodes");
                violation(devices, message).case("every-disk")
            })
        }
        _ => None,
    };
    Some(())
}

/// Reports a kernel-assigned device name.
fn unstable(context: &ObjectContext, device: Node) -> Option<()> {
    let node = device.get("name")?;
    let name = node.text();
    let short = name.strip_prefix("/dev/").unwrap_or(&name);
    let is_kernel_name = ["sd", "vd", "xvd", "nvme"].iter().any(|start| {
        let rest = short.strip_prefix(start);
        rest.is_some_and(|rest| !rest.is_empty() && rest.bytes().all(|b| b.is_ascii_alphanumeric()))
    });
    if placeholder::is_placeholder(&name) || !is_kernel_name {
        return None;
    }
    let message = format!("device name `{name}` might refer to another disk after a reboot");
    context.report(node, message).case("unstable-name");
    Some(())
}
