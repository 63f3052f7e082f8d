//! Relative and duplicate mount paths.

use rustc_hash::FxHashMap;
use seaworthy_base::value::{path, placeholder};
use seaworthy_engine::ContainerContext;
use seaworthy_yaml::Node;

pub(crate) fn check(context: &ContainerContext) {
    let paths = context
        .node
        .items_at("volumeMounts")
        .filter_map(|mount| mount.get("mountPath"));
    let mut first: FxHashMap<String, Node<'_>> = FxHashMap::default();
    for node in paths {
        let text = node.text();
        if text.is_empty() || text.contains(['$', '\\', ':']) || placeholder::is_placeholder(&text)
        {
            continue;
        }
        let cleaned = path::clean(&text);
        if !text.starts_with('/') {
            relative(context, node, &cleaned);
        }
        match first.get(&cleaned) {
            // `volume-mount-invalid` reports identical paths.
            Some(earlier) if earlier.text() == text => {}
            Some(earlier) => {
                same(context, *earlier, node, &cleaned);
            }
            None => drop(first.insert(cleaned, node)),
        }
    }
}

fn relative(context: &ContainerContext, node: Node, cleaned: &str) {
    let (name, text) = (context.name(), node.text());
    let message =
        format!("container `{name}` has the relative mount path `{text}`, which means `{cleaned}`");
    context.report(node, message).case("relative");
}

fn same(context: &ContainerContext, earlier: Node, node: Node, cleaned: &str) {
    let name = context.name();
    let message = format!("container `{name}` mounts two volumes at `{cleaned}`");
    context
        .report(node, message)
        .case("same-path")
        .label(earlier, "this mount is hidden");
}
