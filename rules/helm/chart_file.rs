//! Recognizes `Chart.yaml`.

use seaworthy_yaml::Node;

/// Whether the document has a chart API version and no kind.
pub(super) fn is_one(document: Node) -> bool {
    let version = document.text_at("apiVersion");
    let says = |key| document.get(key).is_some();
    matches!(version.as_deref(), Some("v1" | "v2"))
        && !says("kind")
        && !says("metadata")
        && (says("name") || says("version"))
}
