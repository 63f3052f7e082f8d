//! Seccomp profiles that a field disables, or an annotation before Kubernetes 1.19.

use seaworthy_engine::WorkloadContext;
use seaworthy_model::Workload;

use super::security_context::{self, ContextField};

/// The first minor version with the field (KEP-135). Older versions use only annotations.
const FIELD_SINCE: u8 = 19;

pub(crate) fn check(context: &WorkloadContext) {
    let settings = if context.cluster.minor() < FIELD_SINCE {
        annotations(context.workload)
    } else {
        security_context::settings(context.pod, "/seccompProfile/type")
    };
    if settings.is_empty() {
        return;
    }
    let (case, place) = security_context::case_and_extent(context);
    for setting in settings {
        if matches!(&*setting.node.text(), "Unconfined" | "unconfined") {
            let owner_text = setting.owner_name(context);
            let message = format!("{owner_text} runs without seccomp{place}");
            setting.violation(context, case, message);
        }
    }
}

fn annotations<'t>(workload: Workload<'_, 't>) -> Vec<ContextField<'t>> {
    let annotations = workload.pod.seccomp_annotations().into_iter();
    let annotations = annotations
        .filter(|(container, _)| container.is_none_or(security_context::is_unprivileged));
    let settings = annotations.map(|(container, node)| ContextField {
        node,
        container,
        counts_for: container.into_iter().collect(),
    });
    settings.collect()
}
