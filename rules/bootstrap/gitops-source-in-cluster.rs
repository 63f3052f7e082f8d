//! GitOps sources that are hosted in the cluster that they deploy.

use std::borrow::Cow;

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::finding::Severity;
use seaworthy_base::value::placeholder;
use seaworthy_engine::{SetContext, ViolationBuilder, label_at_name, label_in};
use seaworthy_model::graph::AddressIndex;
use seaworthy_model::{
    Address, ChartRelease, Object, ObjectSet, WorkloadRole, host_of, select_all,
};
use seaworthy_yaml::Node;

use crate::registry::labels::{describe, title};

/// A source that a GitOps controller reads.
struct GitOpsSource<'t> {
    /// The index of its object in the set.
    object: usize,
    /// The URL.
    url: Node<'t>,
    /// Whether the cluster is built from this source, not just one component.
    is_root: bool,
}

/// Workload roles that host repositories, charts or images.
const HOSTING_ROLES: &[WorkloadRole] = &[
    WorkloadRole::Vcs,
    WorkloadRole::Registry,
    WorkloadRole::ImageMirror,
    WorkloadRole::ObjectStore,
];

pub(crate) fn check(context: &SetContext) {
    let sources = sources(context);
    if sources.is_empty() {
        return;
    }
    let reached = AddressIndex::from_set(context.graph());
    for source in sources {
        let text = source.url.text();
        let namespace = context.objects[source.object].namespace.as_deref();
        let kept = reached.at_text(namespace, &text);
        let kept = kept.filter(|(keeper, _)| context.graph().has_role(*keeper, HOSTING_ROLES));
        match kept {
            Some((keeper, address)) => Some(kept_here(context, &source, keeper, address)),
            None => by_name(context, &source),
        };
    }
}

fn kept_here<'c>(
    context: &'c SetContext,
    source: &GitOpsSource,
    keeper: usize,
    address: &Address,
) -> ViolationBuilder<'c> {
    let hops = address.hops.iter().map(|hop| {
        let object = hop.end.object;
        let text = describe(hop.via, &title(&context.objects[object]));
        label_in(context, object, hop.end.node, text)
    });
    let keeper_title = title(&context.objects[keeper]);
    let end = label_at_name(context, keeper, format!("hosted by {keeper_title}"));
    let labels: Vec<_> = hops.chain([end]).collect();
    evaluate(context, source, &keeper_title)
        .confidence(address.confidence)
        .path(labels)
}

/// Reports a cluster DNS name, even if its workload is unknown.
fn by_name<'c, 't>(
    context: &'c SetContext<'_, 't>,
    source: &GitOpsSource<'t>,
) -> Option<ViolationBuilder<'c>> {
    let host = host_of(&source.url.text()).filter(|host| !placeholder::is_placeholder(host))?;
    let service = host.strip_suffix(".svc")?;
    let (name, namespace) = service.split_once('.')?;
    let found = context
        .graph()
        .named(("", "Service"), Some(namespace), name)
        .next();
    let is_elsewhere = found.is_some_and(|(_, service)| {
        service.root.has_text("/spec/type", "ExternalName")
            || service.root.at("/spec/selector").is_none()
    });
    (!is_elsewhere).then(|| evaluate(context, source, &format!("Service `{service}`")))
}

fn evaluate<'c>(
    context: &'c SetContext,
    source: &GitOpsSource,
    server: &str,
) -> ViolationBuilder<'c> {
    let case = if source.is_root { "root" } else { "part" };
    let object = &context.objects[source.object];
    let message = format!("{object} reads from the in-cluster {server}");
    context
        .report((source.object, source.url), message)
        .case(case)
        .severity((!source.is_root).then_some(Severity::Warning))
}

/// Identifies Argo CD's repository definitions:
/// <https://argo-cd.readthedocs.io/en/stable/operator-manual/declarative-setup/#repositories>.
const ARGO_REPOSITORY: &str = "argocd.argoproj.io/secret-type";

fn sources<'t>(set: &ObjectSet<'t>) -> Vec<GitOpsSource<'t>> {
    let mut found = Vec::new();
    let readers = Readers::of(set);
    for (index, object) in set.indexed() {
        let root = object.root;
        let mut add = |url: Option<Node<'t>>, is_root: bool| {
            found.extend(url.map(|url| GitOpsSource {
                object: index,
                url,
                is_root,
            }));
        };
        match (object.group(), &*object.kind) {
            ("source.toolkit.fluxcd.io", _) => {
                let url = root.at("/spec/url").or_else(|| root.at("/spec/endpoint"));
                add(url, readers.is_root(object));
            }
            ("fluxcd.controlplane.io", "FluxInstance") => add(root.at("/spec/sync/url"), true),
            ("helm.toolkit.fluxcd.io", "HelmRelease") => {
                let release = ChartRelease::of(object);
                add(
                    release.and_then(|release| release.value("/instance/sync/url")),
                    true,
                );
            }
            ("argoproj.io", "Application") => {
                argo_repositories(root, "/spec")
                    .into_iter()
                    .for_each(|(url, is_root)| add(Some(url), is_root));
            }
            ("argoproj.io", "ApplicationSet") => {
                let generators = select_all(root, "/spec/generators/*/git/repoURL");
                generators.into_iter().for_each(|url| add(Some(url), true));
                let template = argo_repositories(root, "/spec/template/spec").into_iter();
                template.for_each(|(url, is_root)| add(Some(url), is_root));
            }
            ("", "Secret") if is_argo_repository(object) => add(root.at("/stringData/url"), false),
            ("fleet.cattle.io", "GitRepo") => add(root.at("/spec/repo"), true),
            ("configsync.gke.io", _) => add(root.at("/spec/git/repo"), true),
            _ => {}
        }
    }
    found
}

/// Returns the repositories of an Application. Those without a chart are root sources.
fn argo_repositories<'t>(root: Node<'t>, spec: &str) -> Vec<(Node<'t>, bool)> {
    let one = root.at(&format!("{spec}/source")).into_iter();
    let all = one.chain(select_all(root, &format!("{spec}/sources/*")));
    let urls =
        all.filter_map(|source| Some((source.get("repoURL")?, source.get("chart").is_none())));
    urls.collect()
}

/// The consumers of Flux sources, by the source's kind, name and namespace (if known).
#[derive(Default)]
struct Readers<'t> {
    kustomizations: NamespacesByName<'t>,
    releases: NamespacesByName<'t>,
}

/// Namespaces by kind and name.
type NamespacesByName<'t> =
    FxHashMap<(Cow<'t, str>, Cow<'t, str>), FxHashSet<Option<Cow<'t, str>>>>;

impl<'t> Readers<'t> {
    fn of(set: &ObjectSet<'t>) -> Self {
        let mut found = Self::default();
        for object in &set.objects {
            let (readers, pointer) = match (object.group(), &*object.kind) {
                ("kustomize.toolkit.fluxcd.io", "Kustomization") => {
                    (&mut found.kustomizations, "/spec/sourceRef")
                }
                ("helm.toolkit.fluxcd.io", "HelmRelease") => {
                    (&mut found.releases, "/spec/chart/spec/sourceRef")
                }
                _ => continue,
            };
            let named = object.root.at(pointer);
            let text = |key| named.and_then(|named| named.get(key)).map(Node::text);
            if let (Some(kind), Some(name)) = (text("kind"), text("name")) {
                let namespace = text("namespace").or_else(|| object.namespace.clone());
                readers.entry((kind, name)).or_default().insert(namespace);
            }
        }
        found
    }

    /// Whether a Flux source supplies manifests: a Kustomization reads it, or its kind holds manifests and no release
    /// reads a chart from it.
    fn is_root(&self, source: &Object<'t>) -> bool {
        let is_read = |readers: &NamespacesByName<'t>| {
            let key = (source.kind.clone(), source.name.clone());
            readers.get(&key).is_some_and(|namespaces| {
                source.namespace.is_none()
                    || namespaces.contains(&source.namespace)
                    || namespaces.contains(&None)
            })
        };
        match &*source.kind {
            "HelmRepository" => false,
            "GitRepository" | "Bucket" => is_read(&self.kustomizations) || !is_read(&self.releases),
            _ => is_read(&self.kustomizations),
        }
    }
}

fn is_argo_repository(secret: &Object) -> bool {
    let labels = secret.root.at("/metadata/labels");
    let label = labels.and_then(|labels| labels.get(ARGO_REPOSITORY));
    label.is_some_and(|label| matches!(&*label.text(), "repository" | "repo-creds"))
}
