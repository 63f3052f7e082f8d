//! Builds that share nodes, or a namespace, with what serves users.

use rustc_hash::FxHashMap;

use super::ci;
use crate::checks::control_plane::{Taint, taints};
use crate::manifest::{ClusterRole, Object, ObjectSet, Workload, WorkloadRole};
use crate::rule::{Anchor, SetContext};
use crate::yaml::Node;

/// How many applications of a namespace are compared with a runner: the parts of one program are fewer.
const MOST_COMPARED: usize = 64;

pub(crate) fn check(context: &SetContext) {
    let graph = context.graph();
    let runners: Vec<_> = (0..context.objects.len())
        .filter(|&index| is_runner(context, index) || graph.plays(index, &[WorkloadRole::CiRunner]))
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
        let mut near = near.into_iter().flatten().take(MOST_COMPARED);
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

/// Words by which people call the nodes of builds.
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

/// The taint of nodes that a definition keeps for builds, where no runner tolerates it.
fn unused<'t>(set: &ObjectSet<'t>, pods: &[Option<Node<'t>>]) -> Option<Taint<'t>> {
    let is_for_builds = |taint: &Taint<'_>| {
        let mut words = [&*taint.key, &*taint.value]
            .into_iter()
            .flat_map(|text| text.split(|c: char| !c.is_alphanumeric()));
        words.any(|word| BUILDS.contains(&word))
    };
    let mut taints = taints(set).into_iter().filter(is_for_builds);
    taints.find(|taint| pods.iter().flatten().all(|pod| taint.keeps_off(*pod)))
}

fn beside_own_nodes<'t>(
    context: &SetContext<'_, 't>,
    runner: usize,
    pod: Option<Node<'t>>,
    taint: &Taint<'t>,
) {
    let message = format!(
        "builds never run on the nodes that are kept for them: nothing tolerates their taint `{}`",
        taint.key
    );
    context
        .report((runner, mark(context, runner, pod)), message)
        .case("taint")
        .label(taint.spot, "these nodes are for builds");
}

fn is_runner(set: &ObjectSet<'_>, index: usize) -> bool {
    let workload = set.workload(index);
    let is_long = workload.is_none_or(|workload| workload.is_long_running());
    let part = ci::part(&set.objects[index], workload);
    is_long && matches!(part, Some(WorkloadRole::CiRunner | WorkloadRole::Builder))
}

/// An application in the runner's own namespace that is no part of what the runner is.
fn is_beside(runner: &Object<'_>, application: &Workload<'_, '_>) -> bool {
    let other = application.object;
    runner.namespace.is_some() && !ci::are_one_program(runner, other)
}

fn in_namespace<'t>(
    context: &SetContext<'_, 't>,
    runner: usize,
    pod: Option<Node<'t>>,
    application: Workload<'_, '_>,
) {
    let object = &context.objects[runner];
    let namespace = object.namespace.as_deref().unwrap_or_default();
    let message = format!(
        "builds run in namespace `{namespace}`, beside {} `{}`",
        application.object.kind, application.object.name
    );
    context
        .report((runner, mark(context, runner, pod)), message)
        .case("namespace")
        .label(context.name_of(application.index), "this serves requests")
        .likely();
}

/// Where the cluster is for users, or everything of it is known.
fn on_nodes<'t>(
    context: &SetContext<'_, 't>,
    runner: usize,
    pod: Option<Node<'t>>,
    applications: &[Workload<'_, '_>],
) -> Option<()> {
    let cluster = &context.cluster;
    let is_known = cluster.complete && cluster.role.is_none();
    let is_for_users = cluster.role == Some(ClusterRole::Production);
    let application = applications.first().filter(|_| is_known || is_for_users)?;
    // What nobody wrote may be in values that come from elsewhere.
    pod?;
    let message = "builds may be placed on the nodes of everything else";
    context
        .report((runner, mark(context, runner, pod)), message)
        .case("nodes")
        .label(context.name_of(application.index), "as is this")
        .likely();
    Some(())
}

/// What is missing for nodes of their own: a toleration, or else a selector.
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

/// Whether pods are placed on nodes of their own: chosen by a label, and tainted so that others stay away.
fn is_isolated(pod: Node<'_>) -> bool {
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

fn tolerates(pod: Node<'_>) -> bool {
    let tolerations = pod.items_at("tolerations");
    let mut keys = tolerations.filter_map(|toleration| toleration.get("key"));
    keys.any(|key| is_own(&key.text()))
}
