//! Decides whether a referenced object that is not in the set is really missing.

use std::borrow::Cow;

use rustc_hash::FxHashSet;
use seaworthy_base::budget::{MAX_COMPARED, MAX_COMPARED_EACH};
use seaworthy_base::value::{near, placeholder};
use seaworthy_yaml::Node;

use super::index::HashIndex;
use super::{Graph, is_gitops_kind, may_share_namespace, pods, products};
use crate::{Object, ObjectSet, WorkloadRole};

/// The kind under which [`Graph::existing`] lists the hosts of object stores. A finding about such a host needs it to exist.
pub const OBJECT_STORE_HOST: &str = "object store host";

/// The kind under which the hosts that are served with TLS are listed. The name `*` stands for all hosts.
pub const TLS_HOST: &str = "TLS host";

/// The identity of a referenced object.
#[derive(Clone, Copy, Debug)]
pub struct ObjectRef<'w> {
    /// Empty for the core group.
    pub group: &'w str,
    /// `ConfigMap`.
    pub kind: &'w str,
    /// `None` for any.
    pub namespace: Option<&'w str>,
    /// Its name.
    pub name: &'w str,
}

impl<'w> ObjectRef<'w> {
    /// The object with this group and kind, namespace and name.
    #[must_use]
    pub fn new(
        (group, kind): (&'w str, &'w str),
        namespace: Option<&'w str>,
        name: &'w str,
    ) -> Self {
        Self {
            group,
            kind,
            namespace,
            name,
        }
    }
}

/// The evidence that a referenced object is missing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MissingReason {
    /// The object at this index has almost the same name.
    Misspelled(usize),
    /// The object at this index has the name, but in another namespace.
    Elsewhere(usize),
    /// The set contains every object of its cluster.
    Complete,
    /// Flux or Argo CD manages the cluster from this set, and nothing else creates objects of this kind.
    Managed,
    /// The set contains this other object of the same kind and namespace.
    Outlier(usize),
    /// The object might be defined elsewhere.
    Unknown,
}

/// The indexes for missing objects.
#[derive(Debug)]
pub(super) struct ObjectLookup {
    by_kind: HashIndex,
    /// The objects created at run time, by kind and name.
    products: HashIndex,
    /// Custom resources by name. Their controllers might create objects with that name as a prefix.
    makers: HashIndex,
    /// Objects whose controllers create objects with unknown names, by the namespace in which they do.
    creators: HashIndex,
    /// Whether a kustomization of the set changes its objects before they are applied.
    is_patched: bool,
    /// Whether a document is unreadable, so it might define the missing object.
    has_unknown_objects: bool,
    /// The words in the `kubectl patch` commands of Jobs.
    patched_words: FxHashSet<String>,
}

impl<'s, 't> Graph<'s, 't> {
    /// Returns the evidence that an object is missing; `None` if it is in the set, created at run time, or declared as external.
    #[must_use]
    pub fn absence(self, wanted: ObjectRef<'_>) -> Option<MissingReason> {
        if self.is_defined(wanted) || self.is_made(wanted) {
            return None;
        }
        let kind = (wanted.group, wanted.kind);
        let mut like = self.of_kind(kind, wanted.namespace).take(MAX_COMPARED);
        if let Some((index, _)) = like.find(|(_, other)| near::is_typo(wanted.name, &other.name)) {
            return Some(MissingReason::Misspelled(index));
        }
        let is_gitops = is_gitops_kind(wanted.group, wanted.kind);
        if self.is_undecided(wanted) || is_gitops && self.is_hinted_at(wanted) {
            return Some(MissingReason::Unknown);
        }
        if let Some(index) = self.namesake(wanted) {
            return Some(MissingReason::Elsewhere(index));
        }
        let proof = self.proof_of_absence(wanted.namespace, self.witness(wanted));
        Some(match self.of_kind(kind, None).next() {
            _ if proof == MissingReason::Complete => proof,
            _ if is_gitops && self.has_all_of(wanted) => MissingReason::Managed,
            Some((other, _)) if wanted.kind == "Namespace" && !self.has_unknown_objects() => {
                MissingReason::Outlier(other)
            }
            _ => proof,
        })
    }

    /// Whether the object is in the set, comes with every cluster, or is declared as external.
    pub(super) fn is_defined(self, wanted: ObjectRef<'_>) -> bool {
        let mut named = self.named((wanted.group, wanted.kind), wanted.namespace, wanted.name);
        named.next().is_some()
            || products::is_given(wanted.kind, wanted.name)
            || self.is_external(wanted)
    }

    /// Whether a patch or a variable could give an object of the set the wanted name.
    pub(super) fn is_undecided(self, wanted: ObjectRef<'_>) -> bool {
        let might_be_it = |other: &Object| {
            placeholder::is_placeholder(&other.name)
                && other.namespace.as_deref().is_none_or(|own| {
                    Some(own) == wanted.namespace || placeholder::is_placeholder(own)
                })
        };
        let others = self.of_kind((wanted.group, wanted.kind), None);
        self.is_patched()
            || others
                .take(MAX_COMPARED)
                .any(|(_, other)| might_be_it(other))
    }

    /// The objects whose controllers create objects with unknown names in the namespace.
    pub(super) fn creators(self, namespace: Option<&str>) -> impl Iterator<Item = usize> + use<'s> {
        self.lookup().creators.find(namespace, ())
    }

    /// Returns the name that a missing object's name is a typo of, and the object that defines or creates it.
    ///
    /// Unlike [`Self::absence`], this does not assume that a custom resource creates the objects that are named after it.
    #[must_use]
    pub fn similar_name(self, wanted: ObjectRef<'_>) -> Option<(usize, Cow<'t, str>)> {
        let ObjectRef {
            group,
            kind,
            namespace,
            name,
        } = wanted;
        if self.is_defined(wanted) || self.lookup().products.count(namespace, (kind, name)) > 0 {
            return None;
        }
        let defined = self
            .of_kind((group, kind), namespace)
            .map(|(index, it)| (index, it.name.clone()));
        let creators = products::SECRET_CREATORS
            .iter()
            .filter(|_| kind == "Secret");
        let creators = creators.flat_map(|kind| self.of_kind(*kind, namespace));
        let created = creators
            .filter_map(|(index, it)| Some((index, products::object_products(it).pop()?.1)));
        defined
            .chain(created)
            .take(MAX_COMPARED)
            .find(|(_, other)| near::is_typo(name, other))
    }

    /// Decides for all rules whether something that is not in the set can be reported as not found.
    ///
    /// The set must be complete: the configuration says so, or `witness`, an object of the same sort, shows that such objects are
    /// defined here. In addition, nothing outside the files must be able to create it in `namespace`. The pipeline later withdraws the
    /// proof if another set or a script of the project could create it.
    #[must_use]
    pub fn proof_of_absence(
        self,
        namespace: Option<&str>,
        witness: Option<usize>,
    ) -> MissingReason {
        if self.has_unknown_objects() || self.lookup().creators.count(namespace, ()) > 0 {
            MissingReason::Unknown
        } else if self.set.cluster.complete {
            MissingReason::Complete
        } else {
            witness.map_or(MissingReason::Unknown, MissingReason::Outlier)
        }
    }

    /// Whether only this release could create the object that `name` refers to, because the name contains that of the release.
    ///
    /// That is not certain if an operator runs in the namespace, or if a role of the chart lets a pod create such objects.
    #[must_use]
    pub fn is_own_name(self, (index, name): (usize, Node<'t>), wanted: ObjectRef<'_>) -> bool {
        let (source, span) = (self.set.objects[index].source, name.span());
        let names = &self.set.release_names;
        let next = names
            .get(names.partition_point(|at| (at.source, at.span.start) < (source, span.start)));
        let may_create = |rule: Node<'_>| {
            let lists = |field, word: &str| {
                rule.items_at(field)
                    .any(|item| item.text() == "*" || item.text() == word)
            };
            lists("verbs", "create")
                && lists("resources", &format!("{}s", wanted.kind.to_lowercase()))
        };
        let roles = ["Role", "ClusterRole"]
            .into_iter()
            .flat_map(|kind| self.of_kind(("rbac.authorization.k8s.io", kind), None));
        next.is_some_and(|at| at.source == source && span.contains(at.span))
            && self.proof_of_absence(wanted.namespace, Some(index)) != MissingReason::Unknown
            && !roles
                .take(MAX_COMPARED_EACH)
                .flat_map(|(_, role)| role.root.items_at("rules"))
                .any(may_create)
    }

    /// Whether the configuration declares the set to be the whole cluster, and all of it could be read.
    #[must_use]
    pub fn is_complete(self) -> bool {
        self.set.cluster.complete && !self.has_unknown_objects()
    }

    /// The namespaces in which operators and releases of the set create objects that no file shows; `None` is any namespace.
    pub fn open_namespaces(self) -> impl Iterator<Item = Option<Cow<'t, str>>> {
        self.set.objects.iter().filter_map(products::open_namespace)
    }

    /// Returns the object that is known to create the wanted object.
    #[must_use]
    pub fn maker(self, wanted: ObjectRef<'_>) -> Option<usize> {
        let products = &self.lookup().products;
        let mut makers = products.find(wanted.namespace, (wanted.kind, wanted.name));
        // The output of a kustomization's generators has no object index.
        makers.find(|&index| {
            let object = self.set.objects.get(index);
            object.is_some_and(|object| {
                may_share_namespace(object.namespace.as_deref(), wanted.namespace)
                    && products::object_products(object)
                        .iter()
                        .any(|(kind, name)| *kind == wanted.kind && name == wanted.name)
            })
        })
    }

    /// Visits every object that the set contains or creates, with the manifest that defines it. Pods are visited once per label
    /// ([`pods_with`]), because other sets look them up that way.
    pub fn existing(self, mut visit_with: impl FnMut(ObjectRef<'_>, Option<&Object<'_>>)) {
        for object in &self.set.objects {
            // kustomize also gives a namespace to custom resources that have none.
            let namespace = object.namespace.as_deref();
            let own = namespace.filter(|_| !object.is_cluster_scoped());
            let kind = (object.intended_group(), &*object.kind);
            visit_with(ObjectRef::new(kind, own, &object.name), Some(object));
            for (kind, name) in products::object_products(object) {
                let namespace = namespace.filter(|_| kind != "Namespace");
                visit_with(ObjectRef::new(("", kind), namespace, &name), Some(object));
            }
        }
        let mut visit = |object: ObjectRef<'_>| visit_with(object, None);
        for workload in self.set.workloads() {
            for label in pods::labels(workload) {
                visit(ObjectRef::new(
                    ("", "Pod"),
                    workload.object.namespace.as_deref(),
                    &pods_with(&label.0, &label.1),
                ));
            }
        }
        for host in self.tls_hosts() {
            visit(ObjectRef::new(("", TLS_HOST), None, host));
        }
        let stores = self
            .with_role(WorkloadRole::ObjectStore)
            .filter_map(|index| self.workload(index));
        for address in stores.flat_map(|store| self.addresses(store)) {
            visit(ObjectRef::new(("", OBJECT_STORE_HOST), None, &address.host));
        }
        for (_, document) in &self.set.documents {
            for (kind, name) in products::kustomization_products(*document) {
                visit(ObjectRef::new(("", kind), None, &name));
            }
        }
    }

    /// Returns the objects of a group and kind in the namespace.
    pub fn of_kind<'w>(
        self,
        (group, kind): (&'w str, &'w str),
        namespace: Option<&'w str>,
    ) -> impl Iterator<Item = (usize, &'s Object<'t>)> + use<'s, 't, 'w> {
        let by_kind = &self.lookup().by_kind;
        let found = by_kind.find(namespace, (group, kind));
        let objects = found.map(move |index| (index, &self.set.objects[index]));
        objects.filter(move |(_, object)| {
            object.is(group, kind) && may_share_namespace(object.namespace.as_deref(), namespace)
        })
    }

    /// Returns whether any object is patched or added before the set is applied.
    #[must_use]
    pub fn is_patched(self) -> bool {
        self.set.is_unbuilt || self.lookup().is_patched
    }

    /// Returns whether the object at `index` might be patched or gain siblings.
    #[must_use]
    pub fn is_patched_at(self, index: usize) -> bool {
        self.set.is_changed(index) || self.lookup().is_patched
    }

    /// Returns whether a document of the set is unreadable.
    #[must_use]
    pub(crate) fn has_unknown_objects(self) -> bool {
        self.set.has_gap || self.lookup().has_unknown_objects
    }

    /// Whether a Job runs `kubectl patch` with this key, so that a Secret or ConfigMap can get it at run time.
    #[must_use]
    pub fn is_set_by_job(self, key: &str) -> bool {
        self.lookup().patched_words.contains(key)
    }

    /// An object of the group, kind and namespace, which shows that such objects are defined in the set.
    ///
    /// A release shares its namespace with other releases, and cluster-scoped objects come from installers and providers. There,
    /// only a very similar name is evidence.
    pub(super) fn witness(self, wanted: ObjectRef<'_>) -> Option<usize> {
        let mut like = self
            .of_kind((wanted.group, wanted.kind), wanted.namespace)
            .take(MAX_COMPARED);
        let is_similar = |name: &str| {
            (6..64).contains(&name.len()) && near::within(wanted.name, [name], 1).is_some()
        };
        let found = like.find(|(_, other)| {
            let is_shared = other.template.is_some() || other.is_cluster_scoped();
            other.namespace.as_deref() == wanted.namespace
                && (!is_shared || is_similar(&other.name))
        });
        found.map(|(index, _)| index)
    }

    fn is_external(self, wanted: ObjectRef<'_>) -> bool {
        let mut all = self.set.cluster.external.iter();
        all.any(|external| external.is_of(wanted.kind, wanted.namespace, wanted.name))
    }

    /// Returns whether an object of the set creates the wanted object, or a custom resource's name is a dash-separated prefix of
    /// its name.
    #[must_use]
    pub fn is_made(self, wanted: ObjectRef<'_>) -> bool {
        let lookup = self.lookup();
        let is_maker = |name: &str| match wanted.group {
            group if !is_gitops_kind(group, wanted.kind) => {
                lookup.makers.count(wanted.namespace, name) > 0
            }
            // An object cannot deploy its own source or project.
            "source.toolkit.fluxcd.io" | "argoproj.io" => false,
            _ => self.is_unread_deployer(name),
        };
        let dashes = wanted.name.match_indices('-').map(|(at, _)| at);
        let mut stems = dashes.chain([wanted.name.len()]);
        lookup
            .products
            .count(wanted.namespace, (wanted.kind, wanted.name))
            > 0
            || stems.any(|end| is_maker(&wanted.name[..end]))
    }

    /// Returns the objects that are known to create an object of this kind and name.
    pub(crate) fn makers_of<'w>(
        self,
        kind: &'static str,
        namespace: Option<&'w str>,
        name: &'w str,
    ) -> impl Iterator<Item = usize> + use<'s, 't, 'w> {
        let products = &self.lookup().products;
        let found = products.find(namespace, (kind, name));
        found.filter(move |&index| {
            let Some(maker) = self.set.objects.get(index) else {
                return false;
            };
            let mut made = products::object_products(maker).into_iter();
            may_share_namespace(maker.namespace.as_deref(), namespace)
                && made.any(|(other, made)| other == kind && made == name)
        })
    }

    fn lookup(self) -> &'s ObjectLookup {
        let lookup = &self.index.lookup;
        lookup.get_or_init(|| ObjectLookup::of(self.set))
    }
}

/// Returns the name for pods that are identified by a label: `app=web`.
#[must_use]
pub fn pods_with(key: &str, value: &str) -> String {
    [key, "=", value].concat()
}

impl ObjectLookup {
    fn of(set: &ObjectSet<'_>) -> Self {
        let objects = || set.indexed();
        let by_kind = objects().map(|(index, object)| {
            let key: (&str, &str) = (object.intended_group(), &object.kind);
            (index, object.namespace.as_deref(), key)
        });
        let mut made: Vec<(usize, Option<&str>, products::CreatedObject<'_>)> = Vec::new();
        for (index, object) in objects() {
            let namespace = object.namespace.as_deref();
            let products = products::object_products(object).into_iter();
            made.extend(products.map(|product| (index, namespace, product)));
        }
        for (_, document) in &set.documents {
            let products = products::kustomization_products(*document).into_iter();
            made.extend(products.map(|product| (0, None, product)));
        }
        let makers = objects().filter(|(_, object)| products::may_make_anything(object));
        let mut roots = set
            .documents
            .iter()
            .filter_map(|(_, document)| document.root());
        let creators = objects()
            .filter_map(|(index, object)| Some((index, products::open_namespace(object)?)));
        let creators: Vec<_> = creators.collect();
        Self {
            creators: HashIndex::new(
                creators
                    .iter()
                    .map(|(index, namespace)| (*index, namespace.as_deref(), ())),
            ),
            is_patched: roots.any(products::patches),
            has_unknown_objects: set
                .documents
                .iter()
                .any(|(_, document)| document.error().is_some()),
            patched_words: patched_words(set),
            by_kind: HashIndex::new(by_kind),
            products: HashIndex::new(made.into_iter()),
            makers: HashIndex::new(
                makers.map(|(index, maker)| (index, maker.namespace.as_deref(), &*maker.name)),
            ),
        }
    }
}

fn patched_words(set: &ObjectSet) -> FxHashSet<String> {
    let mut words = FxHashSet::default();
    for job in set
        .objects
        .iter()
        .filter(|object| object.is("batch", "Job"))
    {
        for rest in job.root.raw().split("kubectl patch ").skip(1) {
            let lines = rest.lines().take_while(|line| line.ends_with('\\')).count() + 1;
            let command = rest
                .lines()
                .take(lines)
                .flat_map(|line| line.split(['"', '\'', '\\', '/']));
            words.extend(command.map(str::to_owned));
        }
    }
    words
}
