//! Objects whose schema the user has brought (`--schema-location`).

use std::sync::Arc;

use super::api;
use crate::json_schema::{Failure, Why};
use crate::manifest::Object;
use crate::rule::{Anchor, ObjectContext};
use crate::schema::Located;
use crate::value::placeholder;
use crate::yaml::{Kind, Node};

/// The schema of an object whose kind is not Kubernetes' own, and has no definition in the run.
pub(super) fn located<'t>(context: &ObjectContext<'_, 't>, object: &Object<'t>) -> Arc<Located> {
    let cluster = &context.cluster;
    if context.is_described(object) {
        return Arc::new(Located::Nowhere);
    }
    let version = cluster.is_pinned().then(|| cluster.newest());
    cluster
        .schemas
        .find(&object.api_version, &object.kind, version)
}

/// Fields that the schema does not have.
pub(super) fn unknown(context: &ObjectContext) {
    for (failure, _) in complaints(context) {
        if failure.why == Why::Unwanted {
            let path = api::path(context.object.root, failure.node);
            let message = format!("`{}` has no field `{path}`", context.object.kind);
            context.report(Anchor::Key(failure.node), message);
        }
    }
}

/// Values that are not what the schema says, and fields that it wants.
pub(super) fn violated(context: &ObjectContext) {
    for (failure, words) in complaints(context) {
        let path = api::path(context.object.root, failure.node);
        let owner = if path.is_empty() {
            &*context.object.kind
        } else {
            &*path
        };
        let parent = failure.node;
        let (mark, message) = match &failure.why {
            Why::Unwanted => continue,
            // A patch may bring it.
            Why::Missing(_) if context.graph().is_patched_at(context.index) => continue,
            Why::Missing(field) => {
                let mark = Anchor::missing(parent, field);
                (mark, format!("`{owner}` needs the field `{field}`"))
            }
            Why::Value => {
                let words = words.unwrap_or_else(|| "is not what its schema says".to_owned());
                (Anchor::Value(parent), format!("`{owner}` {words}"))
            }
        };
        context.report(mark, message);
    }
}

/// What the schema has to say, but for values that nobody knows yet.
fn complaints<'t>(context: &ObjectContext<'_, 't>) -> Vec<(Failure<'t>, Option<String>)> {
    let Located::Schema(_, schema) = &*located(context, context.object) else {
        return Vec::new();
    };
    let is_known =
        |node: Node<'_>| node.kind() != Kind::Scalar || !placeholder::is_unknown(&node.text());
    let mut said = schema.complaints(context.object.root);
    said.retain(|(failure, _)| failure.why != Why::Value || is_known(failure.node));
    said
}
