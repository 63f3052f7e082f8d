//! A pod's references to ConfigMaps, Secrets, claims and its ServiceAccount.

use rustc_hash::FxHashSet;
use seaworthy_yaml::Node;

use super::{Edge, End, Graph, items};
use crate::{PodSpec, Workload};

/// A reference from a pod to an object in its namespace.
#[derive(Clone, Copy, Debug)]
pub struct Reference<'t> {
    /// The kind of the target.
    pub to: Referent,
    /// The node of the name.
    pub name: Node<'t>,
    /// The node of a single referenced key.
    pub key: Option<Node<'t>>,
    /// The list of keys that a volume refers to.
    pub items: Option<Node<'t>>,
    /// Whether the pod starts without it.
    pub optional: bool,
}

/// A kind that a pod can refer to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Referent {
    /// A ConfigMap.
    ConfigMap,
    /// A Secret, including image pull secrets.
    Secret,
    /// A PersistentVolumeClaim.
    Claim,
    /// A ServiceAccount.
    ServiceAccount,
}

impl Referent {
    /// The kind's name; all are of the core group.
    #[must_use]
    pub fn kind(self) -> &'static str {
        match self {
            Self::ConfigMap => "ConfigMap",
            Self::Secret => "Secret",
            Self::Claim => "PersistentVolumeClaim",
            Self::ServiceAccount => "ServiceAccount",
        }
    }
}

/// Returns a pod's references in this order: volumes, containers, image pull secrets, ServiceAccount.
#[must_use]
pub(crate) fn references<'t>(root: Node<'t>, pod: &PodSpec<'t>) -> Vec<Reference<'t>> {
    let mut found = Vec::new();
    for volume in pod.volumes() {
        add_volume_references(volume, &mut found);
    }
    for container in pod.containers() {
        add_container_references(container.node, &mut found);
    }
    for secret in items(pod.spec, "imagePullSecrets") {
        found.extend(secret.get("name").map(|name| Reference {
            to: Referent::Secret,
            name,
            key: None,
            items: None,
            // The kubelet ignores a missing pull secret.
            optional: true,
        }));
    }
    let account = pod
        .spec
        .get("serviceAccountName")
        .or_else(|| pod.spec.get("serviceAccount"));
    found.extend(account.map(|name| Reference {
        to: Referent::ServiceAccount,
        name,
        key: None,
        items: None,
        optional: false,
    }));
    let replaced = replaced_claims(root, pod);
    found.retain(|reference| !replaced.contains(&reference.name.id()));
    found
}

impl<'t> Reference<'t> {
    /// Returns the nodes of all referenced keys.
    pub fn keys(&self) -> impl Iterator<Item = Node<'t>> + use<'t> {
        let items = self.items.into_iter().flat_map(Node::items);
        self.key
            .into_iter()
            .chain(items.filter_map(|item| item.get("key")))
    }
}

impl<'s, 't> Graph<'s, 't> {
    /// Resolves a pod's reference, if the set contains the target.
    #[must_use]
    pub fn resolve(
        self,
        workload: Workload<'s, 't>,
        reference: &Reference<'t>,
    ) -> Option<Edge<'t>> {
        let namespace = workload.object.namespace.as_deref();
        let name = reference.name.text();
        let (object, _) = self
            .named(("", reference.to.kind()), namespace, &name)
            .next()?;
        let from = End {
            object: workload.index,
            node: reference.name,
        };
        Some(Edge {
            from,
            to: self.name_of(object),
        })
    }
}

fn add_volume_references<'t>(volume: Node<'t>, out: &mut Vec<Reference<'t>>) {
    for (source, name, to) in [
        ("configMap", "name", Referent::ConfigMap),
        ("secret", "secretName", Referent::Secret),
        ("persistentVolumeClaim", "claimName", Referent::Claim),
    ] {
        out.extend(
            volume
                .get(source)
                .and_then(|source| reference(source, name, to)),
        );
    }
    let projected = volume.get("projected").into_iter();
    for source in projected.flat_map(|projected| items(projected, "sources")) {
        for (kind, to) in [
            ("configMap", Referent::ConfigMap),
            ("secret", Referent::Secret),
        ] {
            out.extend(
                source
                    .get(kind)
                    .and_then(|source| reference(source, "name", to)),
            );
        }
    }
}

fn add_container_references<'t>(container: Node<'t>, out: &mut Vec<Reference<'t>>) {
    let variables = items(container, "env").filter_map(|variable| variable.get("valueFrom"));
    for (from, kind, to) in variables
        .flat_map(|from| {
            [
                (from, "configMapKeyRef", Referent::ConfigMap),
                (from, "secretKeyRef", Referent::Secret),
            ]
        })
        .chain(items(container, "envFrom").flat_map(|from| {
            [
                (from, "configMapRef", Referent::ConfigMap),
                (from, "secretRef", Referent::Secret),
            ]
        }))
    {
        out.extend(
            from.get(kind)
                .and_then(|source| reference(source, "name", to)),
        );
    }
}

fn reference<'t>(source: Node<'t>, name: &str, to: Referent) -> Option<Reference<'t>> {
    Some(Reference {
        to,
        name: source.get(name)?,
        key: source.get("key"),
        items: source.get("items"),
        optional: source.is_true("optional"),
    })
}

/// The node IDs of the `claimName`s that have no effect: a claim template replaces the volume of the same name.
fn replaced_claims(root: Node, pod: &PodSpec) -> FxHashSet<u32> {
    let Some(templates) = root.at("/spec/volumeClaimTemplates") else {
        return FxHashSet::default();
    };
    let names = templates
        .items()
        .filter_map(|template| template.at("/metadata/name"));
    let names: FxHashSet<_> = names.map(Node::text).collect();
    let is_replaced = |volume: &Node<'_>| {
        volume
            .get("name")
            .is_some_and(|name| names.contains(&*name.text()))
    };
    let volumes = pod.volumes().filter(is_replaced);
    volumes
        .filter_map(|volume| volume.at("/persistentVolumeClaim/claimName"))
        .map(Node::id)
        .collect()
}
