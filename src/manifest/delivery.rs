//! Objects that have folders of a repository applied: Kustomizations of Flux, Applications of Argo CD.

mod application_set;

use std::sync::Arc;

use super::{Object, every};
use crate::source::{Destination, Transform};
use crate::span::Span;
use crate::value::placeholder;
use crate::yaml::Node;

/// What one object has applied.
#[derive(Clone, Debug)]
pub struct Delivery {
    /// The folders, from the root of the repository.
    pub folders: Vec<Delivered>,
    /// What names the repository: a URL, or the kind and name of a source of Flux.
    pub repository: String,
    /// What becomes of the objects on the way.
    pub treatment: Transform,
    /// Whether folders below are applied too, where no kustomization says what is.
    pub is_deep: bool,
    /// Which files of the folder are applied, and which of these are not: globs of their paths in it, `*` for any run of characters.
    pub files: Option<(Vec<String>, Vec<String>)>,
    /// The cluster that they are applied to, where it is not the object's own.
    pub cluster: Option<Arc<str>>,
}

/// A folder that is applied.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Delivered {
    /// Its path; `*` for any run of characters of a name.
    pub path: String,
    /// The paths of those that it means and that are left out, likewise.
    pub except: Vec<String>,
    /// Where the path is written.
    pub span: Span,
}

/// The names of the groups, one of which a text with such an object holds.
const GROUPS: [&str; 2] = [FLUX, ARGO];
const FLUX: &str = "kustomize.toolkit.fluxcd.io";
const ARGO: &str = "argoproj.io";

impl Delivery {
    /// Whether a text may hold such an object.
    #[must_use]
    pub fn may_be_in(text: &str) -> bool {
        let has = |name: &str| memchr::memmem::find(text.as_bytes(), name.as_bytes()).is_some();
        GROUPS.iter().any(|group| has(group))
    }

    /// What the object has applied; one of Argo CD may name several repositories.
    #[must_use]
    pub fn of(object: &Object<'_>) -> Vec<Self> {
        match (object.group(), &*object.kind) {
            (FLUX, "Kustomization") => of_flux(object).into_iter().collect(),
            (ARGO, "Application") => object.root.get("spec").map_or_else(Vec::new, of_argo),
            (ARGO, "ApplicationSet") => of_application_set(object.root),
            _ => Vec::new(),
        }
    }
}

/// <https://fluxcd.io/flux/components/kustomize/kustomizations/>.
fn of_flux(object: &Object<'_>) -> Option<Delivery> {
    let spec = object.root.get("spec")?;
    let source = spec.get("sourceRef")?;
    let text = |key| source.get(key).map(Node::text).unwrap_or_default();
    let path = spec.get("path");
    let folder = path.map(Node::text).unwrap_or_default();
    if spec.get("kubeConfig").is_some() || placeholder::is_unknown(&folder) {
        return None;
    }
    let span = path.unwrap_or(source).span();
    let components = spec.get("components").into_iter().flat_map(Node::items);
    let components = components.map(|component| Delivered {
        path: format!("{folder}/{}", component.text()),
        span: component.span(),
        ..Delivered::default()
    });
    let folder = Delivered {
        path: folder.to_string(),
        span,
        ..Delivered::default()
    };
    let namespace = known(spec.get("targetNamespace"));
    Some(Delivery {
        folders: std::iter::once(folder).chain(components).collect(),
        repository: format!("{} {}", text("kind"), text("name")),
        treatment: Transform {
            namespace: namespace.map_or(Destination::Own, Destination::Always),
            is_changed: every(spec, "/patches/*").into_iter().any(changes),
        },
        is_deep: true,
        files: None,
        cluster: None,
    })
}

/// Whether a patch may change what a rule judges. How Flux shall install things is none of it: many roots say that of all releases.
fn changes(patch: Node<'_>) -> bool {
    let kind = patch.at("/target/kind").map(Node::text);
    let is_of_flux = matches!(kind.as_deref(), Some("Kustomization" | "HelmRelease"));
    let text = patch.get("patch").map(Node::text).unwrap_or_default();
    !is_of_flux || text.contains("values")
}

/// <https://argo-cd.readthedocs.io/en/stable/user-guide/application-specification/>.
fn of_argo(spec: Node<'_>) -> Vec<Delivery> {
    let namespace = known(spec.at("/destination/namespace"));
    let at = |pointer: &str| spec.at(pointer).map(Node::text);
    let cluster = match (at("/destination/server"), at("/destination/name")) {
        (Some(server), _) if server != "https://kubernetes.default.svc" => Some(server),
        (None, Some(name)) if name != "in-cluster" => Some(name),
        _ => None,
    };
    // A template that names many clusters.
    if cluster.as_deref().is_some_and(placeholder::is_unknown) {
        return Vec::new();
    }
    let sources = spec.get("source").into_iter();
    let sources = sources.chain(every(spec, "/sources/*"));
    let values = values_files(spec, cluster.as_deref());
    let delivery = |source: Node<'_>| {
        let path = source.get("path")?;
        let kustomize = source.get("kustomize");
        let own = kustomize.and_then(|options| known(options.get("namespace")));
        Some(Delivery {
            folders: vec![Delivered {
                path: path.text().into_owned(),
                span: path.span(),
                ..Delivered::default()
            }],
            repository: source.get("repoURL")?.text().into_owned(),
            treatment: Transform {
                namespace: match (own, &namespace) {
                    (Some(own), _) => Destination::Always(own),
                    (None, Some(namespace)) => Destination::Default(namespace.clone()),
                    (None, None) => Destination::Own,
                },
                is_changed: kustomize.is_some_and(|options| options.get("patches").is_some()),
            },
            is_deep: source.at("/directory/recurse").and_then(Node::as_bool) == Some(true),
            files: files(source),
            cluster: cluster.as_deref().map(Arc::from),
        })
    };
    sources.filter_map(delivery).chain(values).collect()
}

/// The files with values that charts take from another source: `$values/shop/values.yaml`
/// (<https://argo-cd.readthedocs.io/en/stable/user-guide/multiple_sources/#helm-value-files-from-external-git-repository>).
fn values_files(spec: Node<'_>, cluster: Option<&str>) -> Vec<Delivery> {
    let sources = every(spec, "/sources/*");
    let named = every(spec, "/sources/*/helm/valueFiles/*").into_iter();
    let file = |node: Node<'_>| {
        let text = node.text();
        let (name, path) = text.strip_prefix('$')?.split_once('/')?;
        let is_meant = |source: &&Node<'_>| source.get("ref").is_some_and(|own| own.text() == name);
        let source = sources.iter().find(is_meant)?;
        let (folder, file) = path.rsplit_once('/').unwrap_or(("", path));
        Some(Delivery {
            folders: vec![Delivered {
                path: folder.to_owned(),
                span: node.span(),
                ..Delivered::default()
            }],
            repository: source.get("repoURL")?.text().into_owned(),
            treatment: Transform::default(),
            is_deep: false,
            files: Some((vec![file.to_owned()], Vec::new())),
            cluster: cluster.map(Arc::from),
        })
    };
    named.filter_map(file).collect()
}

/// `include` and `exclude`, where there is one: <https://argo-cd.readthedocs.io/en/stable/user-guide/directory/>.
fn files(source: Node<'_>) -> Option<(Vec<String>, Vec<String>)> {
    let globs = |key: &str| {
        let text = source.get("directory")?.get(key)?.text().into_owned();
        Some(alternatives(&text)).filter(|globs| !globs.is_empty())
    };
    let (include, exclude) = (globs("include"), globs("exclude"));
    if include.is_none() && exclude.is_none() {
        return None;
    }
    let all = || vec!["*".to_owned()];
    Some((include.unwrap_or_else(all), exclude.unwrap_or_default()))
}

/// `{a,b}` as two globs.
fn alternatives(glob: &str) -> Vec<String> {
    let inner = glob
        .strip_prefix('{')
        .and_then(|rest| rest.strip_suffix('}'));
    let globs = inner.unwrap_or(glob).split(',');
    let globs = globs.map(|glob| glob.trim().replace("**", "*"));
    globs.filter(|glob| !glob.is_empty()).collect()
}

fn of_application_set(root: Node<'_>) -> Vec<Delivery> {
    let template = root.at("/spec/template/spec");
    let of_template = template.map_or_else(Vec::new, of_argo).into_iter();
    let applications = of_template.flat_map(|delivery| {
        let paths = delivery.folders.iter();
        let folders = paths.flat_map(|path| application_set::folders(root, path));
        let each = folders.map(|folder| Delivery {
            folders: vec![folder],
            ..delivery.clone()
        });
        each.collect::<Vec<_>>()
    });
    applications.collect()
}

fn known(node: Option<Node<'_>>) -> Option<Arc<str>> {
    let text = node?.text();
    (!text.is_empty() && !placeholder::is_unknown(&text)).then(|| text.into())
}
