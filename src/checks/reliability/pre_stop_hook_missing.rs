//! Containers that end while requests are still sent to them.

use super::readiness_probe_missing::has_services;
use crate::finding::Violation;
use crate::manifest::graph::Edge;
use crate::rule::{Anchor, Subject, label_in, of_case};

pub(super) fn check(subject: &Subject<'_, '_>, out: &mut Vec<Violation>) {
    let Some(workload) = subject.workload else {
        return;
    };
    if subject.node.at("/lifecycle/preStop").is_some() {
        return;
    }
    let set = subject.set;
    let edge = set.graph().services_of(workload).next();
    if edge.is_none() && has_services(set, workload) {
        return;
    }
    let parent = subject.node.get("lifecycle").unwrap_or(subject.node);
    let mark = Anchor::Missing {
        parent,
        field: "preStop",
    };
    let name = subject.name();
    out.push(match edge {
        Some(Edge { from, .. }) => {
            let service = &set.objects[from.object].name;
            let words = format!("Service `{service}` sends requests to it");
            let message =
                format!("container `{name}` ends while requests are still on their way to it");
            Violation {
                labels: vec![label_in(set, from.object, Anchor::Key(from.node), words)],
                ..subject.violation(mark, message)
            }
        }
        None => {
            let message =
                format!("container `{name}` ends at once, whoever still sends requests to it");
            of_case("service-unknown", subject.violation(mark, message))
        }
    });
}
