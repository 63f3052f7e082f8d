//! Sets of objects that are applied together.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use rustc_hash::FxHashMap;
use seaworthy_api::validation::Invalid;
use seaworthy_api::{CustomKinds, Fault, FaultKind, OperatorKind, SchemaLookup, Validation};
use seaworthy_base::span::SourceId;
use seaworthy_yaml::{Document, Node};

use super::change::Comparison;
use super::component::{self, Component, ComponentViews};
use super::graph::{Graph, GraphIndex};
use super::{Cluster, Object, PodSpec, Workload};

/// The objects that are applied together to one cluster: a rendered chart, a built overlay, or a directory.
#[derive(Debug, Default)]
pub struct ObjectSet<'t> {
    /// Every document with its source, including documents with syntax errors.
    pub documents: Vec<(SourceId, Document<'t>)>,
    /// The objects, in source order.
    pub objects: Vec<Object<'t>>,
    /// Facts about the cluster.
    pub cluster: Cluster,
    /// Whether the objects are those of a kustomization that could not be built.
    pub is_unbuilt: bool,
    /// Whether Flux or Argo CD deploys other parts of the project, but nothing of this set.
    pub is_undeployed: bool,
    /// The sources that are patches.
    pub patches: Vec<SourceId>,
    /// The sources that are values files of a chart or a kustomization. Sorted.
    pub values_files: Vec<SourceId>,
    /// The texts that were rendered. Sorted.
    pub rendered: Vec<SourceId>,
    /// The places at which the template of a chart printed the name of its release. Sorted.
    pub release_names: Vec<seaworthy_base::span::Location>,
    /// The texts whose objects can differ in the cluster, because of values or patches that are not known here.
    pub partial: Vec<SourceId>,
    /// The index of the GitOps object that applies each source.
    pub appliers: FxHashMap<SourceId, usize>,
    /// Whether a part of the set could not be read or rendered, such as a remote base. Nothing is then provably absent.
    pub has_gap: bool,
    /// Why objects might be missing, by the index of the object that deploys them; `None` for the files of the set itself.
    pub incomplete: FxHashMap<Option<usize>, String>,
    pub(super) comparison: OnceLock<Box<Comparison<'t>>>,
    /// The CRDs of the whole run, including other sets.
    pub custom: Arc<CustomKinds>,
    /// The components as declarative rules see them.
    pub component_views: Option<&'t ComponentViews>,
    /// The pods of each object, computed on first use.
    pods: OnceLock<Vec<Vec<PodSpec<'t>>>>,
    /// LimitRange indexes by namespace (empty if unset), computed on first use.
    limit_ranges: OnceLock<FxHashMap<Cow<'t, str>, Vec<usize>>>,
    /// The API server's errors for each object, computed on first use.
    verdicts: OnceLock<Vec<Validation<'t>>>,
    /// The control-plane components, computed on first use.
    components: OnceLock<Vec<Component<'t>>>,
    index: GraphIndex<'t>,
    over_budget: Mutex<BTreeMap<SourceId, String>>,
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

    /// Returns a copy that has only the objects whose indexes `keeps` accepts.
    #[must_use]
    pub fn subset(&self, keeps: impl Fn(usize) -> bool) -> Self {
        let kept: Vec<_> = (0..self.objects.len())
            .filter(|&index| keeps(index))
            .collect();
        let moved = |index: &usize| kept.binary_search(index).ok();
        let appliers = self
            .appliers
            .iter()
            .filter_map(|(source, index)| Some((*source, moved(index)?)));
        let incomplete = self
            .incomplete
            .iter()
            .map(|(index, why)| (index.as_ref().and_then(moved), why.clone()));
        Self {
            documents: self.documents.clone(),
            objects: kept
                .iter()
                .map(|&index| self.objects[index].clone())
                .collect(),
            is_unbuilt: self.is_unbuilt,
            patches: self.patches.clone(),
            rendered: self.rendered.clone(),
            release_names: self.release_names.clone(),
            partial: self.partial.clone(),
            appliers: appliers.collect(),
            has_gap: self.has_gap,
            incomplete: incomplete.collect(),
            custom: self.custom.clone(),
            ..Self::of(self.cluster.clone())
        }
    }

    /// Returns the readable documents without a kind, such as node configurations and inventories.
    pub fn plain_documents(&self) -> impl Iterator<Item = (SourceId, Node<'t>)> {
        let documents = self.documents.iter();
        let read = documents.filter(|(_, document)| document.error().is_none());
        let roots = read.filter_map(|(source, document)| Some((*source, document.root()?)));
        roots.filter(|(_, root)| root.get("kind").is_none())
    }

    /// Returns whether the cluster, or a step that was not built, modifies the object at `index` or adds to it.
    #[must_use]
    pub fn is_changed(&self, index: usize) -> bool {
        self.is_unbuilt
            || self
                .objects
                .get(index)
                .is_some_and(|object| self.partial.contains(&object.source) || is_merged(object))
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

    /// Returns the object at `index` as a workload, if it starts pods.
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

    /// Returns the schema problems of the object at `index`; none for an unknown kind.
    #[must_use]
    pub fn faults(&self, index: usize) -> &[Fault<'t>] {
        let verdict = self.verdict(index);
        verdict.map_or(&[], |verdict| &verdict.faults)
    }

    /// Returns the validation errors of the object at `index`.
    #[must_use]
    pub fn refusals(&self, index: usize) -> &[Invalid<'t>] {
        let verdict = self.verdict(index);
        verdict.map_or(&[], |verdict| &verdict.refusals)
    }

    /// Objects added after the first call are not seen.
    fn verdict(&self, index: usize) -> Option<&Validation<'t>> {
        let all = self.objects.iter().map(|object| self.validate(object));
        self.verdicts.get_or_init(|| all.collect()).get(index)
    }

    fn validate(&self, object: &Object<'t>) -> Validation<'t> {
        let minor = self.cluster.minor();
        let (root, api_version, kind) = (object.root, &object.api_version, &object.kind);
        let mut verdict = seaworthy_api::verdict(root, api_version, kind, minor);
        if seaworthy_api::served(api_version, kind, minor).is_none() {
            verdict.faults = match (self.operator_kind(object), &*self.json_schema(object)) {
                (Some(known), _) => known.faults(root, minor),
                (None, SchemaLookup::Schema(_, schema)) => {
                    seaworthy_api::json_schema_faults(schema, root)
                }
                (None, _) => self.crds(object).faults(root, api_version, kind, minor),
            };
        }
        if verdict
            .faults
            .iter()
            .any(|fault| matches!(fault.problem, FaultKind::OverBudget))
        {
            self.add_over_budget(object.source, format!("the schema of `{kind}`"));
        }
        // SOPS removes this field on decryption: <https://github.com/getsops/sops#encryption-protocol>.
        let sops = root.get("sops").filter(|sops| sops.get("mac").is_some());
        let is_sops = |fault: &Fault<'_>| sops.is_some_and(|sops| fault.node.id() == sops.id());
        verdict.faults.retain(|fault| !is_sops(fault));
        verdict
    }

    /// Returns the object's source once for each CEL rule that could not be evaluated. Empty if validation did not run.
    pub fn not_evaluated(&self) -> impl Iterator<Item = SourceId> {
        let verdicts = self.verdicts.get().into_iter().flatten();
        let objects = self.objects.iter().zip(verdicts);
        objects.flat_map(|(object, verdict)| {
            let unknown = verdict.faults.iter().map(|fault| &fault.problem);
            let unknown = unknown.filter(|problem| matches!(problem, FaultKind::NotEvaluated));
            unknown.map(|_| object.source)
        })
    }

    /// Records that a check of a text ran out of its budget. `what` names the check, such as ``rule `acme-owner` ``.
    pub fn add_over_budget(&self, source: SourceId, what: String) {
        let mut all = self
            .over_budget
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        all.entry(source).or_insert(what);
    }

    /// Takes each text that was not checked completely so far, with the first check that ran out.
    pub fn take_over_budget(&self) -> BTreeMap<SourceId, String> {
        std::mem::take(
            &mut self
                .over_budget
                .lock()
                .unwrap_or_else(PoisonError::into_inner),
        )
    }

    /// Returns all control-plane and node components. Objects added after the first call are not seen.
    pub fn components(&self) -> &[Component<'t>] {
        self.components
            .get_or_init(|| component::components_of(self))
    }

    /// Every instance of one component.
    pub fn components_of(&self, program: super::Program) -> impl Iterator<Item = &Component<'t>> {
        self.components()
            .iter()
            .filter(move |it| it.program == program)
    }

    /// Every object, with its index.
    pub fn indexed(&self) -> impl Iterator<Item = (usize, &Object<'t>)> + Clone {
        self.objects.iter().enumerate()
    }

    /// Every object of one kind, with its index. The core group is `""`.
    pub fn of_kind(
        &self,
        group: &'static str,
        kind: &'static str,
    ) -> impl Iterator<Item = (usize, &Object<'t>)> + Clone {
        self.indexed().filter(move |(_, it)| it.is(group, kind))
    }

    /// Returns the graph of references. The objects must not change after the first call.
    #[must_use]
    pub fn graph(&self) -> Graph<'_, 't> {
        Graph::new(self, &self.index)
    }

    /// Returns whether two objects are certainly applied together. Files in one directory might be alternatives.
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
        seaworthy_api::version_range(&object.api_version, &object.kind).is_some()
            || self.defines(object)
            || self.operator_kind(object).is_some()
            || matches!(*self.json_schema(object), SchemaLookup::Schema(..))
    }

    /// Returns the built-in operator schema that applies to the object. Any CRD or JSON Schema for its kind takes precedence.
    #[must_use]
    pub fn operator_kind(&self, object: &Object<'t>) -> Option<&'static OperatorKind> {
        object.operator_kind.filter(|_| {
            !self.has_crd(object) && matches!(*self.json_schema(object), SchemaLookup::Nowhere)
        })
    }

    /// Looks up the JSON Schema of the object in `--schema-location`, unless Kubernetes or a CRD defines its kind.
    #[must_use]
    pub fn json_schema(&self, object: &Object<'t>) -> Arc<SchemaLookup> {
        let (api_version, kind) = (&object.api_version, &object.kind);
        if seaworthy_api::version_range(api_version, kind).is_some() || self.defines(object) {
            return Arc::new(SchemaLookup::Nowhere);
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
    pub(super) fn crds(&self, object: &Object<'t>) -> &CustomKinds {
        let named = &self.cluster.schemas.crds;
        if named.declares(object.group(), &object.kind)
            && !self.custom.defines(&object.api_version, &object.kind)
        {
            named
        } else {
            &self.custom
        }
    }

    /// Returns the kind in a CRD that the object's kind is a typo of.
    #[must_use]
    pub fn similar_kind(&self, object: &Object<'t>) -> Option<&str> {
        let mut all = [&*self.custom, &self.cluster.schemas.crds].into_iter();
        all.find_map(|crds| crds.nearly(&object.api_version, &object.kind))
    }

    /// Returns the CRD's warning if the object's API version is deprecated.
    #[must_use]
    pub fn deprecation(&self, object: &Object<'t>) -> Option<&str> {
        self.crds(object)
            .deprecation(&object.api_version, &object.kind)
    }

    /// Returns another API version in which a CRD serves the object's kind.
    #[must_use]
    pub fn defines_in(&self, object: &Object<'t>) -> Option<&str> {
        self.crds(object)
            .served_in(&object.api_version, &object.kind)
    }

    /// Returns whether a CRD serves the object's API version and kind.
    #[must_use]
    pub fn defines(&self, object: &Object<'t>) -> bool {
        self.crds(object).defines(&object.api_version, &object.kind)
    }
}

/// Whether Flux merges the object into one that exists: <https://fluxcd.io/flux/components/kustomize/kustomizations/#kustomizetoolkitfluxcdiossa>.
fn is_merged(object: &Object<'_>) -> bool {
    object
        .annotation("kustomize.toolkit.fluxcd.io/ssa")
        .is_some_and(|mode| mode.eq_ignore_ascii_case("merge"))
}
