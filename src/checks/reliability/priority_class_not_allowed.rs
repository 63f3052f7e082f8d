//! Pods that are more important than they may be.

use crate::rule::WorkloadContext;
use crate::value::placeholder;

/// The classes that every cluster has, for what it does not work without.
const SYSTEM: &[&str] = &["system-cluster-critical", "system-node-critical"];

pub(crate) fn check(context: &WorkloadContext) -> Option<()> {
    let node = context.node.get("priorityClassName")?;
    let name = node.text();
    if name.is_empty() || placeholder::is_unknown(&name) {
        return None;
    }
    let allowed: Vec<_> = context.params.strings("allowed").collect();
    let namespace = context.object.namespace.as_deref();
    let (case, message) = if !allowed.is_empty() {
        if allowed.contains(&&*name) {
            return None;
        }
        let allowed = allowed.join(", ");
        let message = format!("priority class `{name}` is not one of the allowed ones: {allowed}");
        ("list", message)
    } else if !SYSTEM.contains(&&*name) {
        let message = format!("priority class `{name}` is in no list of classes that may be used");
        ("unlisted", message)
    } else {
        let namespace = namespace.filter(|it| *it != "kube-system")?;
        let message = format!(
            "pods of namespace `{namespace}` have priority class `{name}`, which is for those that the cluster does not work without"
        );
        ("system", message)
    };
    context.report(node, message).case(case);
    Some(())
}
