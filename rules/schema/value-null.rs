//! Null values with an unexpected effect.

use seaworthy_api::{FaultKind, Type};
use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_model::Object;

use super::api;

/// String maps in which an empty value is rarely intended.
const TEXTS: &[&str] = &["data", "matchLabels", "selector", "stringData"];

pub(crate) fn check(context: &ObjectContext) {
    for fault in context.faults(context.index) {
        let FaultKind::Blank(of) = fault.problem else {
            continue;
        };
        let path = api::path(context.object.root, fault.node);
        let key = fault.node.key_text().unwrap_or_default();
        let parent = path.strip_suffix(&*key).unwrap_or_default();
        if let Some((case, words)) = meaning(context.object, of, parent.trim_end_matches('.'), &key)
        {
            let message = format!("`{key}` of {} is null, {words}", context.object);
            context.report(Anchor::Key(fault.node), message).case(case);
        }
    }
}

/// Returns the case and the effect of a null.
fn meaning(
    object: &Object,
    of: Type,
    parent: &str,
    key: &str,
) -> Option<(&'static str, &'static str)> {
    let owner = parent.rsplit('.').next().unwrap_or_default();
    let is_affinity = parent.contains("ffinity.");
    match of {
        Type::Quantity => Some(("amount", "which means 0")),
        Type::String if TEXTS.contains(&owner) || key == "value" && owner.starts_with("env[") => {
            Some(("text", "which means an empty string"))
        }
        Type::Object(_) => match (key, &*object.kind) {
            ("selector", "PodDisruptionBudget") => Some(("selector", "so it selects no pods")),
            ("labelSelector", _) if is_affinity => Some(("selector", "so it selects no pods")),
            ("namespaceSelector", kind) if is_affinity || kind == "NetworkPolicy" => {
                Some(("selector", "so it selects only its own namespace"))
            }
            _ => None,
        },
        _ => None,
    }
}
