//! Version labels in immutable fields.

use seaworthy_engine::ObjectContext;
use seaworthy_yaml::Node;

use super::version_label::{is_helm_output, unstable};

pub(crate) fn check(context: &ObjectContext) {
    let object = context.object;
    if !is_helm_output(object) {
        return;
    }
    let root = context.node;
    for label in entries(root.at("/spec/selector/matchLabels")) {
        if let Some(text) = unstable(object, label) {
            let message = format!("{object} has the version `{text}` in its immutable selector");
            context.report(label, message);
        }
    }
    let of_claims = root
        .items_at("/spec/volumeClaimTemplates")
        .flat_map(|claim| entries(claim.at("/metadata/labels")));
    for label in of_claims {
        if let Some(text) = unstable(object, label) {
            let message =
                format!("{object} has the version `{text}` in an immutable claim template");
            context.report(label, message).case("claim-template-label");
        }
    }
}

fn entries<'t>(labels: Option<Node<'t>>) -> impl Iterator<Item = Node<'t>> {
    labels.into_iter().flat_map(Node::entries)
}
