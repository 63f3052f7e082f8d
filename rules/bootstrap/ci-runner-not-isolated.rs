//! Builds that share nodes or a namespace with applications.

use rustc_hash::FxHashMap;
use seaworthy_base::budget::MAX_COMPARED_EACH;
use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::{ClusterRole, Object, ObjectSet, Workload, WorkloadRole};
use seaworthy_yaml::Node;

use super::ci;
use crate::control_plane::{Taint, taints};

pub(crate) fn check(context: &SetContext) {
    let graph = context.graph();
    let runners: Vec<_> = (0..context.objects.len())
        .filter(|&index| {
            is_runner(context, index) || graph.has_role(index, &[WorkloadRole::CiRunner])
        })
        .collect();
    if runners.is_empty() {
        return;
    }
    let applications = ci::applications(context);
    let mut by_namespace: FxHashMap<_, Vec<_>> = FxHashMap::default();
    for application in &applications {
        let namespace = application.object.namespace.as_deref();
        by_namespace.entry(namespace).or_default().push(application);
    }
    let pods = runners.iter();
    let pods: Vec<_> = pods
        .map(|&runner| ci::pod_of_builds(&context.objects[runner], context.workload(runner)))
        .collect();
    let unused = unused(context, &pods);
    for (runner, pod) in runners.into_iter().zip(pods) {
        let object = &context.objects[runner];
        if pod.is_some_and(is_isolated) {
            continue;
        }
        if let (Some(taint), Some(_)) = (&unused, pod) {
            beside_own_nodes(context, runner, pod, taint);
            continue;
        }
        let near = by_namespace.get(&object.namespace.as_deref());
        let mut near = near.into_iter().flatten().take(MAX_COMPARED_EACH);
        let beside = near.find(|application| is_beside(object, application));
        match beside {
            Some(application) => {
                in_namespace(context, runner, pod, **application);
            }
            None => {
                on_nodes(context, runner, pod, &applications);
            }
        }
    }
}

/// Words that identify build nodes.
const BUILDS: &[&str] = &[
    "actions",
    "arc",
    "build",
    "builder",
    "builders",
    "builds",
    "buildkite",
    "ci",
    "cicd",
    "drone",
    "gitlab",
    "jenkins",
    "runner",
    "runners",
    "tekton",
    "woodpecker",
];

/// Returns the taint of build nodes if no runner tolerates it.
fn unused<'t>(set: &ObjectSet<'t>, pods: &[Option<Node<'t>>]) -> Option<Taint<'t>> {
    let is_for_builds = |taint: &Taint| {
        let mut words = [&*taint.key, &*taint.value]
            .into_iter()
            .flat_map(|text| text.split(|c: char| !c.is_alphanumeric()));
        words.any(|word| BUILDS.contains(&word))
    };
    let mut taints = taints(set).into_iter().filter(is_for_builds);
    taints.find(|taint| pods.iter().flatten().all(|pod| taint.repels(*pod)))
}

fn beside_own_nodes<'t>(
    context: &SetContext<'_, 't>,
    runner: usize,
    pod: Option<Node<'t>>,
    taint: &Taint<'t>,
) {
    let (object, key) = (&context.objects[runner], &taint.key);
    let message = format!("{object} does not tolerate the build node taint `{key}`");
    context
        .report((runner, mark(context, runner, pod)), message)
        .case("taint")
        .label(taint.spot, "build nodes defined here");
}

fn is_runner(set: &ObjectSet, index: usize) -> bool {
    let workload = set.workload(index);
    let is_long = workload.is_none_or(|workload| workload.is_long_running());
    let part = ci::part(&set.objects[index], workload);
    is_long && matches!(part, Some(WorkloadRole::CiRunner | WorkloadRole::Builder))
}

/// Whether an unrelated application is in the runner's namespace.
fn is_beside(runner: &Object, application: &Workload) -> bool {
    let other = application.object;
    runner.namespace.is_some() && !ci::are_one_program(runner, other)
}

fn in_namespace<'t>(
    context: &SetContext<'_, 't>,
    runner: usize,
    pod: Option<Node<'t>>,
    application: Workload,
) {
    let object = &context.objects[runner];
    let namespace = object.namespace.as_deref().unwrap_or_default();
    let message = format!(
        "{} shares namespace `{namespace}` with {}",
        context.objects[runner], application.object
    );
    context
        .report((runner, mark(context, runner, pod)), message)
        .case("namespace")
        .label(
            context.name_of(application.index),
            "application defined here",
        )
        .likely();
}

/// Reports shared nodes in a production or complete cluster.
fn on_nodes<'t>(
    context: &SetContext<'_, 't>,
    runner: usize,
    pod: Option<Node<'t>>,
    applications: &[Workload],
) -> Option<()> {
    let cluster = &context.cluster;
    let is_known = cluster.complete && cluster.role.is_none();
    let is_for_users = cluster.role == Some(ClusterRole::Production);
    let application = applications.first().filter(|_| is_known || is_for_users)?;
    // The pod settings might come from values that are defined elsewhere.
    pod?;
    let object = &context.objects[runner];
    let message = format!("{object} can run builds on the same nodes as applications");
    context
        .report((runner, mark(context, runner, pod)), message)
        .case("nodes")
        .label(
            context.name_of(application.index),
            "application defined here",
        )
        .likely();
    Some(())
}

/// Returns the location of the missing toleration, or else of the missing selector.
fn mark<'t>(set: &ObjectSet<'t>, runner: usize, pod: Option<Node<'t>>) -> Anchor<'static, 't> {
    match pod {
        Some(parent) => Anchor::missing(
            parent,
            match tolerates(parent) {
                true => "nodeSelector",
                false => "tolerations",
            },
        ),
        None => Anchor::Value(set.graph().name_of(runner).node),
    }
}

/// Labels that every node has, by the end of their prefix.
const COMMON: &[&str] = &["kubernetes.io", "k8s.io"];

fn is_own(key: &str) -> bool {
    let prefix = key.split_once('/').map_or("", |(prefix, _)| prefix);
    !COMMON.iter().any(|common| prefix.ends_with(common))
}

/// Whether the pods both select and tolerate dedicated nodes.
fn is_isolated(pod: Node) -> bool {
    let mut keys = pod.entries_at("nodeSelector").filter_map(Node::key_text);
    let expressions = pod.items_at(
        "/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms",
    );
    let expressions = expressions.filter_map(|term| term.get("matchExpressions"));
    let mut affinity = expressions
        .flat_map(Node::items)
        .filter_map(|expression| expression.get("key"));
    let chooses = keys.any(|key| is_own(&key)) || affinity.any(|key| is_own(&key.text()));
    chooses && tolerates(pod)
}

fn tolerates(pod: Node) -> bool {
    let tolerations = pod.items_at("tolerations");
    let mut keys = tolerations.filter_map(|toleration| toleration.get("key"));
    keys.any(|key| is_own(&key.text()))
}
