//! The objects that decide what is rendered: those of Flux and Argo CD, and the ConfigMaps and Secrets that they read.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

use seaworthy_base::span::{RenderedText, SourceId};
use seaworthy_base::value::contains;
use seaworthy_model::{Object, objects, select_all};
use seaworthy_yaml::{Node, Tree};

use super::Rendering;

/// A written or rendered object. Cheap to clone.
#[derive(Clone, Debug)]
pub struct Resource {
    /// Its kind.
    pub kind: Arc<str>,
    /// Its namespace; empty if it has none.
    pub namespace: Arc<str>,
    /// Its name.
    pub name: Arc<str>,
    /// The file in which it was written.
    pub file: Arc<str>,
    rendering: Arc<Rendering>,
    tree: Arc<Tree>,
    /// The ID of its mapping in the tree.
    node: u32,
}

/// The objects of one cluster.
#[derive(Debug, Default)]
pub struct Resources {
    by_name: BTreeMap<Arc<str>, Vec<Resource>>,
    /// Whether a parent that was not rendered might patch the objects.
    pub(super) is_detached: bool,
}

/// A reference from one object to another.
pub(super) struct ObjectReference {
    pub(super) kind: String,
    pub(super) namespace: String,
    pub(super) name: String,
}

impl Resource {
    /// Whether a text might contain a Flux or Argo CD object. Much faster than parsing it.
    #[must_use]
    pub fn may_be_in(text: &str) -> bool {
        contains!(text, ".toolkit.fluxcd.io/v")
            || contains!(text, "argoproj.io/v")
            || contains!(text, "fluxcd.controlplane.io/v")
    }

    /// Reads the objects of a file.
    #[must_use]
    pub fn in_file(path: &str, text: String) -> Vec<Self> {
        let output = RenderedText::verbatim(path, text);
        Self::in_rendering(&Arc::new(Rendering {
            output,
            ..Rendering::default()
        }))
    }

    pub(super) fn in_rendering(rendering: &Arc<Rendering>) -> Vec<Self> {
        let output = &rendering.output;
        let tree = Tree::from_yaml(&output.text);
        let tree = Arc::new(tree);
        let mut resources = Vec::new();
        for document in tree
            .documents()
            .filter(|document| document.error().is_none())
        {
            let objects = objects(SourceId::default(), document, None);
            for object in objects.into_iter().filter(is_relevant) {
                let origin =
                    output.first_written(object.root.get("kind").unwrap_or(object.root).span());
                resources.push(Self {
                    kind: object.kind.into(),
                    namespace: object.namespace.unwrap_or_default().into(),
                    name: object.name.into(),
                    file: origin
                        .map(|origin| rendering.path_of(origin).clone())
                        .unwrap_or_default(),
                    rendering: rendering.clone(),
                    tree: tree.clone(),
                    node: object.root.id(),
                });
            }
        }
        if let Some(chart) = &rendering.chart {
            resources.retain(|resource| !chart.incomplete.contains(&resource.file));
        }
        resources
    }

    /// Whether it deploys other objects.
    #[must_use]
    pub fn deploys(&self) -> bool {
        matches!(
            &*self.kind,
            "Kustomization" | "HelmRelease" | "ResourceSet" | "Application" | "ApplicationSet"
        )
    }

    /// Whether it is a Flux Kustomization that patches what it deploys.
    #[must_use]
    pub fn has_patches(&self) -> bool {
        !self.nodes(&["/spec/patches/0"]).is_empty()
    }

    /// Whether it is a Flux Kustomization that patches other Kustomizations, which can then omit required fields.
    #[must_use]
    pub fn patches_kustomizations(&self) -> bool {
        self.nodes(&["/spec/patches/*/target/kind"])
            .iter()
            .any(|kind| kind.text() == "Kustomization")
    }

    /// The URLs of the Git repositories that it pulls from.
    #[must_use]
    pub fn git_urls(&self) -> Vec<String> {
        let urls = self
            .root()
            .map(|root| seaworthy_model::git_urls(&self.kind, root));
        urls.into_iter()
            .flatten()
            .map(|url| url.text().into_owned())
            .collect()
    }

    /// The mapping that holds the object.
    #[must_use]
    pub fn root(&self) -> Option<Node<'_>> {
        self.tree.node(self.node)
    }

    pub(super) fn output(&self) -> &RenderedText {
        &self.rendering.output
    }

    /// The nodes at JSON pointers, in which `*` stands for every item.
    pub(super) fn nodes(&self, pointers: &[&str]) -> Vec<Node<'_>> {
        let root = self.root();
        pointers
            .iter()
            .flat_map(|pointer| {
                root.map(|root| select_all(root, pointer))
                    .unwrap_or_default()
            })
            .collect()
    }

    /// The text at a JSON pointer; empty if there is none.
    pub(super) fn text(&self, pointer: &str) -> String {
        self.root()
            .map(|root| text_at(root, pointer))
            .unwrap_or_default()
    }

    /// The Flux source that it takes its files from.
    pub(super) fn source(&self) -> Option<ObjectReference> {
        self.references(&[
            "/spec/sourceRef",
            "/spec/chartRef",
            "/spec/chart/spec/sourceRef",
        ])
        .pop()
    }

    /// The ConfigMaps and Secrets that it takes variables or values from.
    pub(super) fn data_references(&self) -> Vec<ObjectReference> {
        self.references(&["/spec/postBuild/substituteFrom/*", "/spec/valuesFrom/*"])
    }

    fn references(&self, pointers: &[&str]) -> Vec<ObjectReference> {
        let reference = |node: Node<'_>| ObjectReference {
            kind: text_at(node, "/kind"),
            namespace: node
                .get("namespace")
                .map_or_else(|| self.namespace.to_string(), |own| own.text().into()),
            name: text_at(node, "/name"),
        };
        self.nodes(pointers).into_iter().map(reference).collect()
    }

    /// The cluster that it deploys to, unless that is its own.
    pub(super) fn destination(&self) -> Option<Arc<str>> {
        let names = self.nodes(&[
            "/spec/destination/server",
            "/spec/destination/name",
            "/spec/kubeConfig/*/name",
        ]);
        let name = names
            .into_iter()
            .map(Node::text)
            .find(|name| !name.is_empty())?;
        (name != "in-cluster" && !name.starts_with(super::argo::IN_CLUSTER)).then(|| name.into())
    }
}

/// Covers the text and its origins: a rendering points at both.
impl Hash for Resource {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Some(root) = self.root() else { return };
        let output = self.output();
        output.text.get(root.span().range()).hash(state);
        for (range, id) in output.origins.overlapping(root.span()) {
            root.span().start.wrapping_sub(range.start).hash(state);
            for origin in output.origins.chain(id) {
                (
                    self.rendering.path_of(origin.location),
                    origin.location.span,
                )
                    .hash(state);
            }
        }
    }
}

impl Resources {
    /// Adds an object. It hides earlier ones with its kind, namespace and name.
    pub fn add(&mut self, resource: Resource) {
        self.by_name
            .entry(resource.name.clone())
            .or_default()
            .push(resource);
    }

    /// Finds an object. One without a namespace might be applied to any.
    pub(super) fn find(&self, reference: &ObjectReference) -> Option<&Resource> {
        let named = self.named(reference).rev();
        let exact = named
            .clone()
            .find(|one| *one.namespace == reference.namespace);
        exact.or_else(|| {
            named
                .clone()
                .find(|one| one.namespace.is_empty() || reference.namespace.is_empty())
        })
    }

    /// The objects with the kind and name of a reference, in any namespace.
    pub(super) fn named<'s, 'r>(
        &'s self,
        reference: &'r ObjectReference,
    ) -> impl DoubleEndedIterator<Item = &'s Resource> + Clone + use<'s, 'r> {
        let named = self.by_name.get(&*reference.name).into_iter().flatten();
        named.filter(|one| *one.kind == reference.kind)
    }

    /// The ResourceSetInputProviders that a ResourceSet can refer to.
    pub(super) fn input_providers<'s>(
        &'s self,
        set: &'s Resource,
    ) -> impl Iterator<Item = &'s Resource> {
        let is_provider = |one: &&Resource| {
            &*one.kind == "ResourceSetInputProvider" && one.namespace == set.namespace
        };
        self.by_name
            .values()
            .filter_map(move |named| named.iter().rfind(is_provider))
    }

    /// The Secrets that register clusters with Argo CD.
    pub(super) fn cluster_secrets(&self) -> impl Iterator<Item = &Resource> {
        let secrets = self
            .by_name
            .values()
            .flatten()
            .filter(|one| &*one.kind == "Secret");
        secrets
            .filter(|one| one.text("/metadata/labels/argocd.argoproj.io~1secret-type") == "cluster")
    }
}

pub(super) fn text_at(node: Node<'_>, pointer: &str) -> String {
    node.at(pointer).map(Node::text).unwrap_or_default().into()
}

fn is_relevant(object: &Object<'_>) -> bool {
    match (object.group(), &*object.kind) {
        ("", "ConfigMap" | "Secret")
        | ("source.toolkit.fluxcd.io", _)
        | ("fluxcd.controlplane.io", "ResourceSetInputProvider") => true,
        ("fluxcd.controlplane.io", "ResourceSet")
        | ("kustomize.toolkit.fluxcd.io", "Kustomization")
        | ("helm.toolkit.fluxcd.io", "HelmRelease")
        | ("argoproj.io", "Application" | "ApplicationSet") => !object.is_patch(),
        _ => false,
    }
}
