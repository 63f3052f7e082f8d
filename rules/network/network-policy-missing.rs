//! Workloads that no NetworkPolicy selects.

use seaworthy_engine::WorkloadContext;

use super::cilium;
use super::policy::{self, Direction, MAX_POLICIES, OTHER_POLICIES};

pub(crate) fn check(context: &WorkloadContext) {
    let workload = context.workload;
    let network = context.pod.spec.bool_at("hostNetwork");
    // Policies do not apply to the host network, and chart tests are short-lived.
    if network == Some(true) || workload.is_helm_test() {
        return;
    }
    let graph = context.graph();
    let namespace = context.object.namespace.as_deref();
    let has_other = |&kind: &(&str, &str)| graph.of_kind(kind, namespace).next().is_some();
    let of_others = OTHER_POLICIES
        .iter()
        .filter(|(group, _)| *group != cilium::GROUP);
    if of_others.into_iter().any(has_other) {
        return;
    }
    let of_cilium: Vec<_> = cilium::selecting_specs(graph, namespace, workload).collect();
    let policies = graph
        .of_kind(("networking.k8s.io", "NetworkPolicy"), namespace)
        .take(MAX_POLICIES);
    let choosing: Vec<_> = policies
        .filter(|(_, object)| {
            policy::selector(object).is_none_or(|one| policy::selects(&one, workload))
        })
        .filter_map(|(_, object)| object.root.get("spec"))
        .collect();
    let wanted: Vec<&str> = context.params.strings("directions").collect();
    for direction in [Direction::Ingress, Direction::Egress] {
        let is_wanted = wanted.contains(&direction.fields().0);
        let (rules, _) = direction.fields();
        let is_held = choosing
            .iter()
            .any(|spec| policy::restricts(*spec, direction))
            || of_cilium.iter().any(|spec| cilium::restricts(*spec, rules));
        if !is_wanted || is_held {
            continue;
        }
        let message = match direction {
            Direction::Ingress => {
                format!("no NetworkPolicy restricts ingress to {}", context.object)
            }
            Direction::Egress => {
                format!("no NetworkPolicy restricts egress from {}", context.object)
            }
        };
        let place = context.name_of(context.index).node;
        context.report(place, message).case(direction.fields().0);
    }
}
