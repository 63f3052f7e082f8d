//! Volumes without a source, which become an `emptyDir`.

use seaworthy_api::FaultKind;
use seaworthy_base::value::placeholder;
use seaworthy_engine::{Anchor, WorkloadContext};
use seaworthy_yaml::{Kind, Node};

pub(crate) fn check(context: &WorkloadContext) {
    for volume in context.pod.volumes() {
        let Some(name) = volume.get("name") else {
            continue;
        };
        // Include nulls: a null `emptyDir` has the intended effect.
        let written: Vec<Node<'_>> = volume
            .entries_written()
            .filter(|entry| entry.key_text().as_deref() != Some("name"))
            .collect();
        let is_open = |entry: &Node| {
            let key = entry.key_text().unwrap_or_default();
            !entry.is_null()
                || key == "emptyDir"
                || key == "<<"
                || placeholder::is_placeholder(&key)
        };
        if written.iter().any(is_open)
            || placeholder::is_placeholder(&name.text())
            || is_claimed(context.object.root, &name.text())
        {
            check_projected(context, volume, name);
            continue;
        }
        let (mark, lacks) = match written.first() {
            None => (Anchor::Key(name), "no source".to_owned()),
            Some(null) => {
                let key = null.key_text().unwrap_or_default();
                (Anchor::Key(*null), format!("a null `{key}`"))
            }
        };
        let message = format!(
            "volume `{}` has {lacks}, so it becomes an `emptyDir`",
            name.text()
        );
        context.report(mark, message).label_each(
            mount(context, &name.text()),
            "data written here is ephemeral",
        );
    }
}

/// Reports a projected source that is empty or that the API server drops.
fn check_projected<'t>(
    context: &WorkloadContext<'_, 't>,
    volume: Node<'t>,
    name: Node<'t>,
) -> Option<()> {
    let faults = context.faults(context.index);
    let is_dropped = |node: Node| {
        let mut dropped = faults.iter().filter(|fault| fault.node.id() == node.id());
        dropped.any(|fault| matches!(fault.problem, FaultKind::Dropped(_)))
    };
    let sources = volume.at("/projected/sources")?;
    let is_empty_source =
        |source: &Node<'t>| source.kind() == Kind::Mapping && source.entries().all(is_dropped);
    sources.items().find(is_empty_source)?;
    let name_text = name.text();
    let message = format!("projected volume `{name_text}` has an empty or unsupported source");
    context.report(name, message).case("projected");
    Some(())
}

/// Whether a StatefulSet's claim template replaces the volume.
fn is_claimed(object: Node, volume: &str) -> bool {
    let mut names = object
        .items_at("/spec/volumeClaimTemplates")
        .filter_map(|template| template.at("/metadata/name"));
    names.any(|name| name.text() == volume)
}

/// Returns the volume's first mount.
fn mount<'t>(context: &WorkloadContext<'_, 't>, volume: &str) -> Option<Node<'t>> {
    let containers = context.pod.containers();
    let lists = containers.filter_map(|container| container.node.get("volumeMounts"));
    let mut mounts = lists.flat_map(Node::items);
    let mount = mounts.find(|mount| mount.get("name").is_some_and(|name| name.text() == volume));
    mount?.get("mountPath")
}
