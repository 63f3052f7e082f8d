//! The built-in API groups, resources and verbs of RBAC.

use seaworthy_api::{Scope, resources};

/// Virtual resources by group: impersonation targets
/// (<https://kubernetes.io/docs/reference/access-authn-authz/user-impersonation/>), certificate signers, and the former
/// `replicationcontrollers/scale`.
const WITHOUT_OBJECTS: &[(&str, &str)] = &[
    ("", "groups"),
    ("", "users"),
    ("authentication.k8s.io", "uids"),
    ("authentication.k8s.io", "userextras"),
    ("certificates.k8s.io", "signers"),
    ("extensions", "replicationcontrollers"),
];

/// Subresources of any resource.
pub(super) const SUBRESOURCES: &[&str] = &[
    "approval",
    "attach",
    "binding",
    "checkpoint",
    "configz",
    "ephemeralcontainers",
    "eviction",
    "exec",
    "finalize",
    "finalizers",
    "healthz",
    "log",
    "metrics",
    "nodes",
    "pods",
    "portforward",
    "proxy",
    "resize",
    "scale",
    "spec",
    "stats",
    "status",
    "token",
];

/// Request verbs and RBAC-only verbs.
pub(super) const VERBS: &[&str] = &[
    "*",
    "approve",
    "attest",
    "bind",
    "create",
    "delete",
    "deletecollection",
    "escalate",
    "get",
    "head",
    "impersonate",
    "list",
    "options",
    "patch",
    "proxy",
    "sign",
    "update",
    "use",
    "watch",
];

/// Whether Kubernetes itself has the group.
pub(super) fn is_group(group: &str) -> bool {
    resources().iter().any(|resource| resource.group == group)
}

/// Returns the groups that have the resource, currently served groups first.
pub(super) fn groups_of(name: &str) -> impl Iterator<Item = &'static str> {
    let of_objects = resources().iter().map(|it| (it.group, it.name.as_str()));
    let all = of_objects.chain(WITHOUT_OBJECTS.iter().copied());
    all.filter(move |(_, other)| *other == name)
        .map(|(group, _)| group)
}

/// Whether the resource is cluster-scoped. For RBAC, a Namespace is inside itself.
pub(super) fn is_cluster_scoped(group: &str, name: &str) -> bool {
    let mut named = resources()
        .iter()
        .filter(|it| it.group == group && it.name == name);
    name != "namespaces" && named.any(|it| it.scope == Scope::Cluster)
}

/// Returns the resource that matches a singular or a kind name.
pub(super) fn closest_known(group: &str, written: &str) -> Option<&'static str> {
    let mut all = resources().iter().filter(|it| it.group == group);
    let meant = all.find(|it| {
        [&*it.name, it.kind]
            .iter()
            .any(|name| name.eq_ignore_ascii_case(written))
    });
    meant.map(|it| it.name.as_str())
}
