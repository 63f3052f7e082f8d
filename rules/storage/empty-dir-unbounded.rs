//! `emptyDir` volumes without an effective size limit.

use seaworthy_base::value::Quantity;
use seaworthy_engine::{Anchor, WorkloadContext};
use seaworthy_model::Container;
use seaworthy_yaml::Node;

pub(crate) fn check(context: &WorkloadContext) {
    for volume in context.pod.volumes() {
        let (Some(name), Some(source)) = (volume.get("name"), volume.get_written("emptyDir"))
        else {
            continue;
        };
        let name = name.text();
        let mounting: Vec<_> = context
            .pod
            .containers()
            .filter(|container| mounts(*container, &name))
            .collect();
        let medium = source.get("medium");
        match medium.map(Node::text).as_deref() {
            Some("Memory") => match source.get("sizeLimit") {
                Some(size) => {
                    above_limit(context, size, &name, &mounting);
                }
                None => {
                    memory(context, medium, &name, &mounting);
                }
            },
            None | Some("") => {
                disk(context, source, &name, &mounting);
            }
            Some(_) => {}
        }
    }
}

fn mounts(container: Container, volume: &str) -> bool {
    let mut names = container
        .node
        .items_at("volumeMounts")
        .filter_map(|mount| mount.get("name"));
    names.any(|name| name.text() == volume)
}

/// The container's own limit of a resource, as written.
fn limit<'t>(container: Container<'t>, resource: &str) -> Option<Node<'t>> {
    container.node.at("/resources/limits")?.get(resource)
}

/// Whether a pod-level limit or a namespace default bounds the memory.
fn is_limited_from_outside(context: &WorkloadContext) -> bool {
    let namespace = context.object.namespace.as_deref();
    context.node.at("/resources/limits/memory").is_some()
        || context.default_limit(namespace, "memory").is_some()
}

fn memory<'t>(
    context: &WorkloadContext<'_, 't>,
    medium: Option<Node<'t>>,
    volume: &str,
    mounting: &[Container<'t>],
) -> Option<()> {
    let unlimited = mounting
        .iter()
        .find(|container| limit(**container, "memory").is_none())?;
    if is_limited_from_outside(context) {
        return None;
    }
    let words = format!("container `{}` has no memory limit", unlimited.name());
    let message = format!("volume `{volume}` can use all memory of the node");
    context
        .report(medium?, message)
        .case("memory")
        .label(unlimited.node, words);
    Some(())
}

fn above_limit(
    context: &WorkloadContext,
    size: Node,
    volume: &str,
    mounting: &[Container],
) -> Option<()> {
    let [container] = mounting else {
        return None;
    };
    let limit = limit(*container, "memory")?;
    let (most, may) = (
        Quantity::parse(&limit.text())?,
        Quantity::parse(&size.text())?,
    );
    if may <= most {
        return None;
    }
    let words = format!("memory limit of container `{}`", container.name());
    let message = format!(
        "size limit `{}` of volume `{volume}` exceeds the container's memory limit",
        size.text()
    );
    context
        .report(size, message)
        .case("above-limit")
        .label(limit, words);
    Some(())
}

fn disk(context: &WorkloadContext, source: Node, volume: &str, mounting: &[Container]) {
    let is_limited = |container: &Container| limit(*container, "ephemeral-storage").is_some();
    if source.get("sizeLimit").is_some() || mounting.is_empty() || mounting.iter().all(is_limited) {
        return;
    }
    let message = format!("volume `{volume}` can fill the node's disk");
    context.report(Anchor::Key(source), message).case("disk");
}
