//! Requests above their limits, as the API server compares them: exactly, and resource by resource.

use seaworthy_engine::ObjectContext;
use seaworthy_model::Container;
use seaworthy_yaml::Node;

use super::amount::{WrittenQuantity, amount, amount_under, amounts};
use super::{pod_level, ranges};

pub(crate) fn check(context: &ObjectContext) {
    if let Some(workload) = context.as_workload() {
        for container in workload.pod.containers() {
            for violation in context.reported_by(|| container_resources(context, container)) {
                violation.container(container);
            }
        }
        if let Some(resources) = workload.pod.spec.get("resources") {
            compare(context, resources, || "the pod".to_owned());
            pod_level::check(context, workload.pod);
        }
    } else if context.object.is("", "LimitRange") {
        ranges::limit_range(context);
    } else if context
        .object
        .is("autoscaling.k8s.io", "VerticalPodAutoscaler")
    {
        ranges::autoscaler(context);
    }
}

fn container_resources<'t>(context: &ObjectContext<'_, 't>, container: Container<'t>) {
    let Some(resources) = container.node.get("resources") else {
        return;
    };
    let subject_text = || format!("container `{}`", container.name());
    compare(context, resources, subject_text);
    for (name, request) in amounts(resources.get("requests")) {
        let limits = resources.get("limits");
        let limit = limits.and_then(|limits| limits.get_written(&name));
        if limit.is_none() && is_overcommitted(&name) {
            above_default(context, subject_text, &name, &request);
        }
    }
}

/// Reports requests above their limit, or different from it for extended resources.
fn compare<'t>(
    context: &ObjectContext<'_, 't>,
    resources: Node<'t>,
    subject_text: impl Fn() -> String,
) {
    for (name, request) in amounts(resources.get("requests")) {
        let limits = resources.get("limits");
        let is_written = limits.is_some_and(|limits| limits.get_written(&name).is_some());
        let limit = limits.and_then(|limits| amount_under(limits, &name));
        let (case, what) = match &limit {
            Some(limit) if is_overcommitted(&name) && request.value > limit.value => {
                (None, format!("more than its limit of `{}`", limit.text))
            }
            Some(limit) if !is_overcommitted(&name) && request.value != limit.value => (
                Some("extended"),
                format!("which must equal its limit of `{}`", limit.text),
            ),
            None if !is_written && !is_overcommitted(&name) => {
                (Some("extended"), "which requires an equal limit".to_owned())
            }
            _ => continue,
        };
        let message = format!(
            "{} requests `{}` of {name}, {what}",
            subject_text(),
            request.text
        );
        context
            .report(request.node, message)
            .case(case)
            .labels(limit.map(|limit| context.label(limit.node, "limit set here")));
    }
}

/// Reports a request above the namespace's default limit.
fn above_default<'t>(
    context: &ObjectContext<'_, 't>,
    subject_text: impl Fn() -> String,
    resource: &str,
    request: &WrittenQuantity<'t>,
) -> Option<()> {
    let namespace = context.object.namespace.as_deref();
    let default = amount(context.default_limit(namespace, resource)?)?;
    if request.value <= default.value {
        return None;
    }
    let message = format!(
        "{} requests `{}` of {resource}, above the namespace's default limit `{}`",
        subject_text(),
        request.text,
        default.text
    );
    context
        .report(request.node, message)
        .case("limit-range-default");
    Some(())
}

/// Whether the resource can be overcommitted. Huge pages and devices cannot (`IsOvercommitAllowed` in
/// `k8s.io/kubernetes/pkg/apis/core/v1/helper`).
fn is_overcommitted(resource: &str) -> bool {
    let is_native = !resource.contains('/') || resource.contains("kubernetes.io/");
    is_native && !resource.starts_with("hugepages-")
}
