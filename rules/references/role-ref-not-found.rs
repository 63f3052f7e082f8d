//! Bindings with a missing role or ServiceAccount.

use seaworthy_base::finding::{Confidence, Severity};
use seaworthy_engine::{ObjectContext, ViolationBuilder};
use seaworthy_model::graph::ObjectRef;
use seaworthy_yaml::Node;

use super::missing::{missing, missing_in_chart, name_of};

const GROUP: &str = "rbac.authorization.k8s.io";

/// Maximum number of subjects per binding, to bound the work on hostile input.
const MAX_SUBJECTS: usize = 1024;

pub(crate) fn check(context: &ObjectContext) {
    role(context);
    let subjects = context.node.items_at("subjects").take(MAX_SUBJECTS);
    // Installers also bind roles for optional components.
    let is_here = |account: Node| {
        let (namespace, name) = (account.get("namespace"), account.get("name"));
        let found = namespace.zip(name).and_then(|(namespace, name)| {
            let kind = ("", "ServiceAccount");
            let graph = context.graph();
            graph
                .named(kind, Some(&namespace.text()), &name.text())
                .next()
        });
        found.is_some()
    };
    let has_other = subjects.clone().any(is_here);
    for account in subjects {
        let text = |key| account.get(key).map(Node::text);
        if text("kind").as_deref() != Some("ServiceAccount") {
            continue;
        }
        let (Some(node), Some(namespace)) = (account.get("name"), text("namespace")) else {
            continue;
        };
        let wanted = ObjectRef {
            group: "",
            kind: "ServiceAccount",
            namespace: Some(&namespace),
            name: &node.text(),
        };
        // The control plane creates accounts for its controllers.
        let is_of_platform = namespace == "kube-system" || namespace.starts_with("openshift-");
        if missing_in_chart(context, context.index, node, wanted) {
            continue;
        }
        let violation = missing(context, context.index, node, wanted);
        let violation = violation.map(|violation| match has_other || is_of_platform {
            true => lower_confidence(violation),
            false => violation,
        });
        if let Some(violation) = violation {
            violation.case("subject");
        }
    }
}

fn role(context: &ObjectContext) -> Option<()> {
    let reference = context.node.get("roleRef")?;
    let node = reference.get("name")?;
    let (kind, name) = (reference.get("kind")?.text(), node.text());
    let object = context.object;
    let namespace = match &*kind {
        "Role" => context.object.namespace.as_deref(),
        "ClusterRole" => None,
        // The schema rules report other kinds.
        _ => return None,
    };
    let wanted = ObjectRef::new((GROUP, &kind), namespace, &name);
    let is_elsewhere = context
        .graph()
        .cluster_wide((GROUP, "Role"), &name)
        .is_some();
    if !is_elsewhere && missing_in_chart(context, context.index, node, wanted) {
        return Some(());
    }
    let violation = missing(context, context.index, node, wanted)?;
    if kind == "ClusterRole" {
        lower_confidence(violation);
        return Some(());
    }
    let graph = context.graph();
    let Some((other, role)) = graph.cluster_wide((GROUP, "Role"), &name) else {
        return Some(());
    };
    violation.cancel();
    let there = role.namespace.as_deref().unwrap_or_default();
    let message = format!("{object} cannot bind Role `{name}` from the other namespace `{there}`");
    context
        .report(node, message)
        .case("cross-namespace")
        .likely()
        .label(
            context.name_of(other),
            format!("defined in namespace `{there}`"),
        )
        .absent(name_of(wanted))
        .help("move the Role to the binding's namespace, or bind a ClusterRole");
    Some(())
}

/// Lowers confidence for objects that other applications install, such as ClusterRoles. Their siblings in the files
/// prove nothing.
fn lower_confidence<'c>(violation: ViolationBuilder<'c>) -> ViolationBuilder<'c> {
    if violation.read(|it| it.confidence) == Confidence::Certain {
        return violation;
    }
    violation
        .possible()
        .severity(Severity::Info)
        .edit(|it| it.labels.clear())
}
