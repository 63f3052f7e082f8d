//! Formats field paths for messages.

use seaworthy_api::Fault;
use seaworthy_engine::{ObjectContext, ViolationBuilder};
use seaworthy_model::pointer_to;
use seaworthy_yaml::Node;

/// Marks a finding that rests only on a built-in operator schema, and returns whether it does. The cluster might run another release.
pub(super) fn mark_built_in(context: &ObjectContext, found: ViolationBuilder) -> bool {
    let Some(known) = context.operator_kind(context.object) else {
        return false;
    };
    let help = format!(
        "follow the schema of {}, or pass your CRDs with `--schema-location`",
        known.operator
    );
    found.case("built-in-schema").likely().help(help);
    true
}

/// Returns a path such as `spec.containers[0].ports`; empty for the object itself.
pub(super) fn path(root: Node, node: Node) -> String {
    let mut path = String::new();
    for token in pointer_to(root, node.id()).split('/').skip(1) {
        let token = token.replace("~1", "/").replace("~0", "~");
        if token.bytes().all(|byte| byte.is_ascii_digit()) {
            path.push_str(&format!("[{token}]"));
        } else {
            let dot = if path.is_empty() { "" } else { "." };
            path.push_str(&format!("{dot}{token}"));
        }
    }
    path
}

/// Whether the object has a field that Argo Workflows 4 replaced with its plural, without a new API version.
pub(super) fn has_former_field(context: &ObjectContext) -> bool {
    let is_former = |fault: &Fault| {
        matches!(
            fault.node.key_text().as_deref(),
            Some("mutex" | "schedule" | "semaphore")
        )
    };
    context.object.kind.contains("Workflow") && context.faults(context.index).iter().any(is_former)
}
