//! Pods with a priority class that is not allowed.

use seaworthy_base::value::placeholder;
use seaworthy_engine::WorkloadContext;

/// The built-in classes for critical system pods.
const SYSTEM: &[&str] = &["system-cluster-critical", "system-node-critical"];

pub(crate) fn check(context: &WorkloadContext) -> Option<()> {
    let node = context.node.get("priorityClassName")?;
    let name = node.text();
    if name.is_empty() || placeholder::is_placeholder(&name) {
        return None;
    }
    let allowed: Vec<_> = context.params.strings("allowed").collect();
    let object = context.object;
    let namespace = context.object.namespace.as_deref();
    let (case, message) = if !allowed.is_empty() {
        if allowed.contains(&&*name) {
            return None;
        }
        let allowed = allowed.join(", ");
        let message = format!("{object} uses priority class `{name}` (allowed: {allowed})");
        ("list", message)
    } else if !SYSTEM.contains(&&*name) {
        let message = format!("{object} uses the unlisted priority class `{name}`");
        ("unlisted", message)
    } else {
        let namespace = namespace.filter(|it| *it != "kube-system")?;
        let message = format!("{object} in `{namespace}` uses the reserved class `{name}`");
        ("system", message)
    };
    context.report(node, message).case(case);
    Some(())
}
