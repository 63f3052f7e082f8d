//! Keys without a value that the API server does not take for nothing, or whose absence means something else than emptiness.

use super::api;
use crate::manifest::Object;
use crate::rule::{Anchor, ObjectContext};
use crate::schema::{Problem, Type};

/// What people fill with text for others to read: an empty one is rarely meant.
const TEXTS: &[&str] = &["data", "matchLabels", "selector", "stringData"];

pub(crate) fn check(context: &ObjectContext) {
    for fault in context.faults(context.index) {
        let Problem::Blank(of) = fault.problem else {
            continue;
        };
        let path = api::path(context.object.root, fault.node);
        let key = fault.node.key_text().unwrap_or_default();
        let parent = path.strip_suffix(&*key).unwrap_or_default();
        if let Some((case, words)) = meaning(context.object, of, parent.trim_end_matches('.'), &key)
        {
            let message = format!("`{path}` has no value, {words}");
            context.report(Anchor::Key(fault.node), message).case(case);
        }
    }
}

/// What becomes of it, and the case that it is.
fn meaning(
    object: &Object<'_>,
    of: Type,
    parent: &str,
    key: &str,
) -> Option<(&'static str, &'static str)> {
    let owner = parent.rsplit('.').next().unwrap_or_default();
    let is_affinity = parent.contains("ffinity.");
    match of {
        Type::Quantity => Some(("amount", "which is 0 to the API server")),
        Type::String if TEXTS.contains(&owner) || key == "value" && owner.starts_with("env[") => {
            Some(("text", "which is an empty text to the API server"))
        }
        Type::Object(_) => match (key, &*object.kind) {
            ("selector", "PodDisruptionBudget") => {
                Some(("selector", "and selects no pod; `{}` selects all"))
            }
            ("labelSelector", _) if is_affinity => {
                Some(("selector", "and selects no pod; `{}` selects all"))
            }
            ("namespaceSelector", kind) if is_affinity || kind == "NetworkPolicy" => Some((
                "selector",
                "and selects the own namespace; `{}` selects all",
            )),
            _ => None,
        },
        _ => None,
    }
}
