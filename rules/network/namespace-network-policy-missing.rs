//! Namespaces without a NetworkPolicy.

use seaworthy_engine::ObjectContext;
use seaworthy_model::Object;

use super::cilium;
use super::policy::{self, Direction, MAX_POLICIES, OTHER_POLICIES};

/// Namespaces of the system, whose pods come from elsewhere.
const SYSTEM: &[&str] = &["kube-node-lease", "kube-public", "kube-system"];

pub(crate) fn check(context: &ObjectContext) {
    let object = context.object;
    let graph = context.graph();
    let name = Some(&*object.name);
    let has_other = |&kind: &(&str, &str)| {
        let mut policies = graph.of_kind(kind, name).take(MAX_POLICIES);
        policies.any(|(_, policy)| {
            policy.kind != cilium::CLUSTERWIDE || cilium::may_hold_everywhere(policy)
        })
    };
    if SYSTEM.contains(&&*object.name) || OTHER_POLICIES.iter().any(has_other) {
        return;
    }
    let mut policies = graph
        .of_kind(("networking.k8s.io", "NetworkPolicy"), name)
        .take(MAX_POLICIES);
    let is_strict = context.params.is_set("default-deny");
    if policies.any(|(_, policy)| !is_strict || denies_by_default(policy)) {
        return;
    }
    let message = if is_strict {
        format!(
            "Namespace `{}` has no default-deny NetworkPolicy",
            object.name
        )
    } else {
        format!("Namespace `{}` has no NetworkPolicy", object.name)
    };
    context.report(graph.name_of(context.index).node, message);
}

/// Whether a policy denies all ingress to all pods of its namespace.
fn denies_by_default(object: &Object) -> bool {
    let Some(spec) = object.root.get("spec") else {
        return false;
    };
    policy::restricts(spec, Direction::Ingress)
        && policy::rules(spec, Direction::Ingress).next().is_none()
        && policy::selector(object).is_some_and(|selector| selector.keys().next().is_none())
}
