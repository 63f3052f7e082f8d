//! Dependencies of a chart whose version is anything.

use super::chart_file;
use crate::rule::{Anchor, DocumentContext};
use crate::yaml::Node;

pub(crate) fn check(context: &DocumentContext) {
    if !chart_file::is_one(context.node) {
        return;
    }
    for dependency in context.node.items_at("dependencies") {
        let text = |key| dependency.get(key).map(Node::text).unwrap_or_default();
        let repository = text("repository");
        // Without one it lies in `charts/`.
        let is_beside = repository.is_empty() || repository.starts_with("file:");
        if is_beside || !is_open(&text("version")) {
            continue;
        }
        let mark = dependency
            .get("version")
            .map_or(Anchor::missing(dependency, "version"), Anchor::Value);
        let message = format!(
            "the chart takes every new version of `{}`, the next major one, too",
            text("name")
        );
        context.report(mark, message);
    }
}

/// Whether a range has no end: `*`, `>=1.2.0`, nothing at all.
fn is_open(range: &str) -> bool {
    let range = range.trim();
    matches!(range, "" | "*" | "x" | "X" | "latest")
        || range.starts_with('>') && !range.contains('<')
}
