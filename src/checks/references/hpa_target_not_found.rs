//! Autoscalers of something that does not exist.

use super::missing::missing;
use crate::finding::Severity;
use crate::manifest::graph::Wanted;
use crate::rule::{Anchor, ObjectContext};
use crate::yaml::Node;

pub(crate) fn check(context: &ObjectContext) {
    let reference = ["/spec/scaleTargetRef", "/spec/targetRef"]
        .iter()
        .find_map(|pointer| context.node.at(pointer));
    let Some((reference, node)) = reference.and_then(|one| Some((one, one.get("name")?))) else {
        let parent = reference.or(context.node.get("spec"));
        let field = if reference.is_some() {
            "name"
        } else {
            "scaleTargetRef"
        };
        let mark = Anchor::missing(parent.unwrap_or(context.node), field);
        let message = format!("`{}` does not say what it scales", context.object.name);
        context.report(mark, message).case("unnamed");
        return;
    };
    let text = |key| reference.get(key).map(Node::text);
    let version = text("apiVersion");
    // KEDA scales a Deployment unless it is told otherwise: <https://keda.sh/docs/latest/reference/scaledobject-spec/>.
    let kind = text("kind").unwrap_or("Deployment".into());
    let group = match version.as_deref() {
        Some(version) => version.split_once('/').map_or("", |(group, _)| group),
        None => "apps",
    };
    // Before apps/v1 the same objects stood in this group.
    let group = if group == "extensions" { "apps" } else { group };
    let name = node.text();
    let wanted = Wanted {
        group,
        kind: &kind,
        namespace: context.object.namespace.as_deref(),
        name: &name,
    };
    let is_custom = group.contains('.') && !group.ends_with(".k8s.io");
    let found = missing(context, context.index, node, wanted);
    if let Some(violation) = found.filter(|_| is_custom) {
        violation.case("custom-kind").severity(Severity::Info);
    }
}
