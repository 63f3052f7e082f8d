//! Reads topology spread constraints and pod anti-affinity.

use std::borrow::Cow;

use seaworthy_base::value::placeholder;
use seaworthy_model::{ObjectSet, PodSpec, Program, Selector, Workload, select_all};
use seaworthy_yaml::{Kind, Node};

/// Whether a spread constraint or any anti-affinity separates the workload's own pods in an accepted topology.
pub(super) fn is_spread(workload: Workload<'_, '_>, counts: impl Fn(&str) -> bool) -> bool {
    let pod = workload.pod;
    let namespace = workload.object.namespace.as_deref();
    let affinity = anti_affinity_terms(pod).filter(|term| reaches(*term, namespace));
    let mut terms = pod
        .spec
        .items_at("topologySpreadConstraints")
        .chain(affinity);
    is_open(pod.spec)
        || terms.any(|term| {
            let key = term.text_at("topologyKey");
            key.is_some_and(|key| counts(&key) || placeholder::is_placeholder(&key))
                && selects(pod, term.get("labelSelector"))
        })
}

/// Maximum number of scheduler configurations to check.
const MAX_SCHEDULERS: usize = 16;

/// Whether the scheduler has default constraints that spread pods across nodes:
/// <https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/#cluster-level-default-constraints>.
pub(super) fn is_spread_by_default(set: &ObjectSet) -> bool {
    let components = set.components().iter();
    let schedulers = components.filter(|component| component.program == Program::Scheduler);
    let keys = schedulers.take(MAX_SCHEDULERS).flat_map(|scheduler| {
        let constraints = "/profiles/*/pluginConfig/*/args/defaultConstraints/*/topologyKey";
        select_all(scheduler.place, constraints)
    });
    let mut keys = keys.map(Node::text);
    keys.any(|key| key == "kubernetes.io/hostname")
}

/// The terms of a pod's anti-affinity, required ones first.
pub(super) fn anti_affinity_terms<'t>(pod: &PodSpec<'t>) -> impl Iterator<Item = Node<'t>> {
    let affinity = pod.spec.at("/affinity/podAntiAffinity");
    affinity.into_iter().flat_map(|affinity| {
        let required = affinity.items_at("requiredDuringSchedulingIgnoredDuringExecution");
        let preferred = affinity.items_at("preferredDuringSchedulingIgnoredDuringExecution");
        required.chain(preferred.filter_map(|term| term.get("podAffinityTerm")))
    })
}

/// Whether a term applies to this namespace, which is the default.
fn reaches(term: Node, namespace: Option<&str>) -> bool {
    let mut named = term.items_at("namespaces").peekable();
    let is_own = |one: Node| {
        let name = one.text();
        namespace.is_none_or(|own| own == name) || placeholder::is_placeholder(&name)
    };
    named.peek().is_none() || term.get("namespaceSelector").is_some() || named.any(is_own)
}

/// Whether a selector matches the pod, or might because of unknown values.
pub(super) fn selects(pod: &PodSpec, selector: Option<Node>) -> bool {
    let Some(node) = selector else {
        return false;
    };
    let label = |key: &str| label(pod, key);
    Selector::new(Some(node)).is_none_or(|selector| selector.matches(label)) || has_unknown(node)
}

/// A label as written in the pod's template.
fn label<'t>(pod: &PodSpec<'t>, key: &str) -> Option<Cow<'t, str>> {
    let labels = pod.labels()?;
    labels.get(key).map(Node::text)
}

/// Labels that controllers add to pods at run time.
const GIVEN: &[&str] = &[
    "apps.kubernetes.io/pod-index",
    "batch.kubernetes.io/controller-uid",
    "batch.kubernetes.io/job-completion-index",
    "batch.kubernetes.io/job-name",
    "controller-revision-hash",
    "controller-uid",
    "job-name",
    "pod-template-generation",
    "pod-template-hash",
    "statefulset.kubernetes.io/pod-name",
];

/// Whether a selector has a placeholder or a run-time label.
fn has_unknown(selector: Node) -> bool {
    let is_given = |key: &str| GIVEN.contains(&key) || placeholder::is_placeholder(key);
    let mut labels = selector.entries_at("matchLabels");
    let mut expressions = selector.items_at("matchExpressions");
    labels.any(|value| {
        let key = value.key_text().unwrap_or_default();
        is_given(&key) || placeholder::is_placeholder(&value.text())
    }) || expressions.any(|it| it.get("key").is_some_and(|key| is_given(&key.text())))
}

/// Whether these fields are filled in before they are applied.
fn is_open(spec: Node) -> bool {
    let is_scalar = |field: &str| {
        let node = spec.get(field);
        node.is_some_and(|node| node.kind() == Kind::Scalar)
    };
    is_scalar("affinity") || is_scalar("topologySpreadConstraints")
}
