//! Where Flux and Argo CD objects take their files from.

use seaworthy_yaml::Node;

/// The `spec` of an Application, or that of the template of an ApplicationSet.
#[must_use]
pub fn application_spec<'t>(kind: &str, root: Node<'t>) -> Option<Node<'t>> {
    match kind {
        "Application" => root.get("spec"),
        "ApplicationSet" => root.at("/spec/template/spec"),
        _ => None,
    }
}

/// The sources in the `spec` of an Application. Argo CD ignores `source` if there are `sources`.
#[must_use]
pub fn application_sources(spec: Node<'_>) -> Vec<Node<'_>> {
    let mut sources: Vec<_> = spec.items_at("sources").collect();
    if sources.is_empty() {
        sources.extend(spec.at("/sourceHydrator/drySource").or(spec.get("source")));
    }
    sources
}

/// The URLs of the Git repositories that an object of this kind pulls from.
#[must_use]
pub fn git_urls<'t>(kind: &str, root: Node<'t>) -> Vec<Node<'t>> {
    if kind == "GitRepository" {
        return root.at("/spec/url").into_iter().collect();
    }
    let sources = application_spec(kind, root)
        .into_iter()
        .flat_map(application_sources);
    let of_git = sources.filter(|source| source.get("chart").is_none());
    of_git.filter_map(|source| source.get("repoURL")).collect()
}
