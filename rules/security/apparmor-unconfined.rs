//! AppArmor profiles that a field or annotation disables.

use seaworthy_base::value::placeholder;
use seaworthy_engine::WorkloadContext;
use seaworthy_model::{Container, PodSpec, Workload};
use seaworthy_yaml::Node;

use super::security_context::{self, ContextField};

/// The prefix of the per-container annotation. The API server copies it to the field if that is unset (KEP-24).
const ANNOTATION: &str = "container.apparmor.security.beta.kubernetes.io/";

pub(crate) fn check(context: &WorkloadContext) {
    let mut settings = security_context::settings(context.pod, "/appArmorProfile/type");
    settings.extend(annotations(context.workload));
    if settings.is_empty() {
        return;
    }
    let (case, place) = security_context::case_and_extent(context);
    for setting in settings {
        let text = setting.node.text();
        let owner_text = setting.owner_name(context);
        let message = if matches!(&*text, "Unconfined" | "unconfined") {
            format!("{owner_text} runs without AppArmor{place}")
        } else if setting
            .node
            .key_text()
            .is_some_and(|key| key.starts_with(ANNOTATION))
            && !is_profile(&text)
        {
            format!("{owner_text} has the invalid AppArmor profile `{text}`")
        } else {
            continue;
        };
        setting.violation(context, case, message);
    }
}

/// Whether the API server accepts this annotation value.
fn is_profile(text: &str) -> bool {
    matches!(text, "" | "runtime/default")
        || text.starts_with("localhost/")
        || placeholder::is_placeholder(text)
}

/// Returns the annotations of containers that do not set the field.
fn annotations<'t>(workload: Workload<'_, 't>) -> Vec<ContextField<'t>> {
    let containers = security_context::unprivileged(workload.pod);
    let settings = containers.filter_map(|container| {
        let node = annotation(workload.pod, container)?;
        let field = container.node.at("/securityContext/appArmorProfile");
        field.is_none().then(|| ContextField {
            node,
            container: Some(container),
            counts_for: vec![container],
        })
    });
    settings.collect()
}

/// Returns a container's annotation.
pub(super) fn annotation<'t>(pod: &PodSpec<'t>, container: Container<'t>) -> Option<Node<'t>> {
    let annotations = pod.annotations()?;
    annotations.get(&[ANNOTATION, &container.name()].concat())
}
