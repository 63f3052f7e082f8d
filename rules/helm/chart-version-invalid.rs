//! Chart versions that are neither a version nor a range.

use seaworthy_base::value::{Constraint, placeholder};
use seaworthy_engine::{SetContext, Site};
use seaworthy_model::select_all;
use seaworthy_yaml::Node;

use super::chart_file;

pub(crate) fn check(context: &SetContext) {
    let objects = context
        .indexed()
        .map(|(index, it)| (it.source, Some(index), it.root));
    // `Chart.yaml` and kustomizations are not objects.
    let documents = context
        .documents
        .iter()
        .filter(|(_, it)| it.error().is_none());
    let files = documents.filter_map(|(source, it)| Some((*source, None, it.root()?)));
    let files = files.filter(|(.., root)| root.has_any(&["helmCharts", "dependencies"]));
    for (source, object, root) in objects.chain(files) {
        for node in versions(root) {
            let text = node.text();
            let is_unknown = text.trim().is_empty() || placeholder::looks_like_placeholder(&text);
            if is_unknown || Constraint::parse(&text).is_some() {
                continue;
            }
            let message = format!("`{text}` is neither a chart version nor a range");
            let found = context.report(Site::new(source, object, node), message);
            // A base can have any word where a patch sets the version.
            if object.is_some_and(|index| context.is_changed(index)) {
                found.possible();
            }
        }
    }
}

/// Returns the fields that select a version from the index of a repository. A registry can have any tag.
fn versions(root: Node<'_>) -> Vec<Node<'_>> {
    let indexed = |pointer, repository, version| {
        let entries = select_all(root, pointer).into_iter();
        let entries = entries.filter(move |it| it.text_or_empty(repository).starts_with("http"));
        entries.filter_map(move |it| it.get(version))
    };
    // Flux ignores the version of a chart from Git or a bucket.
    let of_flux = |pointer| {
        let spec = root
            .at(pointer)
            .filter(|it| it.has_text("/sourceRef/kind", "HelmRepository"));
        Vec::from_iter(spec.and_then(|it| it.get("version")))
    };
    let of_argo = |pointers: [&str; 2]| {
        let sources = pointers
            .into_iter()
            .flat_map(|pointer| select_all(root, pointer));
        let charts = sources.filter(|it| {
            it.non_empty("chart").is_some() && it.text_or_empty("repoURL").starts_with("http")
        });
        charts.filter_map(|it| it.get("targetRevision")).collect()
    };
    let api_version = root.text_or_empty("apiVersion");
    let group = api_version.split('/').next().unwrap_or_default();
    match (group, &*root.text_or_empty("kind")) {
        ("helm.toolkit.fluxcd.io", "HelmRelease") => of_flux("/spec/chart/spec"),
        ("source.toolkit.fluxcd.io", "HelmChart") => of_flux("/spec"),
        ("source.toolkit.fluxcd.io", "OCIRepository") => select_all(root, "/spec/ref/semver"),
        ("argoproj.io", "Application") => of_argo(["/spec/source", "/spec/sources/*"]),
        ("argoproj.io", "ApplicationSet") => of_argo([
            "/spec/template/spec/source",
            "/spec/template/spec/sources/*",
        ]),
        ("helm.cattle.io", "HelmChart") => indexed("/spec", "repo", "version").collect(),
        ("kustomize.config.k8s.io" | "", _) => {
            indexed("/helmCharts/*", "repo", "version").collect()
        }
        _ if chart_file::is_one(root) => {
            indexed("/dependencies/*", "repository", "version").collect()
        }
        _ => Vec::new(),
    }
}
