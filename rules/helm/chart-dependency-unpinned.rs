//! Chart dependencies without an upper version bound.

use seaworthy_engine::{Anchor, DocumentContext};
use seaworthy_yaml::Node;

use super::chart_file;

pub(crate) fn check(context: &DocumentContext) {
    if !chart_file::is_one(context.node) {
        return;
    }
    for dependency in context.node.items_at("dependencies") {
        let text = |key| dependency.get(key).map(Node::text).unwrap_or_default();
        let repository = text("repository");
        // A dependency without a repository is in `charts/`.
        let is_beside = repository.is_empty() || repository.starts_with("file:");
        if is_beside || !is_open(&text("version")) {
            continue;
        }
        let mark = dependency
            .get("version")
            .map_or(Anchor::missing(dependency, "version"), Anchor::Value);
        let message = format!("dependency `{}` has no upper version bound", text("name"));
        context.report(mark, message);
    }
}

/// Whether a range is unbounded: `*`, `>=1.2.0` or empty.
fn is_open(range: &str) -> bool {
    let range = range.trim();
    matches!(range, "" | "*" | "x" | "X" | "latest")
        || range.starts_with('>') && !range.contains('<')
}
