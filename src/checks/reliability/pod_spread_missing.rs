//! Replicas that may all land on one node.

use super::scale::{Scale, scale};
use super::spread::{is_spread, repulsions};
use crate::finding::{Confidence, Violation};
use crate::rule::{Anchor, Subject, label_in, of_case};

pub(super) fn check(subject: &Subject<'_, '_>, out: &mut Vec<Violation>) {
    together(subject, out);
    let terms = subject
        .workload
        .into_iter()
        .flat_map(|workload| repulsions(workload.pod));
    for term in terms.filter(|term| term.get("topologyKey").is_none()) {
        let mark = Anchor::Missing {
            parent: term,
            field: "topologyKey",
        };
        let message = "this term does not say apart in what, and keeps no pods apart";
        out.push(of_case("topology", subject.violation(mark, message)));
    }
}

fn together(subject: &Subject<'_, '_>, out: &mut Vec<Violation>) {
    let (Some(workload), Some(least)) = (subject.workload, subject.params.number("min-replicas"))
    else {
        return;
    };
    // Without a number, an autoscaler elsewhere may decide. Whoever wrote a constraint thought of it.
    let may_grow = workload.pod.spec.get("topologySpreadConstraints").is_none();
    let is_asked = |scale: &Scale<'_>| scale.least >= least || scale.end.is_none() && may_grow;
    let scale = scale(subject.set, workload).filter(is_asked);
    let is_one_node = subject.set.cluster.nodes == Some(1);
    let counts = |key: &str| {
        subject
            .params
            .strings("topology-keys")
            .any(|known| known == key)
    };
    let is_out = is_one_node || is_spread(workload, counts) || !workload.is_long_running();
    let Some(scale) = scale.filter(|_| !is_out) else {
        return;
    };
    let mark = Anchor::Missing {
        parent: workload.pod.spec,
        field: "topologySpreadConstraints",
    };
    if scale.least < least {
        let message = format!(
            "nothing keeps the pods of `{}` on different nodes, once there are more",
            subject.name()
        );
        out.push(Violation {
            confidence: Confidence::Possible,
            ..of_case("unscaled", subject.violation(mark, message))
        });
        return;
    }
    let label = scale.end.map(|end| {
        let words = format!("{} pods", scale.least);
        label_in(subject.set, end.object, Anchor::Value(end.node), words)
    });
    let message = format!(
        "nothing keeps the {} pods of `{}` on different nodes",
        scale.least,
        subject.name()
    );
    out.push(Violation {
        labels: label.into_iter().collect(),
        ..subject.violation(mark, message)
    });
}
