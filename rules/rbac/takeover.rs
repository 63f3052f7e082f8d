//! Recognizes RBAC rules that allow privilege escalation.

use seaworthy_model::access::Request;
use seaworthy_yaml::Node;

use super::roles;

/// Resources that create pods, by group.
const WORKLOADS: &[(&str, &str)] = &[
    ("", "pods"),
    ("apps", "deployments"),
    ("apps", "statefulsets"),
    ("apps", "daemonsets"),
    ("batch", "jobs"),
    ("batch", "cronjobs"),
];

/// Returns the case (`cluster-admin` or `takeover`) and the method if a rule leads to `cluster-admin`.
pub(crate) fn takeover(rule: Node) -> Option<(&'static str, &'static str)> {
    if roles::grants_everything(rule) {
        return Some(("cluster-admin", "using its `cluster-admin` token"));
    }
    let rbac = "rbac.authorization.k8s.io";
    let hooks = "admissionregistration.k8s.io";
    let words = if may(rule, &["get", "list", "watch"], "", "secrets") {
        "reading every Secret"
    } else if may(rule, &["get", "create"], "", "pods/exec") {
        "running commands in any pod"
    } else if may(rule, &["get", "create"], "", "nodes/proxy") {
        "accessing every kubelet"
    } else if may(rule, &["impersonate"], "", "users")
        || may(rule, &["impersonate"], "", "groups")
        || may(rule, &["impersonate"], "", "serviceaccounts")
    {
        "impersonating anyone"
    } else if may(rule, &["create"], "", "serviceaccounts/token") {
        "creating ServiceAccount tokens"
    } else if may(rule, &["bind", "escalate"], rbac, "clusterroles") {
        "granting itself any permission"
    } else if may(
        rule,
        &["create", "update", "patch"],
        hooks,
        "mutatingwebhookconfigurations",
    ) {
        "modifying admission webhooks"
    } else if starts_pods(rule) {
        "creating pods in any namespace"
    } else {
        return None;
    };
    Some(("takeover", words))
}

/// The accounts that a namespaced rule lets its subject act as.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ControlledAccounts {
    /// Any account in the namespace.
    Accounts(&'static str),
    /// Accounts with running pods.
    Pods(&'static str),
}

/// Returns the control that a rule gives over its namespace's accounts.
pub(super) fn control(rule: Node) -> Option<ControlledAccounts> {
    let rbac = "rbac.authorization.k8s.io";
    if starts_pods(rule) {
        Some(ControlledAccounts::Accounts("creating pods"))
    } else if may(rule, &["create"], "", "serviceaccounts/token") {
        Some(ControlledAccounts::Accounts("creating tokens"))
    } else if may(rule, &["impersonate"], "", "serviceaccounts") {
        Some(ControlledAccounts::Accounts("acting"))
    } else if may(rule, &["escalate"], rbac, "roles") {
        Some(ControlledAccounts::Accounts("escalating to act"))
    } else if may(rule, &["get", "create"], "", "pods/exec") {
        Some(ControlledAccounts::Pods("running commands"))
    } else {
        None
    }
}

fn starts_pods(rule: Node) -> bool {
    let mut workloads = WORKLOADS.iter();
    workloads.any(|(group, resource)| may(rule, &["create"], group, resource))
}

/// Whether a rule grants one of the verbs on every object of a resource.
fn may(rule: Node, verbs: &[&str], group: &str, resource: &str) -> bool {
    verbs.iter().any(|verb| {
        let request = Request::Object {
            verb,
            group,
            resource,
            name: "",
        };
        request.is_granted_by(rule)
    })
}
