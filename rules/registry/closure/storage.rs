//! Drivers of the volumes that a registry mounts.

use std::borrow::Cow;

use seaworthy_engine::label_in;
use seaworthy_model::{Workload, graph};

use super::{Registries, Registry, RegistryNeed};

/// Matches the driver of the registry's volume, by the provisioner name in its arguments or image.
pub(super) fn drives(
    registries: &Registries,
    registry: &Registry,
    object: usize,
) -> Option<RegistryNeed> {
    let graph = registries.graph;
    let driver = graph.workload(object)?;
    let members = registry
        .members
        .iter()
        .filter_map(|&member| graph.workload(member));
    let mounts = members.flat_map(|member| {
        volume_names(member)
            .into_iter()
            .map(move |name| (member, name))
    });
    let mut classes = mounts.filter_map(|(member, name)| {
        let claim = graph.claim(member, &name)?;
        Some((claim, graph.storage_class(claim)?))
    });
    classes.find_map(|(claim, class)| {
        let name = class.provisioner.as_deref().unwrap_or(&class.name);
        let confidence = graph::drives(driver, name)?;
        let node = claim.spec.get("storageClassName")?;
        let because = label_in(
            graph.set,
            claim.object,
            node,
            "registry volume uses this class",
        );
        Some(RegistryNeed {
            subject_text: "the storage driver",
            because: Some(because),
            confidence,
        })
    })
}

fn volume_names<'t>(workload: Workload<'_, 't>) -> Vec<Cow<'t, str>> {
    let containers = workload.pod.containers();
    let mounts = containers.flat_map(|container| container.node.items_at("volumeMounts"));
    mounts
        .filter_map(|mount| Some(mount.get("name")?.text()))
        .collect()
}
