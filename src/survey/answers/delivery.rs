//! Finds CI, Git servers and GitOps controllers.

use seaworthy_base::value::placeholder;
use seaworthy_model::{WorkloadRole, select_all};

use super::SurveyBuilder;
use crate::survey::area::Question;

/// Kinds that define a source of manifests: group, kind and URL field.
///
/// <https://fluxcd.io/flux/components/source/>, <https://fluxoperator.dev/docs/crd/fluxinstance/>,
/// <https://argo-cd.readthedocs.io/en/stable/operator-manual/application.yaml>, <https://fleet.rancher.io/ref-gitrepo>.
const SOURCES: &[(&str, &str, &str)] = &[
    ("source.toolkit.fluxcd.io", "GitRepository", "/spec/url"),
    ("source.toolkit.fluxcd.io", "OCIRepository", "/spec/url"),
    ("source.toolkit.fluxcd.io", "HelmRepository", "/spec/url"),
    ("source.toolkit.fluxcd.io", "Bucket", "/spec/endpoint"),
    ("fluxcd.controlplane.io", "FluxInstance", "/spec/sync/url"),
    ("argoproj.io", "Application", "/spec/source/repoURL"),
    ("argoproj.io", "Application", "/spec/sources/*/repoURL"),
    (
        "argoproj.io",
        "ApplicationSet",
        "/spec/template/spec/source/repoURL",
    ),
    (
        "argoproj.io",
        "ApplicationSet",
        "/spec/template/spec/sources/*/repoURL",
    ),
    ("fleet.cattle.io", "GitRepo", "/spec/repo"),
];

/// Kinds whose objects are applied by a tool, and its name.
const APPLIERS: &[(&str, &str, &str)] = &[
    ("kustomize.toolkit.fluxcd.io", "Kustomization", "Flux"),
    ("helm.toolkit.fluxcd.io", "HelmRelease", "Flux"),
    ("fluxcd.controlplane.io", "FluxInstance", "Flux"),
    ("argoproj.io", "Application", "Argo CD"),
    ("argoproj.io", "ApplicationSet", "Argo CD"),
    ("fleet.cattle.io", "GitRepo", "Fleet"),
    ("helm.cattle.io", "HelmChart", "the Helm controller of k3s"),
];

pub(super) fn collect(notes: &mut SurveyBuilder<'_, '_, '_>) {
    notes.add_by_role(Question::Applier, &[WorkloadRole::Gitops]);
    for (index, object) in notes.set.indexed() {
        let mut tools = APPLIERS.iter();
        if let Some((.., tool)) = tools.find(|(group, kind, _)| object.is(group, kind)) {
            let name = notes.graph.name_of(index).node;
            notes.add(Question::Applier, *tool, index, name);
        }
        for (.., pointer) in SOURCES
            .iter()
            .filter(|(group, kind, _)| object.is(group, kind))
        {
            for node in select_all(object.root, pointer) {
                let url = node.text();
                if !url.is_empty() && !placeholder::is_placeholder(&url) {
                    let text = notes.hosts.described(&url, object.namespace.as_deref());
                    let text = format!("{text} ({})", object.kind);
                    notes.add(Question::ManifestSource, text, index, node);
                }
            }
        }
    }
    notes.add_by_role(
        Question::Forge,
        &[
            WorkloadRole::Vcs,
            WorkloadRole::CiServer,
            WorkloadRole::CiRunner,
        ],
    );
}
