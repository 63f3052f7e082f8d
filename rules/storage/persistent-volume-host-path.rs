//! Node-local PersistentVolumes that are not tied to their node.

use seaworthy_base::value::{path, placeholder};
use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_yaml::Node;

pub(crate) fn check(context: &ObjectContext) {
    let spec = context.node.get("spec");
    let source = |kind: &str| {
        spec.and_then(|spec| spec.get(kind))
            .filter(|source| source.get("path").is_some())
    };
    let affinity = spec.and_then(|spec| spec.get("nodeAffinity"));
    if let Some(volume) = source("hostPath") {
        host_path(context, volume, affinity);
    } else if let Some(volume) = source("local") {
        local(context, volume, affinity);
    }
}

fn host_path(context: &ObjectContext, volume: Node, affinity: Option<Node>) -> Option<()> {
    let node = known_path(volume)?;
    let path = node.text();
    let cleaned = path::clean(&path);
    let mut shared = context.params.strings("shared-paths");
    if shared.any(|directory| path::is_at_or_below(&cleaned, directory)) {
        return None;
    }
    let name = context.name();
    match affinity {
        None => context.report(node, format!("PersistentVolume `{name}` uses host path `{path}` without node affinity")),
        Some(affinity) => context.report(node, format!("PersistentVolume `{name}` uses `hostPath` with node affinity instead of `local`")).case("affinity").label(Anchor::Key(affinity), "node affinity set here"),
    };
    Some(())
}

fn local(context: &ObjectContext, volume: Node, affinity: Option<Node>) -> Option<()> {
    let node = known_path(volume)?;
    let (name, path) = (context.name(), node.text());
    let terms = affinity.and_then(|affinity| affinity.at("/required/nodeSelectorTerms"));
    match terms {
        None => Some(context.report(node, format!("local PersistentVolume `{name}` lacks the required `nodeAffinity` for `{path}`")).case("local")),
        Some(terms) if !names_a_node(terms) => Some(context.report(node, format!("local PersistentVolume `{name}` at `{path}` can match several nodes")).case("node-label").label(Anchor::Key(terms), "no term selects one node")),
        Some(_) => None,
    };
    Some(())
}

fn known_path(volume: Node<'_>) -> Option<Node<'_>> {
    volume
        .get("path")
        .filter(|path| !placeholder::is_placeholder(&path.text()))
}

/// Whether the terms select a node name or hostname, or contain a placeholder.
fn names_a_node(terms: Node) -> bool {
    let lists = ["matchExpressions", "matchFields"];
    let mut keys = terms.items().flat_map(|term| {
        lists
            .into_iter()
            .filter_map(move |list| term.get(list))
            .flat_map(Node::items)
    });
    keys.any(|requirement| {
        let key = requirement.text_or_empty("key");
        placeholder::is_placeholder(&key)
            || key.contains("hostname")
            || key == "metadata.name"
            || key.contains("node-name")
    })
}
