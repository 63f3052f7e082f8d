//! Topology spread constraints that are invalid or do not select their own pods.

use seaworthy_base::value::placeholder;
use seaworthy_engine::{Anchor, WorkloadContext};
use seaworthy_yaml::Node;

use super::spread::selects;

pub(crate) fn check(context: &WorkloadContext) {
    let pod = context.pod;
    let object = context.object;
    for constraint in pod.spec.items_at("topologySpreadConstraints") {
        incomplete(context, constraint);
        let Some(selector) = constraint.get("labelSelector") else {
            let mark = Anchor::missing(constraint, "labelSelector");
            let message = format!(
                "spread constraint of {} has no `labelSelector`, so it has no effect",
                context.object
            );
            context.report(mark, message).case("selector-missing");
            continue;
        };
        if selects(pod, Some(selector)) {
            continue;
        }
        let labels = pod.labels();
        let label = |labels| context.label(Anchor::Key(labels), "pod labels set here");
        let message = format!("spread constraint of {object} does not select its own pods");
        context
            .report(selector, message)
            .case("selector-mismatched")
            .labels(labels.map(label));
    }
}

/// Reports values that the API server rejects.
fn incomplete(context: &WorkloadContext, constraint: Node) {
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
        !matches!(&*word, "DoNotSchedule" | "ScheduleAnyway") && !placeholder::is_placeholder(&word)
    });
    let (case, mark, message) = match (key, below_one("maxSkew"), below_one("minDomains"), unknown)
    {
        (None, ..) => {
            let mark = Anchor::missing(constraint, "topologyKey");
            let message = format!("spread constraint of `{name}` has no `topologyKey`");
            ("topology-key", mark, message)
        }
        (_, Some(skew), ..) => {
            let message = format!("spread constraint of `{name}` has a `maxSkew` below 1");
            ("max-skew", Anchor::Value(skew), message)
        }
        (_, _, Some(domains), _) => {
            let message = format!("spread constraint of `{name}` has a `minDomains` below 1");
            ("min-domains", Anchor::Value(domains), message)
        }
        (.., Some(word)) => {
            let message = format!(
                "spread constraint of `{name}` has the invalid `whenUnsatisfiable` value `{}`",
                word.text()
            );
            ("when-unsatisfiable", Anchor::Value(word), message)
        }
        _ => return,
    };
    context.report(mark, message).case(case);
}
