//! Dependencies of a chart whose version is anything.

use super::chart_file;
use crate::finding::Violation;
use crate::rule::{Anchor, Subject};
use crate::yaml::Node;

pub(super) fn check(subject: &Subject<'_, '_>, out: &mut Vec<Violation>) {
    if !chart_file::is_one(subject.node) {
        return;
    }
    let dependencies = subject.node.get("dependencies").into_iter();
    for dependency in dependencies.flat_map(Node::items) {
        let text = |key| dependency.get(key).map(Node::text).unwrap_or_default();
        let repository = text("repository");
        // Without one it lies in `charts/`.
        let is_beside = repository.is_empty() || repository.starts_with("file:");
        if is_beside || !is_open(&text("version")) {
            continue;
        }
        let mark = dependency.get("version").map_or(
            Anchor::Missing {
                parent: dependency,
                field: "version",
            },
            Anchor::Value,
        );
        let message = format!(
            "the chart takes every new version of `{}`, the next major one, too",
            text("name")
        );
        out.push(subject.violation(mark, message));
    }
}

/// Whether a range has no end: `*`, `>=1.2.0`, nothing at all.
fn is_open(range: &str) -> bool {
    let range = range.trim();
    matches!(range, "" | "*" | "x" | "X" | "latest")
        || range.starts_with('>') && !range.contains('<')
}
