//! The references between the objects of a set: Services to pods, routes to Services, pods to volumes.
//!
//! Lookups use hash indexes that are built on first use, at the cost of one pass and one sort.

mod autoscalers;
mod bootstrap;
mod budgets;
mod choice;
mod claims;
mod custom_references;
mod cycles;
mod drivers;
mod evidence;
mod index;
mod managed;
mod pods;
mod presence;
mod products;
mod references;
mod routes;
mod webhooks;

use std::borrow::Cow;
use std::sync::OnceLock;

pub use autoscalers::{Autoscaler, Axis, ScaleTarget};
pub use bootstrap::{AddressIndex, Dependency, DependencyCycle, Need, Step, StepKind};
pub use choice::NearMiss;
pub use claims::{Claim, ClaimUse, StorageClass, is_default_class, is_usual_class};
pub use custom_references::{CustomReference, custom_references};
pub use cycles::{GraphEdge, cycles};
pub use drivers::drives;
pub use managed::is_gitops_kind;
pub use presence::{MissingReason, OBJECT_STORE_HOST, ObjectRef, TLS_HOST, pods_with};
pub(super) use references::references;
pub use references::{Reference, Referent};
pub use routes::{Backend, Encryption, Host, Route, only_redirects};
pub use webhooks::{Webhook, webhooks};

use super::{Object, ObjectSet, Workload, WorkloadRole, roles};
use index::HashIndex;
use seaworthy_yaml::Node;

/// A node in an object of the set.
#[derive(Clone, Copy, Debug)]
pub struct End<'t> {
    /// The index of the object in the set.
    pub object: usize,
    /// The node.
    pub node: Node<'t>,
}

/// A reference from one object to another.
#[derive(Clone, Copy, Debug)]
pub struct Edge<'t> {
    /// The reference: a selector, a backend name, `claimName`.
    pub from: End<'t>,
    /// The target: the labels of a pod, or the name of an object.
    pub to: End<'t>,
}

/// The indexes of a set, each built on first use.
#[derive(Debug, Default)]
pub struct GraphIndex<'t> {
    names: OnceLock<HashIndex>,
    labels: OnceLock<HashIndex>,
    by_namespace: OnceLock<HashIndex>,
    makes_pods: OnceLock<bool>,
    selectors: OnceLock<pods::Selectors<'t>>,
    routes: OnceLock<routes::Routes<'t>>,
    roles: OnceLock<Vec<(usize, WorkloadRole)>>,
    claim_uses: OnceLock<claims::Uses<'t>>,
    default_classes: OnceLock<Vec<usize>>,
    lookup: OnceLock<presence::ObjectLookup>,
    unread: OnceLock<managed::UnreadOutput<'t>>,
    written_names: OnceLock<HashIndex>,
    autoscalers: OnceLock<HashIndex>,
    budgets: OnceLock<budgets::Budgets>,
}

/// The edges of a set.
#[derive(Clone, Copy, Debug)]
pub struct Graph<'s, 't> {
    /// The set.
    pub set: &'s ObjectSet<'t>,
    index: &'s GraphIndex<'t>,
}

impl<'s, 't> Graph<'s, 't> {
    /// Creates the graph of a set, with `index` as its cache.
    pub(super) fn new(set: &'s ObjectSet<'t>, index: &'s GraphIndex<'t>) -> Self {
        Self { set, index }
    }

    /// Returns the objects that a reference from this namespace can resolve to.
    pub fn named<'w>(
        self,
        (group, kind): (&'w str, &'w str),
        namespace: Option<&'w str>,
        name: &'w str,
    ) -> impl Iterator<Item = (usize, &'s Object<'t>)> + use<'s, 't, 'w> {
        let names = self.index.names.get_or_init(|| names(self.set));
        let found = names.find(namespace, (kind, name));
        let objects = found.map(|index| (index, &self.set.objects[index]));
        objects.filter(move |(_, object)| {
            object.is(group, kind)
                && object.name == name
                && may_share_namespace(object.namespace.as_deref(), namespace)
        })
    }

    /// Returns the first cluster-scoped object with this group, kind and name.
    #[must_use]
    pub fn cluster_wide(self, kind: (&str, &str), name: &str) -> Option<(usize, &'s Object<'t>)> {
        self.named(kind, None, name).next()
    }

    /// Returns the object at `index` as a workload.
    #[must_use]
    pub fn workload(self, index: usize) -> Option<Workload<'s, 't>> {
        self.set.workload(index)
    }

    /// Returns the node of an object's name, or its root if it has no name.
    #[must_use]
    pub fn name_of(self, object: usize) -> End<'t> {
        let root = self.set.objects[object].root;
        End {
            object,
            node: root.at("/metadata/name").unwrap_or(root),
        }
    }

    /// Returns every object whose image, chart or kind identifies a role, in set order.
    #[must_use]
    pub fn roles(self) -> &'s [(usize, WorkloadRole)] {
        self.index.roles.get_or_init(|| roles::roles_of(self.set))
    }

    /// Returns whether the object has one of these roles.
    #[must_use]
    pub fn has_role(self, object: usize, roles: &[WorkloadRole]) -> bool {
        let all = self.roles();
        let first = all.partition_point(|(index, _)| *index < object);
        let mut own = all[first..]
            .iter()
            .take_while(|(index, _)| *index == object);
        own.any(|(_, role)| roles.contains(role))
    }

    /// Returns the objects that have a role.
    pub fn with_role(self, role: WorkloadRole) -> impl Iterator<Item = usize> {
        let all = self.roles().iter();
        all.filter(move |(_, other)| *other == role)
            .map(|(index, _)| *index)
    }
}

/// Returns whether two objects might be in the same namespace. An unset namespace matches any.
#[must_use]
pub fn may_share_namespace(one: Option<&str>, other: Option<&str>) -> bool {
    one.is_none() || other.is_none() || one == other
}

/// Every object by kind and name.
fn names(set: &ObjectSet<'_>) -> HashIndex {
    let objects = set.indexed();
    let named = objects.filter(|(_, object)| !object.name.is_empty());
    HashIndex::new(named.map(|(index, object)| {
        let key: (&str, &str) = (&object.kind, &object.name);
        (index, object.namespace.as_deref(), key)
    }))
}

/// The text under a key.
fn text<'t>(node: Node<'t>, key: &str) -> Option<Cow<'t, str>> {
    node.get(key).map(Node::text)
}

/// The items of the list under a key.
fn items<'t>(node: Node<'t>, list: &str) -> impl Iterator<Item = Node<'t>> + use<'t> {
    node.items_at(list)
}
