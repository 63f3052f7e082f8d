//! Containers without an ephemeral storage limit.

use seaworthy_engine::{Anchor, ContainerContext};
use seaworthy_model::PodSpec;
use seaworthy_yaml::Node;

use super::amount::amount;

const RESOURCE: &str = "ephemeral-storage";

pub(crate) fn check(context: &ContainerContext) {
    let cannot_write = context
        .node
        .is_true("/securityContext/readOnlyRootFilesystem");
    let namespace = context.object.namespace.as_deref();
    let is_limited = context.default_limit(namespace, RESOURCE).is_some();
    if is_limited || cannot_write && !mounts_disk(context.node, context.pod) {
        return;
    }
    // A limit implies the request.
    if let Some(mark) = unlimited(context.node) {
        let name = context.name();
        let message = format!("container `{name}` has no ephemeral storage limit");
        context.report(mark, message);
    }
}

/// Returns the location of a missing or zero limit.
fn unlimited(container: Node<'_>) -> Option<Anchor<'static, '_>> {
    let Some(resources) = container.get("resources") else {
        return Some(Anchor::missing(container, "resources"));
    };
    let Some(amounts) = resources.get("limits") else {
        return Some(Anchor::missing(resources, "limits"));
    };
    match amounts.get(RESOURCE) {
        None => Some(Anchor::missing(amounts, RESOURCE)),
        Some(written) => {
            let is_zero = amount(written).is_some_and(|amount| amount.value.is_zero());
            is_zero.then_some(Anchor::Value(written))
        }
    }
}

/// Whether the container mounts an `emptyDir` that is on the disk of the node.
fn mounts_disk(container: Node, pod: &PodSpec) -> bool {
    let on_disk = |volume: &Node| {
        let source = volume.get_written("emptyDir");
        source.is_some_and(|source| {
            source
                .get("medium")
                .is_none_or(|medium| medium.text().is_empty())
        })
    };
    let disks: Vec<_> = pod
        .volumes()
        .filter(on_disk)
        .filter_map(|volume| volume.text_at("name"))
        .collect();
    let mounts = container.items_at("volumeMounts");
    let mut names = mounts.filter_map(|mount| mount.get("name"));
    names.any(|name| disks.contains(&name.text()))
}
