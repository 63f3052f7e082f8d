//! Topology spread constraints that do not count the pods which they are to spread.

use super::spread::chooses;
use crate::rule::{Anchor, WorkloadContext};
use crate::value::placeholder;
use crate::yaml::Node;

pub(crate) fn check(context: &WorkloadContext) {
    let pod = context.pod;
    for constraint in pod.spec.items_at("topologySpreadConstraints") {
        incomplete(context, constraint);
        let Some(selector) = constraint.get("labelSelector") else {
            let mark = Anchor::missing(constraint, "labelSelector");
            let message = format!(
                "constraint of `{}` has no `labelSelector`, so it counts no pods and spreads none",
                context.name()
            );
            context.report(mark, message).case("selector-missing");
            continue;
        };
        if chooses(pod, Some(selector)) {
            continue;
        }
        let labels = pod.metadata.and_then(|metadata| metadata.get("labels"));
        let label = |labels| context.label(Anchor::Key(labels), "the labels of its pods");
        let message = format!(
            "constraint of `{}` does not count the pods of `{}` themselves, and does not spread them",
            context.name(),
            context.name()
        );
        context
            .report(selector, message)
            .case("selector-mismatched")
            .labels(labels.map(label));
    }
}

/// What the API server refuses: a constraint without a topology, one that no number of pods can hold, and words that it does not know.
fn incomplete<'t>(context: &WorkloadContext<'_, 't>, constraint: Node<'t>) {
    let name = context.name();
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
            let mark = Anchor::missing(constraint, "topologyKey");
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
        _ => return,
    };
    context.report(mark, message).case(case);
}
