//! Resources of a pod as a whole, Kubernetes 1.34 and later (KEP-2837): `validatePodResourceConsistency` of
//! `k8s.io/kubernetes/pkg/apis/core/validation`.

use seaworthy_base::value::Quantity;
use seaworthy_engine::ObjectContext;
use seaworthy_model::{Container, ContainerKind, PodSpec};
use seaworthy_yaml::Node;

use super::amount::{amount, amount_under, amounts};

/// Compares the containers' resources with the pod-level resources.
pub(super) fn check(context: &ObjectContext, pod: &PodSpec) {
    let Some(resources) = pod.spec.get("resources") else {
        return;
    };
    let containers: Vec<_> = pod.containers().collect();
    above_limit(context, resources, &containers);
    for (name, request) in amounts(resources.get("requests")) {
        if let Some(sum) = sum_of_requests(&containers, &name)
            && sum > request.value
        {
            let message = format!(
                "{} requests `{}` of {name} per pod, less than its containers need",
                context.object, request.text
            );
            context.report(request.node, message).case("pod-sum");
        }
    }
}

/// Limits of containers above the limit of their pod.
fn above_limit(context: &ObjectContext, resources: Node, containers: &[Container]) -> Option<()> {
    let limits = resources.get("limits")?;
    for container in containers
        .iter()
        .filter(|container| container.kind == ContainerKind::Regular)
    {
        let own = container.node.at("/resources/limits");
        for (name, limit) in amounts(own) {
            let Some(most) = amount_under(limits, &name).filter(|most| limit.value > most.value)
            else {
                continue;
            };
            let subject_text = container.name();
            let message = format!(
                "container `{subject_text}` has a {name} limit of `{}`, above the pod's limit of `{}`",
                limit.text, most.text
            );
            context
                .report(limit.node, message)
                .case("pod-limit")
                .container(&subject_text)
                .label(most.node, "pod limit set here");
        }
    }
    Some(())
}

/// Sums requests like the API server: sidecars run alongside the containers, and init containers run one at a time.
/// `None` if a value is unknown.
fn sum_of_requests(containers: &[Container], resource: &str) -> Option<Quantity> {
    let mut together = Quantity::from_units(0);
    let mut peak = Quantity::from_units(0);
    let (init, regular): (Vec<&Container<'_>>, Vec<_>) = containers.iter().partition(|container| {
        matches!(container.kind, ContainerKind::Init | ContainerKind::Sidecar)
    });
    for container in init {
        let request = request_of(container.node, resource)?;
        if container.kind == ContainerKind::Sidecar {
            together = together + request;
        } else {
            peak = peak.max(together + request);
        }
    }
    for container in regular
        .into_iter()
        .filter(|container| container.kind == ContainerKind::Regular)
    {
        together = together + request_of(container.node, resource)?;
    }
    Some(peak.max(together))
}

/// Returns the request, which defaults to the limit and then to zero; `None` if it is unknown.
fn request_of(container: Node, resource: &str) -> Option<Quantity> {
    let Some(resources) = container.get("resources") else {
        return Some(Quantity::from_units(0));
    };
    let of = |list| resources.get(list).and_then(|list| list.get(resource));
    match of("requests").or(of("limits")) {
        Some(node) => amount(node).map(|amount| amount.value),
        None => Some(Quantity::from_units(0)),
    }
}
