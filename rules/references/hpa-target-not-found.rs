//! Autoscalers with a missing target.

use seaworthy_base::finding::Severity;
use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_model::graph::ObjectRef;
use seaworthy_yaml::Node;

use super::missing::{missing, missing_in_chart};

pub(crate) fn check(context: &ObjectContext) {
    let reference = context
        .node
        .each_of(["/spec/scaleTargetRef", "/spec/targetRef"])
        .next();
    let Some((reference, node)) = reference.and_then(|one| Some((one, one.get("name")?))) else {
        let parent = reference.or(context.node.get("spec"));
        let field = if reference.is_some() {
            "name"
        } else {
            "scaleTargetRef"
        };
        let mark = Anchor::missing(parent.unwrap_or(context.node), field);
        let message = format!("{} has no scale target", context.object);
        context.report(mark, message).case("unnamed");
        return;
    };
    let text = |key| reference.get(key).map(Node::text);
    let version = text("apiVersion");
    // KEDA's default kind is Deployment: <https://keda.sh/docs/latest/reference/scaledobject-spec/>.
    let kind = text("kind").unwrap_or("Deployment".into());
    let group = match version.as_deref() {
        Some(version) => version.split_once('/').map_or("", |(group, _)| group),
        None => "apps",
    };
    // These kinds were in `extensions` before `apps/v1`.
    let group = if group == "extensions" { "apps" } else { group };
    let name = node.text();
    let wanted = ObjectRef::new((group, &kind), context.object.namespace.as_deref(), &name);
    let is_custom = group.contains('.') && !group.ends_with(".k8s.io");
    if !is_custom && missing_in_chart(context, context.index, node, wanted) {
        return;
    }
    let found = missing(context, context.index, node, wanted);
    if let Some(violation) = found.filter(|_| is_custom) {
        violation.case("custom-kind").severity(Severity::Info);
    }
}
