//! The description of a chart, `Chart.yaml`.

use crate::yaml::Node;

/// Whether the document is one: it has an API version as nothing of Kubernetes has, and no kind.
pub(super) fn is_one(document: Node<'_>) -> bool {
    let version = document.text_at("apiVersion");
    let says = |key| document.get(key).is_some();
    matches!(version.as_deref(), Some("v1" | "v2"))
        && !says("kind")
        && !says("metadata")
        && (says("name") || says("version"))
}
