//! The built-in resources, by the names that roles and quotas use.

use std::sync::LazyLock;

use super::table::{NEWEST, Scope, kinds};

/// The resource of one kind, across all versions of its group.
#[derive(Debug)]
pub struct ApiResource {
    /// `apps`; empty for the core group.
    pub group: &'static str,
    /// `deployments`.
    pub name: String,
    /// `Deployment`.
    pub kind: &'static str,
    /// Whether the resource is namespaced.
    pub scope: Scope,
    /// Whether the latest supported version serves it.
    is_current: bool,
}

/// Kinds of subresources, such as `pods/eviction` and `deployments/scale`.
const SENT_TO_PARTS: &[&str] = &[
    "DeploymentRollback",
    "EphemeralContainers",
    "Eviction",
    "Scale",
    "TokenRequest",
];

static RESOURCES: LazyLock<Vec<ApiResource>> = LazyLock::new(|| {
    let stands_alone = |kind: &str| !SENT_TO_PARTS.contains(&kind);
    let objects = kinds().iter().filter(|row| {
        row.scope != Scope::None
            && stands_alone(row.kind)
            // Discovery responses have no metadata.
            && row.definition.version_range("metadata").is_some()
    });
    let mut found: Vec<ApiResource> = Vec::new();
    for row in objects {
        let group = row.api_version.split_once('/').map_or("", |(it, _)| it);
        let is_current = row.is_in(NEWEST);
        match found
            .iter_mut()
            .find(|other| other.group == group && other.kind == row.kind)
        {
            Some(other) => other.is_current |= is_current,
            None => found.push(ApiResource {
                group,
                name: plural(row.kind),
                kind: row.kind,
                scope: row.scope,
                is_current,
            }),
        }
    }
    found.sort_by(|a, b| {
        let key = |it: &ApiResource| (!it.is_current, it.group);
        key(a).cmp(&key(b)).then_with(|| a.name.cmp(&b.name))
    });
    found
});

/// Returns the resources of all Kubernetes versions: current resources first, then sorted by group and name.
#[must_use]
pub fn resources() -> &'static [ApiResource] {
    &RESOURCES
}

/// Follows `UnsafeGuessKindToResource` of `k8s.io/apimachinery/pkg/api/meta`, which is correct for all built-in kinds.
fn plural(kind: &str) -> String {
    let singular = kind.to_ascii_lowercase();
    match singular.strip_suffix('y') {
        _ if singular.ends_with("endpoints") => singular,
        Some(stem) => format!("{stem}ies"),
        None if singular.ends_with('s') => format!("{singular}es"),
        None => format!("{singular}s"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Expected values are from `kubectl api-resources`, including resources removed between 1.15 and 1.22.
    #[test]
    fn names_and_groups() {
        let groups = |name: &str| -> Vec<&str> {
            let named = resources().iter().filter(|it| it.name == name);
            named.map(|it| it.group).collect()
        };
        for (name, expected) in [
            ("endpoints", vec![""]),
            ("pods", vec![""]),
            ("events", vec!["", "events.k8s.io"]),
            ("deployments", vec!["apps", "extensions"]),
            ("ingresses", vec!["networking.k8s.io", "extensions"]),
            ("networkpolicies", vec!["networking.k8s.io", "extensions"]),
            ("csistoragecapacities", vec!["storage.k8s.io"]),
            ("podsecuritypolicies", vec!["extensions", "policy"]),
            ("evictions", vec![]),
            ("scales", vec![]),
            ("apigroups", vec![]),
        ] {
            assert_eq!(groups(name), expected, "{name}");
        }
        let node = resources().iter().find(|it| it.kind == "Node");
        assert!(node.is_some_and(|node| node.scope == Scope::Cluster));
    }
}
