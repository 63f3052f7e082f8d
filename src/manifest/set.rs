//! What is applied together to one cluster.

use std::borrow::Cow;
use std::sync::{Arc, OnceLock};

use rustc_hash::FxHashMap;

use super::component::{self, Component, ComponentViews};
use super::graph::{Graph, Index};
use super::{Cluster, Object, PodSpec, Workload};
use crate::schema::validation::Invalid;
use crate::schema::{self, CustomKinds, Fault, Located, OperatorKind, Problem, Verdict};
use crate::span::SourceId;
use crate::yaml::{Document, Node};

/// What is applied together to one cluster: a rendered chart, a built overlay, a directory.
#[derive(Debug, Default)]
pub struct ObjectSet<'t> {
    /// Every document that was read, with the text it stands in; broken ones too.
    pub documents: Vec<(SourceId, Document<'t>)>,
    /// The objects, in the order of their sources and of their place in them.
    pub objects: Vec<Object<'t>>,
    /// What is known of the cluster.
    pub cluster: Cluster,
    /// Whether the objects are those of a kustomization that could not be built.
    pub is_unbuilt: bool,
    /// Texts that hold no objects and change some.
    pub patches: Vec<SourceId>,
    /// The texts that were rendered. Sorted.
    pub rendered: Vec<SourceId>,
    /// The texts whose objects can differ in the cluster, because of values or patches that are not known here.
    pub partial: Vec<SourceId>,
    /// The object that has a text applied, by its place, where a GitOps controller applies it.
    pub bringers: FxHashMap<SourceId, usize>,
    /// Whether a part of the set could not be read or rendered, such as a remote base. Nothing is then provably absent.
    pub has_gap: bool,
    /// The kinds that the whole run defines, other sets too.
    pub custom: Arc<CustomKinds>,
    /// What declared rules see of the components.
    pub component_views: Option<&'t ComponentViews>,
    /// What each object starts, found when first asked for: most rules ask.
    pods: OnceLock<Vec<Vec<PodSpec<'t>>>>,
    /// Places of the LimitRanges by namespace, empty for none, found when first asked for: every container asks.
    limit_ranges: OnceLock<FxHashMap<Cow<'t, str>, Vec<usize>>>,
    /// What the API server says of each object, found when first asked for: several rules tell of it.
    verdicts: OnceLock<Vec<Verdict<'t>>>,
    /// The components of control planes, found when first asked for.
    components: OnceLock<Vec<Component<'t>>>,
    index: Index<'t>,
}

impl<'t> ObjectSet<'t> {
    /// An empty set of this cluster.
    #[must_use]
    pub fn of(cluster: Cluster) -> Self {
        Self {
            cluster,
            ..Self::default()
        }
    }

    /// The root of every document that could be read and has no kind, with its text: the configuration of a node, an inventory.
    pub fn plain_documents(&self) -> impl Iterator<Item = (SourceId, Node<'t>)> {
        let documents = self.documents.iter();
        let read = documents.filter(|(_, document)| document.error().is_none());
        let roots = read.filter_map(|(source, document)| Some((*source, document.root()?)));
        roots.filter(|(_, root)| root.get("kind").is_none())
    }

    /// Whether something that nobody has built changes the object at this place before it is applied, or adds to it.
    #[must_use]
    pub fn is_changed(&self, index: usize) -> bool {
        self.is_unbuilt
            || self
                .objects
                .get(index)
                .is_some_and(|object| self.partial.contains(&object.source))
    }

    /// Whether an object comes from a kustomization or a release, built or not.
    #[must_use]
    pub fn is_rendered(&self, object: &Object<'_>) -> bool {
        self.is_unbuilt || self.rendered.binary_search(&object.source).is_ok()
    }

    /// Every object that starts pods. Objects added after the first call are not seen.
    pub fn workloads(&self) -> impl Iterator<Item = Workload<'_, 't>> {
        (0..self.objects.len()).filter_map(|index| self.workload(index))
    }

    /// What the object at this place starts, if it starts pods.
    #[must_use]
    pub fn workload(&self, index: usize) -> Option<Workload<'_, 't>> {
        self.workloads_at(index).next()
    }

    /// Returns one workload for each pod template of the object at `index`. Only custom resources can have several.
    pub fn workloads_at(&self, index: usize) -> impl Iterator<Item = Workload<'_, 't>> {
        let all = self
            .pods
            .get_or_init(|| self.objects.iter().map(PodSpec::started_by).collect());
        let pods = all.get(index).map_or(&[][..], Vec::as_slice).iter();
        pods.filter_map(move |pod| {
            Some(Workload {
                object: self.objects.get(index)?,
                index,
                pod,
            })
        })
    }

    /// Where the object at this place is not what its kind says; nothing of a kind that is not known.
    #[must_use]
    pub fn faults(&self, index: usize) -> &[Fault<'t>] {
        let verdict = self.verdict(index);
        verdict.map_or(&[], |verdict| &verdict.faults)
    }

    /// What the API server refuses of the object at this place although it can read it.
    #[must_use]
    pub fn refusals(&self, index: usize) -> &[Invalid<'t>] {
        let verdict = self.verdict(index);
        verdict.map_or(&[], |verdict| &verdict.refusals)
    }

    /// Objects added after the first call are not seen.
    fn verdict(&self, index: usize) -> Option<&Verdict<'t>> {
        let all = self.objects.iter().map(|object| self.judged(object));
        self.verdicts.get_or_init(|| all.collect()).get(index)
    }

    fn judged(&self, object: &Object<'t>) -> Verdict<'t> {
        let minor = self.cluster.minor();
        let (root, api_version, kind) = (object.root, &object.api_version, &object.kind);
        let mut verdict = schema::verdict(root, api_version, kind, minor);
        if schema::served(api_version, kind, minor).is_none() {
            verdict.faults = match (self.operator_kind(object), &*self.json_schema(object)) {
                (Some(known), _) => known.faults(root, minor),
                (None, Located::Schema(_, schema)) => schema::json_schema_faults(schema, root),
                (None, _) => self.crds(object).faults(root, api_version, kind, minor),
            };
        }
        // Whoever decrypts the file takes it out: <https://github.com/getsops/sops#encryption-protocol>.
        let sops = root.get("sops").filter(|sops| sops.get("mac").is_some());
        let is_sops = |fault: &Fault<'_>| sops.is_some_and(|sops| fault.node.id() == sops.id());
        verdict.faults.retain(|fault| !is_sops(fault));
        verdict
    }

    /// The text of each object on which a rule of its definition could not be evaluated, once for each rule; none where nobody has asked for
    /// faults.
    pub fn not_judged(&self) -> impl Iterator<Item = SourceId> {
        let verdicts = self.verdicts.get().into_iter().flatten();
        let objects = self.objects.iter().zip(verdicts);
        objects.flat_map(|(object, verdict)| {
            let unknown = verdict.faults.iter().map(|fault| &fault.problem);
            let unknown = unknown.filter(|problem| matches!(problem, Problem::NotJudged));
            unknown.map(|_| object.source)
        })
    }

    /// Every component of a control plane or node, with what it is told. Objects added after the first call are not seen.
    pub fn components(&self) -> &[Component<'t>] {
        self.components.get_or_init(|| component::of_set(self))
    }

    /// Which objects name each other. Found on first use: the objects do not change afterwards.
    #[must_use]
    pub fn graph(&self) -> Graph<'_, 't> {
        Graph::new(self, &self.index)
    }

    /// Whether the objects at two places are meant to run side by side; files of one folder may be ways to do the same.
    #[must_use]
    pub fn are_together(&self, one: usize, other: usize) -> bool {
        let source = |index: usize| self.objects.get(index).map(|object| object.source);
        self.cluster.complete || source(one) == source(other)
    }

    /// The LimitRanges of a namespace. Objects added after the first call are not seen.
    pub(super) fn limit_ranges(
        &self,
        namespace: Option<&str>,
    ) -> impl Iterator<Item = &Object<'t>> {
        let find = || {
            let mut found: FxHashMap<_, Vec<usize>> = FxHashMap::default();
            let objects = self.objects.iter().enumerate();
            for (index, object) in objects.filter(|(_, object)| object.is("", "LimitRange")) {
                let namespace = object.namespace.clone().unwrap_or_default();
                found.entry(namespace).or_default().push(index);
            }
            found
        };
        let by_namespace = self.limit_ranges.get_or_init(find);
        let places = by_namespace.get(namespace.unwrap_or_default());
        places
            .into_iter()
            .flatten()
            .filter_map(|&index| self.objects.get(index))
    }

    /// Returns whether any schema describes the object's kind.
    #[must_use]
    pub fn is_described(&self, object: &Object<'t>) -> bool {
        schema::life_of(&object.api_version, &object.kind).is_some()
            || self.defines(object)
            || self.operator_kind(object).is_some()
            || matches!(*self.json_schema(object), Located::Schema(..))
    }

    /// Returns the built-in operator schema that applies to the object. Any CRD or JSON Schema for its kind takes precedence.
    #[must_use]
    pub fn operator_kind(&self, object: &Object<'t>) -> Option<&'static OperatorKind> {
        object.operator_kind.filter(|_| {
            !self.has_crd(object) && matches!(*self.json_schema(object), Located::Nowhere)
        })
    }

    /// Looks up the JSON Schema of the object in `--schema-location`, unless Kubernetes or a CRD defines its kind.
    #[must_use]
    pub fn json_schema(&self, object: &Object<'t>) -> Arc<Located> {
        let (api_version, kind) = (&object.api_version, &object.kind);
        if schema::life_of(api_version, kind).is_some() || self.defines(object) {
            return Arc::new(Located::Nowhere);
        }
        let version = self.cluster.is_pinned().then(|| self.cluster.newest());
        self.cluster.schemas.find(api_version, kind, version)
    }

    /// Returns whether there is a CRD for the object's kind, in any version.
    #[must_use]
    pub fn has_crd(&self, object: &Object<'t>) -> bool {
        self.crds(object).declares(object.group(), &object.kind)
    }

    /// Returns the CRDs that apply to the object: those of the checked files take precedence over those of `--schema-location`.
    fn crds(&self, object: &Object<'t>) -> &CustomKinds {
        let named = &self.cluster.schemas.crds;
        if named.declares(object.group(), &object.kind)
            && !self.custom.defines(&object.api_version, &object.kind)
        {
            named
        } else {
            &self.custom
        }
    }

    /// The kind that is meant by the object's, where the run defines one so like it that this one is misspelled.
    #[must_use]
    pub fn nearly_defines(&self, object: &Object<'t>) -> Option<&str> {
        let mut all = [&*self.custom, &self.cluster.schemas.crds].into_iter();
        all.find_map(|crds| crds.nearly(&object.api_version, &object.kind))
    }

    /// What the definition says of the object's own API version, where it is deprecated.
    #[must_use]
    pub fn deprecation(&self, object: &Object<'t>) -> Option<&str> {
        self.crds(object)
            .deprecation(&object.api_version, &object.kind)
    }

    /// Another API version in which the run defines the object's kind.
    #[must_use]
    pub fn defines_in(&self, object: &Object<'t>) -> Option<&str> {
        self.crds(object)
            .served_in(&object.api_version, &object.kind)
    }

    /// Whether a definition in the run serves the object's own API version and kind.
    #[must_use]
    pub fn defines(&self, object: &Object<'t>) -> bool {
        self.crds(object).defines(&object.api_version, &object.kind)
    }
}
