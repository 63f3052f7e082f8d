//! Topology spread constraints that do not count the pods which they are to spread.

use super::spread::{chooses, items};
use crate::finding::Violation;
use crate::rule::{Anchor, Subject};
use crate::value::placeholder;
use crate::yaml::Node;

pub(super) fn check(subject: &Subject<'_, '_>, out: &mut Vec<Violation>) {
    let Some(workload) = subject.workload else {
        return;
    };
    let pod = workload.pod;
    for constraint in items(pod.spec, "topologySpreadConstraints") {
        out.extend(incomplete(subject, constraint));
        let Some(selector) = constraint.get("labelSelector") else {
            let mark = Anchor::Missing {
                parent: constraint,
                field: "labelSelector",
            };
            let message = format!(
                "constraint of `{}` has no `labelSelector`, so it counts no pods and spreads none",
                subject.name()
            );
            out.push(Violation {
                case: Some("selector-missing".into()),
                ..subject.violation(mark, message)
            });
            continue;
        };
        if chooses(pod, Some(selector)) {
            continue;
        }
        let labels = pod.metadata.and_then(|metadata| metadata.get("labels"));
        let label = |labels| subject.label(Anchor::Key(labels), "the labels of its pods");
        let message = format!(
            "constraint of `{}` does not count the pods of `{}` themselves, and does not spread them",
            subject.name(),
            subject.name()
        );
        out.push(Violation {
            case: Some("selector-mismatched".into()),
            labels: labels.map(label).into_iter().collect(),
            ..subject.violation(Anchor::Value(selector), message)
        });
    }
}

/// What the API server refuses: a constraint without a topology, one that no number of pods can hold, and words that it does not know.
fn incomplete<'t>(subject: &Subject<'_, 't>, constraint: Node<'t>) -> Option<Violation> {
    let name = subject.name();
    let key = constraint.get("topologyKey");
    let key = key.filter(|key| !key.text().is_empty());
    let below_one = |field: &str| {
        let node = constraint.get(field)?;
        node.as_i64()
            .is_some_and(|number| number < 1)
            .then_some(node)
    };
    let unknown = constraint.get("whenUnsatisfiable").filter(|node| {
        let word = node.text();
        !matches!(&*word, "DoNotSchedule" | "ScheduleAnyway") && !placeholder::is_unknown(&word)
    });
    let (case, mark, message) = match (key, below_one("maxSkew"), below_one("minDomains"), unknown)
    {
        (None, ..) => {
            let mark = Anchor::Missing {
                parent: constraint,
                field: "topologyKey",
            };
            let message =
                format!("constraint of `{name}` does not say over what its pods are spread");
            ("topology-key", mark, message)
        }
        (_, Some(skew), ..) => {
            let message = format!(
                "constraint of `{name}` allows no difference between two places, which no pods have"
            );
            ("max-skew", Anchor::Value(skew), message)
        }
        (_, _, Some(domains), _) => {
            let message =
                format!("constraint of `{name}` counts places, and the least of them is 1");
            ("min-domains", Anchor::Value(domains), message)
        }
        (.., Some(word)) => {
            let message = format!(
                "constraint of `{name}` does not say what happens where no place is left: `{}` is no answer",
                word.text()
            );
            ("when-unsatisfiable", Anchor::Value(word), message)
        }
        _ => return None,
    };
    Some(Violation {
        case: Some(case.into()),
        ..subject.violation(mark, message)
    })
}
