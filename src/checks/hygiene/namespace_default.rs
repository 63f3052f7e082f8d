//! Objects that nobody has given a namespace.

use crate::rule::{Anchor, ObjectContext};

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
                .report(node, "the object is put into the namespace `default`")
                .case("written");
        }
        // What a chart renders is put where its release is.
        None if object.namespace.is_none()
            && (object.is_builtin() || object.is_deployment_config())
            && object.template.is_none() =>
        {
            let message = "the object names no namespace";
            context
                .report(Anchor::missing(metadata, "namespace"), message)
                .case("absent");
        }
        _ => {}
    }
    Some(())
}
