//! Ceph clusters that take every disk they find.

use super::rook::cluster;
use crate::rule::{Anchor, ObjectContext};
use crate::value::placeholder;
use crate::yaml::Node;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let cluster = cluster(context.object)?;
    if let Some(wipe) = cluster
        .spec
        .flag_at("/cleanupPolicy/wipeDevicesFromOtherClusters", true)
    {
        let message = format!(
            "`{}` wipes disks that hold data of another Ceph cluster",
            cluster.name
        );
        context.report(wipe, message).case("wipe");
    }
    let storage = cluster.spec.get("storage")?;
    // With disks from claims these fields mean nothing.
    if storage
        .get("storageClassDeviceSets")
        .is_some_and(|sets| !sets.is_empty())
    {
        return None;
    }
    let is_placed = ["/placement/all/nodeAffinity", "/placement/osd/nodeAffinity"]
        .iter()
        .any(|place| cluster.spec.at(place).is_some());
    everywhere(context, storage, is_placed);
    for node in storage.items_at("nodes") {
        for device in node.items_at("devices") {
            unstable(context, device);
        }
    }
    Some(())
}

fn is_filtered(node: Node<'_>) -> bool {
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
    let violation = |node, message: &str| context.report(node, message);
    if let (Some(all), Some(nodes)) = (all_nodes, nodes) {
        violation(
            all,
            "disks of all nodes are used, and the list of nodes is not",
        )
        .case("list-ignored")
        .label(Anchor::Key(nodes), "nobody reads this");
        return Some(());
    }
    match (all_nodes, all_devices) {
        (Some(_), Some(devices)) if !is_filtered(storage) => {
            let case = if is_placed {
                "chosen-nodes"
            } else {
                "every-disk"
            };
            let message = "every empty disk of every node becomes Ceph's, one that is plugged in tomorrow, too";
            Some(violation(devices, message).case(case))
        }
        (Some(all), _) => {
            let message = "a node that gets another label or taint changes where the data is";
            let found = is_filtered(storage) || storage.is_true("/useAllDevices");
            found.then(|| violation(all, message).case("all-nodes"))
        }
        (None, Some(devices)) if !is_filtered(storage) => {
            let says = |node: Node<'t>| node.get("devices").is_some() || is_filtered(node);
            let mut nodes = nodes?.items();
            nodes.any(|node| !says(node)).then(|| {
                let message = "every empty disk of the listed nodes becomes Ceph's, one that is plugged in tomorrow, too";
                violation(devices, message).case("every-disk")
            })
        }
        _ => None,
    };
    Some(())
}

/// A disk by the name that the kernel gave it when it was found.
fn unstable<'t>(context: &ObjectContext<'_, 't>, device: Node<'t>) -> Option<()> {
    let node = device.get("name")?;
    let name = node.text();
    let short = name.strip_prefix("/dev/").unwrap_or(&name);
    let is_kernel_name = ["sd", "vd", "xvd", "nvme"].iter().any(|start| {
        let rest = short.strip_prefix(start);
        rest.is_some_and(|rest| !rest.is_empty() && rest.bytes().all(|b| b.is_ascii_alphanumeric()))
    });
    if placeholder::is_unknown(&name) || !is_kernel_name {
        return None;
    }
    let message = format!("`{name}` may be another disk after the next boot");
    context.report(node, message).case("unstable-name");
    Some(())
}
