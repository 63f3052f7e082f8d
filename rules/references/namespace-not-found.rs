//! Objects that Flux or Argo CD applies without a namespace, or to a missing namespace.

use std::borrow::Cow;
use std::collections::BTreeMap;

use rustc_hash::FxHashSet;
use seaworthy_base::finding::Severity;
use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::change::Deployer;
use seaworthy_model::graph::{MissingReason, ObjectRef};
use seaworthy_model::without_hash;
use seaworthy_yaml::Node;

use super::missing::missing;

/// A repository creates its namespaces if it creates this many for each missing namespace.
const CREATED_FOR_EACH_MISSING: usize = 3;

/// The first place in the output of each deployer that puts an object into a namespace.
type NamespaceUses<'t> = BTreeMap<Cow<'t, str>, BTreeMap<usize, (usize, Node<'t>)>>;

pub(crate) fn check(context: &SetContext) {
    if context.appliers.is_empty() {
        return;
    }
    let (mut uses, mut given) = (NamespaceUses::new(), FxHashSet::default());
    for (index, object) in context.indexed() {
        let applier = context.appliers.get(&object.source).copied();
        // The namespace of Flux or Argo CD exists before they do.
        if Deployer::of(index, object).is_some()
            && (object.group() == "argoproj.io" || applier.is_none_or(|it| it == index))
        {
            given.extend(object.namespace.clone());
        }
        let Some(applier) = applier.filter(|_| object.is_namespaced()) else {
            continue;
        };
        unset(context, index, applier);
        for node in namespaces_of(context, index, applier) {
            let places = uses.entry(node.text()).or_default();
            places.entry(applier).or_insert((index, node));
        }
    }
    uses.retain(|name, _| !given.contains(name));
    not_created(context, &uses);
}

/// The namespace of an object, and the target namespace of its chart.
fn namespaces_of<'t>(context: &SetContext<'_, 't>, index: usize, applier: usize) -> Vec<Node<'t>> {
    let object = &context.objects[index];
    let mut pointers = Vec::new();
    // A remote base usually has the namespace of the objects beside it.
    if !context.incomplete.contains_key(&Some(applier)) {
        pointers.push("/metadata/namespace");
    }
    if Deployer::of(index, object).is_some_and(|it| it.is_release() && it.is_local()) {
        pointers.push("/spec/targetNamespace");
    } else if seaworthy_model::chart_name(object).is_some()
        && Deployer::of(index, object).is_some_and(Deployer::is_local)
    {
        pointers.push("/spec/destination/namespace");
    }
    let nodes = pointers.into_iter();
    nodes
        .filter_map(|pointer| object.root.non_empty(pointer))
        .collect()
}

/// Unlike `kubectl`, Flux has no default: <https://fluxcd.io/flux/components/kustomize/kustomizations/#target-namespace>.
fn unset(context: &SetContext, index: usize, applier: usize) -> Option<()> {
    let (object, owner) = (&context.objects[index], &context.objects[applier]);
    // An owner without a namespace is a part of a build that is not known, which can also set its `targetNamespace`.
    let is_refused = object.namespace.is_none()
        && owner.is("kustomize.toolkit.fluxcd.io", "Kustomization")
        && owner.namespace.is_some()
        && owner.root.get("spec")?.get("targetNamespace").is_none()
        && !context.graph().is_patched_at(applier);
    let metadata = object.root.get("metadata").filter(|_| is_refused)?;
    let name = without_hash(&object.name).unwrap_or(&object.name);
    let kind = &object.kind;
    let message = format!("{kind} `{name}` has no namespace, so Flux cannot apply {owner}");
    context
        .report((index, Anchor::missing(metadata, "namespace")), message)
        .case("unset")
        .label(context.name_of(applier), "has no `targetNamespace`");
    Some(())
}

fn not_created<'t>(context: &SetContext<'_, 't>, uses: &NamespaceUses<'t>) {
    let graph = context.graph();
    let wanted = |name| ObjectRef::new(("", "Namespace"), None, name);
    let absent = uses
        .iter()
        .filter_map(|(name, places)| Some((name, places, graph.absence(wanted(name))?)));
    let absent: Vec<_> = absent.collect();
    let creates_others = uses.len() - absent.len() >= CREATED_FOR_EACH_MISSING * absent.len();
    let creates_any = context.of_kind("", "Namespace").next().is_some();
    for (name, places, reason) in absent {
        let has_evidence = creates_others
            || matches!(
                reason,
                MissingReason::Misspelled(_) | MissingReason::Complete
            );
        for &(index, node) in places.values().filter(|_| has_evidence || creates_any) {
            let found = missing(context, index, node, wanted(name));
            let found = found.map(|found| found.severity(Severity::Warning));
            if let Some(found) = found.filter(|_| !has_evidence) {
                found.possible();
            }
        }
    }
}
