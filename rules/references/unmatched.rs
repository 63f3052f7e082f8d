//! Shared reporting for selectors that match no pods.

use seaworthy_base::finding::Severity;
use seaworthy_base::value::placeholder;
use seaworthy_engine::{ObjectContext, ViolationBuilder};
use seaworthy_model::Selector;
use seaworthy_model::graph::{MissingReason, NearMiss, ObjectRef, pods_with};
use seaworthy_yaml::Node;

use super::missing::name_of;

/// Labels that controllers add to pods at run time.
///
/// Sources: <https://kubernetes.io/docs/reference/labels-annotations-taints/>, CloudNativePG, Strimzi, Elastic Cloud on
/// Kubernetes, Rook, Vault, Patroni and Kubebuilder's examples.
const RUN_TIME_LABELS: &[&str] = &[
    "app.kubernetes.io/managed-by",
    "apps.kubernetes.io/pod-index",
    "batch.kubernetes.io/job-completion-index",
    "batch.kubernetes.io/job-name",
    "controller-revision-hash",
    "controller-uid",
    "job-name",
    "mgr_role",
    "pod-template-generation",
    "pod-template-hash",
    "rollouts-pod-template-hash",
    "spilo-role",
    "statefulset.kubernetes.io/pod-name",
    "vault-active",
];

/// The same, by the group of the operator.
const RUN_TIME_GROUPS: &[&str] = &[
    "cnpg.io/",
    "k8s.elastic.co/",
    "mongodb.com/",
    "percona.com/",
    "postgres-operator.crunchydata.com/",
    "serving.knative.dev/",
    "strimzi.io/",
    "zalan.do/",
];

/// Reports the selector at `node` unless it might match a pod.
///
/// `map` is the mapping with the required labels.
pub(super) fn unmatched<'c, 't>(
    context: &'c ObjectContext<'_, 't>,
    node: Node<'t>,
    map: Option<Node<'t>>,
    selector: &Selector<'t>,
) -> Option<ViolationBuilder<'c>> {
    let object = context.object;
    let graph = context.graph();
    let namespace = object.namespace.as_deref();
    if is_open(selector) || !graph.selects_none(selector, namespace) {
        return None;
    }
    if let Some(near) = graph.nearly_selected(selector, namespace) {
        return Some(misspelled(context, node, map, near));
    }
    // Another set can have the pods, or pods with nearly this label.
    let label = graph.unknown_label(selector, namespace);
    let pods = label.map(|(key, value)| {
        name_of(ObjectRef::new(
            ("", "Pod"),
            namespace,
            &pods_with(key, value),
        ))
    });
    let message = format!("{object} selects no pods in the checked files");
    let diagnostic = context
        .report(node, message)
        .severity(Severity::Warning)
        .absent(pods);
    let witness = graph
        .first_workload_in(namespace)
        .map(|workload| workload.index);
    let is_proven = graph.proof_of_absence(namespace, witness) != MissingReason::Unknown
        && !graph.makes_pods()
        && !graph.is_patched_at(context.index);
    let Some(witness) = witness.filter(|_| is_proven) else {
        return Some(
            diagnostic
                .case("possible")
                .possible()
                .info_if(label.is_none()),
        );
    };
    // A chart often keeps the Service of a component that is disabled.
    let is_rendered = object.template.is_some();
    let case = if is_rendered { "component-off" } else { "pods" };
    let diagnostic = diagnostic.case(case).likely().info_if(is_rendered);
    Some(diagnostic.label(context.name_of(witness), "other pods in this namespace"))
}

fn misspelled<'c>(
    context: &'c ObjectContext,
    node: Node,
    map: Option<Node>,
    near: NearMiss,
) -> ViolationBuilder<'c> {
    let key = near.label.key_text().unwrap_or_default();
    let own = near.label.text();
    let asked = map.and_then(|map| map.get(&key)).unwrap_or(node);
    let workload = near.workload.object;
    let message = format!(
        "{} selects `{key}: {}`; did you mean `{own}`?",
        context.object,
        asked.text()
    );
    context
        .report(asked, message)
        .case("near-miss")
        .likely()
        .label(
            (near.workload.index, near.label),
            format!("the pods of {} `{}`", workload.kind, workload.name),
        )
        .help(format!(
            "select the label that the pods have: `{key}: {own}`"
        ))
}

/// Whether the selector has a placeholder or a run-time label.
pub(super) fn is_open(selector: &Selector) -> bool {
    let is_added = |key: &str| {
        RUN_TIME_LABELS.contains(&key) || RUN_TIME_GROUPS.iter().any(|group| key.contains(group))
    };
    // `$(name)` is a variable of kustomize.
    let is_unknown = |text: &str| text.contains("$(") || placeholder::is_placeholder(text);
    selector.keys().any(|key| is_added(key) || is_unknown(key)) || selector.values().any(is_unknown)
}
