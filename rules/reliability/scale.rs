//! Determines a workload's replica count.

use seaworthy_model::graph::{Autoscaler, Axis, End};
use seaworthy_model::{ObjectSet, Workload, defaults};
use seaworthy_yaml::Node;

/// A workload's minimum replica count.
pub(crate) struct Scale<'t> {
    /// The number.
    pub(crate) least: i64,
    /// Its location; `None` for the API's default.
    pub(super) end: Option<End<'t>>,
    /// Whether it comes from an autoscaler in the set.
    pub(crate) is_autoscaled: bool,
}

/// Returns a workload's scale; `None` if it is unknown or the kind has none.
pub(crate) fn scale<'t>(set: &ObjectSet<'t>, workload: Workload<'_, 't>) -> Option<Scale<'t>> {
    let replicas = replicas(workload)?;
    let own = defaults::REPLICAS.or(replicas)?;
    let by = |least, object, node: Option<Node<'t>>| Scale {
        least,
        end: node.map(|node| End { object, node }),
        is_autoscaled: object != workload.index,
    };
    // Autoscalers ignore a workload with zero replicas.
    if own == 0 {
        return Some(by(own, workload.index, replicas));
    }
    let mut lowest: Option<Scale<'t>> = None;
    for autoscaler in horizontal_autoscalers(set, workload) {
        let (least, node) = autoscaler.least()?;
        if lowest.as_ref().is_none_or(|lowest| least < lowest.least) {
            let mut found = by(least, autoscaler.index, node);
            let name = || set.graph().name_of(autoscaler.index);
            found.end = found.end.or_else(|| Some(name()));
            lowest = Some(found);
        }
    }
    Some(lowest.unwrap_or_else(|| by(own, workload.index, replicas)))
}

/// Returns `spec.replicas` for kinds that have it; `Some(None)` if it is unset.
pub(super) fn replicas<'t>(workload: Workload<'_, 't>) -> Option<Option<Node<'t>>> {
    let object = workload.object;
    let has_replicas = matches!(
        (object.intended_group(), &*object.kind),
        (
            "apps" | "extensions",
            "Deployment" | "StatefulSet" | "ReplicaSet"
        ) | ("", "ReplicationController")
            | ("apps.openshift.io", "DeploymentConfig")
            | ("argoproj.io", "Rollout")
    );
    has_replicas.then(|| object.root.at("/spec/replicas"))
}

/// Returns the workload's horizontal autoscalers.
pub(super) fn horizontal_autoscalers<'s, 't>(
    set: &'s ObjectSet<'t>,
    workload: Workload<'s, 't>,
) -> impl Iterator<Item = Autoscaler<'s, 't>> {
    let all = set.graph().autoscalers_of(workload);
    all.filter(|autoscaler| autoscaler.axis != Axis::Vertical)
}
