//! Facts about Argo CD that several rules share.

use seaworthy_yaml::Node;

/// The API group of Argo CD.
pub(crate) const GROUP: &str = "argoproj.io";

/// The address and the default name of the cluster that Argo CD runs in.
pub(crate) const IN_CLUSTER: (&str, &str) = ("https://kubernetes.default.svc", "in-cluster");

/// Whether a `destination` is the cluster that Argo CD runs in.
pub(crate) fn is_in_cluster(destination: Node) -> bool {
    destination.text_or_empty("server").trim_end_matches('/') == IN_CLUSTER.0
        || destination.has_text("name", IN_CLUSTER.1)
}

/// The `managedNamespaceMetadata` in the `spec` of an Application, and whether Argo CD applies it:
/// <https://argo-cd.readthedocs.io/en/stable/user-guide/sync-options/#namespace-metadata>.
pub(crate) fn namespace_metadata(spec: Node<'_>) -> Option<(Node<'_>, bool)> {
    let metadata = spec.at("/syncPolicy/managedNamespaceMetadata")?;
    let mut options = spec.items_at("/syncPolicy/syncOptions");
    Some((
        metadata,
        options.any(|it| it.text() == "CreateNamespace=true"),
    ))
}
