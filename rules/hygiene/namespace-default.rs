//! Objects in the `default` namespace.

use seaworthy_engine::{Anchor, ObjectContext};

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let object = context.object;
    let metadata = context.node.get("metadata")?;
    let is_given = matches!(
        (&*object.kind, &*object.name),
        ("ServiceAccount", "default") | ("Service" | "Endpoints" | "EndpointSlice", "kubernetes")
    );
    if is_given || object.is_cluster_scoped() || context.is_rendered(object) {
        return None;
    }
    match metadata.get("namespace") {
        Some(node) if node.text() == "default" => {
            context
                .report(node, format!("{object} is in the `default` namespace"))
                .case("written");
        }
        // Helm installs rendered objects in the release's namespace.
        None if object.namespace.is_none()
            && (object.is_builtin() || object.is_deployment_config())
            && object.template.is_none() =>
        {
            let message = format!("{object} has no namespace");
            context
                .report(Anchor::missing(metadata, "namespace"), message)
                .case("absent");
        }
        _ => {}
    }
    Some(())
}
