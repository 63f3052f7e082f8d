//! Invalid values and missing required fields.

use seaworthy_api::FaultKind;
use seaworthy_base::value::placeholder;
use seaworthy_engine::{Anchor, ObjectContext};

use super::api;

/// Endings of API groups in which the server, a webhook or the operator fills in fields that the built-in schema requires.
const DEFAULTING: [&str; 3] = ["k8s.elastic.co", "security.openshift.io", "tekton.dev"];

pub(crate) fn check(context: &ObjectContext) {
    for fault in context.faults(context.index) {
        let path = api::path(context.object.root, fault.node);
        let owner = if path.is_empty() {
            &context.object.kind
        } else {
            path.as_str()
        };
        let (mark, message) = match &fault.problem {
            // Installation scripts fill in `CA_BUNDLE`.
            FaultKind::Unreadable(_)
                if path.ends_with(".caBundle")
                    && placeholder::looks_like_placeholder(&fault.node.text()) =>
            {
                continue;
            }
            FaultKind::Unreadable(words) | FaultKind::NotInEnum { message: words, .. } => {
                (Anchor::Value(fault.node), format!("`{owner}` {words}"))
            }
            FaultKind::Unquoted(what) => {
                let message = format!("`{owner}` must be a string, not {what}");
                (Anchor::Value(fault.node), message)
            }
            // A patch might add the field.
            FaultKind::Missing(_) if context.graph().is_patched_at(context.index) => continue,
            FaultKind::Missing(field) => {
                let parent = fault.node;
                let message = format!("`{owner}` needs the field `{field}`");
                (Anchor::missing(parent, field), message)
            }
            FaultKind::Unknown(_)
            | FaultKind::Dropped(_)
            | FaultKind::Blank(_)
            | FaultKind::NotEvaluated
            | FaultKind::OverBudget => {
                continue;
            }
        };
        let found = context
            .report(mark, message)
            .fix(super::correction::fix(context, fault));
        let is_built_in = api::mark_built_in(context, found);
        if is_built_in
            && matches!(fault.problem, FaultKind::Missing(_))
            && (DEFAULTING
                .iter()
                .any(|end| context.object.group().ends_with(end))
                || api::has_former_field(context))
        {
            found.possible();
        }
        if let FaultKind::NotInEnum { near, .. } = &fault.problem {
            found.help(near.as_ref().map(|near| format!("did you mean `{near}`?")));
            // Another release of the operator might allow more values.
            // OpenShift also reads `Edge` as `edge`, and older ScrapeConfigs allow `node` for `Node`.
            let is_lenient = matches!(&*context.object.kind, "Route" | "ScrapeConfig")
                && near
                    .as_ref()
                    .is_some_and(|near| near.eq_ignore_ascii_case(&fault.node.text()));
            if is_built_in && (near.is_none() || is_lenient) {
                found.possible();
            }
        }
    }
}
