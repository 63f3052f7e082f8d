//! Containers without an image.

use crate::finding::Violation;
use crate::rule::{Anchor, Subject};
use crate::yaml::Node;

pub(super) fn check(subject: &Subject<'_, '_>, out: &mut Vec<Violation>) {
    let image = subject.node.get("image");
    let text = image.map(Node::text).unwrap_or_default();
    if !text.trim().is_empty() || is_filled_in(subject) {
        return;
    }
    let mark = image.map_or(
        Anchor::Missing {
            parent: subject.node,
            field: "image",
        },
        Anchor::Value,
    );
    let message = format!("container `{}` has no image", subject.name());
    out.push(subject.violation(mark, message));
}

/// Whether somebody else writes the image: the operator of a custom resource, or OpenShift, which marks the place with a space.
pub(super) fn is_filled_in(subject: &Subject<'_, '_>) -> bool {
    subject.workload.is_none_or(|workload| {
        let triggers = workload.object.annotation("image.openshift.io/triggers");
        !workload.object.is_builtin() || triggers.is_some()
    })
}
