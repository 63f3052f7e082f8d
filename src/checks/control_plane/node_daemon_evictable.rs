//! Daemons without which a node is none: network, Services, volumes, names.

use super::taints::{Taint, taints};
use crate::finding::Violation;
use crate::manifest::{ObjectSet, Workload, WorkloadRole};
use crate::rule::{Anchor, Params, of_case, violation_in};
use crate::yaml::Node;

pub(super) fn check(set: &ObjectSet<'_>, _: Params<'_>, out: &mut Vec<Violation>) {
    let graph = set.graph();
    let taints = taints(set);
    let mut seen = None;
    for &(index, role) in graph.roles() {
        let Some(daemon) = graph.workload(index).filter(|_| seen != Some(index)) else {
            continue;
        };
        let Some(work) = work_of(role, daemon) else {
            continue;
        };
        seen = Some(index);
        judge(set, daemon, &work, &taints, out);
    }
}

/// What nodes need a daemon for.
struct Work {
    /// What a node lacks without it.
    what: &'static str,
    /// Whether every node needs it, whatever its taints.
    is_everywhere: bool,
}

fn work_of(role: WorkloadRole, daemon: Workload<'_, '_>) -> Option<Work> {
    if !daemon.object.is("apps", "DaemonSet") {
        return None;
    }
    let (what, is_everywhere) = match role {
        WorkloadRole::Network => ("network", true),
        WorkloadRole::KubeProxy => ("Services", true),
        WorkloadRole::ClusterDns => ("names", true),
        WorkloadRole::Storage if daemon.pod.is_storage_driver() => ("volumes", true),
        WorkloadRole::ImageMirror => ("images", false),
        WorkloadRole::LoadBalancer => ("addresses of load balancers", false),
        _ => return None,
    };
    Some(Work {
        what,
        is_everywhere,
    })
}

/// How many taints are asked whether a daemon tolerates them.
const MOST_TAINTS: usize = 256;

fn judge<'t>(
    set: &ObjectSet<'t>,
    daemon: Workload<'_, 't>,
    work: &Work,
    taints: &[Taint<'t>],
    out: &mut Vec<Violation>,
) {
    let (what, pod) = (work.what, daemon.pod.spec);
    let case = |case, mark, message| of_case(case, violation_in(set, daemon.index, mark, message));
    let lacks = |field| Anchor::Missing { parent: pod, field };
    if pod.get("priorityClassName").is_none() {
        let message = format!("a full node evicts this daemon, and has no {what} then");
        out.push(case("priority", lacks("priorityClassName"), message));
    }
    if work.is_everywhere && !tolerates_all(pod) {
        let message =
            format!("tainted nodes have no {what}: this daemon does not tolerate all taints");
        let mut taints = taints.iter().take(MOST_TAINTS);
        let missed = taints.find(|taint| taint.keeps_off(pod));
        let label = missed.map(|taint| taint.spot.label("these nodes are without it"));
        out.push(Violation {
            labels: label.into_iter().collect(),
            ..case("toleration", lacks("tolerations"), message)
        });
    }
    let most = daemon
        .object
        .root
        .at("/spec/updateStrategy/rollingUpdate/maxUnavailable");
    let percent = most.and_then(|most| most.text().strip_suffix('%')?.parse::<u32>().ok());
    if let (true, Some(most), Some(percent)) = (work.is_everywhere, most, percent)
        && percent > 50
    {
        let message =
            format!("an update takes the {what} of {percent} % of the nodes away at once");
        out.push(case("update", Anchor::Value(most), message));
    }
}

/// Whether a toleration is for every `NoSchedule` taint.
fn tolerates_all(pod: Node<'_>) -> bool {
    let tolerations = pod.get("tolerations").into_iter().flat_map(Node::items);
    let text = |node: Node<'_>, key: &str| node.get(key).map(|value| value.text().into_owned());
    tolerations.into_iter().any(|toleration| {
        let effect = text(toleration, "effect").unwrap_or_default();
        text(toleration, "operator").as_deref() == Some("Exists")
            && text(toleration, "key").unwrap_or_default().is_empty()
            && matches!(&*effect, "" | "NoSchedule")
    })
}
