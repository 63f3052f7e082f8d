//! Labels in fields that never change, with a value that each version of the chart changes.

use super::version_label::{is_of_helm, unstable};
use crate::finding::Violation;
use crate::rule::{Anchor, Subject, of_case};
use crate::yaml::Node;

pub(super) fn check(subject: &Subject<'_, '_>, out: &mut Vec<Violation>) {
    let Some((_, object)) = subject.object else {
        return;
    };
    if !is_of_helm(object) {
        return;
    }
    let root = subject.node;
    for label in entries(root.at("/spec/selector/matchLabels")) {
        if let Some(text) = unstable(object, label) {
            let message = format!(
                "the next version is not `{text}`, and a selector cannot be changed: the upgrade of `{}` fails",
                object.name
            );
            out.push(subject.violation(Anchor::Value(label), message));
        }
    }
    let templates = root.at("/spec/volumeClaimTemplates").into_iter();
    let of_claims = templates
        .flat_map(Node::items)
        .flat_map(|claim| entries(claim.at("/metadata/labels")));
    for label in of_claims {
        if let Some(text) = unstable(object, label) {
            let message = format!(
                "the next version is not `{text}`, and claim templates cannot be changed: the upgrade of `{}` fails",
                object.name
            );
            out.push(of_case(
                "claim-template-label",
                subject.violation(Anchor::Value(label), message),
            ));
        }
    }
}

fn entries<'t>(labels: Option<Node<'t>>) -> impl Iterator<Item = Node<'t>> {
    labels.into_iter().flat_map(Node::entries)
}
