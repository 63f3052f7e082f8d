//! Workloads that are reached from outside the cluster, with the way in.

use super::exposure::{exposures, violation, way_to};
use crate::finding::Violation;
use crate::manifest::{Object, ObjectSet};
use crate::rule::{Anchor, Subject, of_case, violation_in};

pub(super) fn check(subject: &Subject<'_, '_>, out: &mut Vec<Violation>) {
    let Some((index, object)) = subject.object else {
        return;
    };
    if let Some(workload) = subject.workload {
        let exposures = exposures(subject.set, workload);
        let first = exposures.first().filter(|_| workload.is_long_running());
        let name = subject.set.graph().name_of(index).node;
        out.extend(first.map(|first| violation(subject, name, first, "reached from outside")));
    } else if object.is("", "Service") {
        out.extend(unseen(subject.set, index));
    }
}

/// The way to a Service whose pods stand in none of the files: an operator makes them, or they are applied from elsewhere. Where the
/// other pods of its namespace stand here, its own do not exist.
fn unseen(set: &ObjectSet<'_>, service: usize) -> Option<Violation> {
    let graph = set.graph();
    let namespace = set.objects[service].namespace.as_deref();
    let is_dangling = || graph.inhabitant(namespace).is_some();
    if graph.workloads_of(service).next().is_some() || is_dangling() {
        return None;
    }
    let (entry, node) = way_to(set, service)?;
    let name = &set.objects[service].name;
    let opened = if entry == service {
        format!("Service `{name}` is open to the outside")
    } else {
        let Object { kind, name: by, .. } = &set.objects[entry];
        format!("{kind} `{by}` opens Service `{name}` to the outside")
    };
    let message = format!("{opened}, and its pods are not in these files");
    let violation = violation_in(set, entry, Anchor::Value(node), message);
    Some(of_case("unseen", violation))
}
