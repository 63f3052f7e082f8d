//! Single-node claims that several pods share.

use rustc_hash::FxHashMap;
use seaworthy_base::finding::Severity;
use seaworthy_engine::{Anchor, SetContext, label_in};
use seaworthy_model::Workload;
use seaworthy_model::graph::{ClaimUse, End};
use seaworthy_yaml::Node;

use super::one_node::{is_on_file_server, is_on_one_node, is_one_pod, one_node_modes};

pub(crate) fn check(context: &SetContext) {
    let graph = context.graph();
    let mut first: FxHashMap<usize, (usize, End<'_>)> = FxHashMap::default();
    for used in graph.claim_uses() {
        let Some(shared) = SharedClaim::of(context, used) else {
            continue;
        };
        if let Some(several) = replica_source(context, shared.workload) {
            shared.violation(several);
        } else if is_one(shared.workload) {
            match first.get(&shared.claim) {
                None => {
                    first.insert(shared.claim, (shared.workload.index, shared.name));
                }
                Some(&(other, name)) if other != shared.workload.index => {
                    shared.check_other_workload(other, name);
                }
                Some(_) => {}
            }
        }
    }
}

/// A single-node claim and a workload that mounts it.
struct SharedClaim<'s, 't> {
    context: &'s SetContext<'s, 't>,
    workload: Workload<'s, 't>,
    used: &'s ClaimUse<'t>,
    /// The claim's index in the set.
    claim: usize,
    /// The `claimName`.
    name: End<'t>,
    modes: Node<'t>,
}

/// The reason for having several pods.
enum ReplicaSource<'t> {
    Replicas(i64, Node<'t>),
    DaemonSet,
    Autoscaled(i64, End<'t>),
}

fn replica_source<'s, 't>(
    context: &'s SetContext<'s, 't>,
    workload: Workload<'s, 't>,
) -> Option<ReplicaSource<'t>> {
    let object = workload.object;
    if object.is("apps", "DaemonSet") {
        return Some(ReplicaSource::DaemonSet);
    }
    let mut scalers = context.graph().autoscalers_of(workload);
    if let Some((object, node)) = scalers.find_map(|scaler| Some((scaler.index, scaler.most()?))) {
        let most = node.as_i64().filter(|most| *most > 1)?;
        return Some(ReplicaSource::Autoscaled(most, End { object, node }));
    }
    let replicas = context.objects[workload.index].root.at("/spec/replicas")?;
    let count = replicas.as_i64().filter(|count| *count > 1)?;
    Some(ReplicaSource::Replicas(count, replicas))
}

/// Whether the workload has one long-running pod.
fn is_one(workload: Workload) -> bool {
    let replicas = workload.object.root.at("/spec/replicas");
    workload.is_long_running() && replicas.is_none_or(|count| count.as_i64() == Some(1))
}

impl<'s, 't> SharedClaim<'s, 't> {
    fn of(context: &'s SetContext<'s, 't>, used: &'s ClaimUse<'t>) -> Option<Self> {
        let claim = used.claim.filter(|_| !is_on_file_server(context, used))?;
        let edge = claim.edge?;
        let workload = context.workload(used.user)?;
        Some(Self {
            context,
            workload,
            used,
            claim: claim.object,
            name: edge.from,
            modes: one_node_modes(claim).filter(|_| workload.is_long_running())?,
        })
    }

    fn violation(&self, several: ReplicaSource<'t>) {
        let (context, index) = (self.context, self.workload.index);
        let (subject_text, claim) = (&self.workload.object.name, self.name.node.text());
        let (case, mark, subject_text) = match &several {
            ReplicaSource::Replicas(count, node) => (
                "replicas",
                Anchor::Value(*node),
                format!("{count} pods of `{subject_text}`"),
            ),
            ReplicaSource::DaemonSet => (
                "daemon-set",
                Anchor::Value(self.name.node),
                format!("the pods of `{subject_text}` on all nodes"),
            ),
            ReplicaSource::Autoscaled(count, _) => (
                "autoscaled",
                Anchor::Value(self.name.node),
                format!("up to {count} pods of `{subject_text}`"),
            ),
        };
        let is_one_pod = is_one_pod(self.modes);
        let what = match is_one_pod {
            true => "only one pod can mount",
            false => "only one node can mount",
        };
        let mut labels = vec![self.modes_label(what)];
        match several {
            ReplicaSource::Replicas(..) => labels.insert(
                0,
                label_in(context, index, self.name.node, "claim used here"),
            ),
            ReplicaSource::Autoscaled(_, End { object, node }) => {
                labels.push(label_in(context, object, node, "autoscaler maximum"))
            }
            ReplicaSource::DaemonSet => {}
        }
        let is_minor = !is_one_pod && is_on_one_node(context, self.workload, self.used);
        let message = format!("{subject_text} share claim `{claim}`, which {what}");
        context
            .report((index, mark), message)
            .case(case)
            .severity(is_minor.then_some(Severity::Warning))
            .labels(labels);
    }

    /// Another workload mounts the same claim.
    fn check_other_workload(&self, other: usize, name: End<'t>) {
        let (context, claim) = (self.context, self.name.node.text());
        let message = format!(
            "`{}` and `{}` share claim `{claim}`, which only one node can mount",
            context.objects[other].name, self.workload.object.name
        );
        let words = format!("also mounted by `{}`", context.objects[other].name);
        context
            .report((self.workload.index, self.name.node), message)
            .case("two-workloads")
            .label((other, name.node), words)
            .labels([self.modes_label("only one node can mount")]);
    }

    fn modes_label(&self, words: &str) -> seaworthy_base::finding::Label {
        label_in(self.context, self.claim, self.modes, words)
    }
}
