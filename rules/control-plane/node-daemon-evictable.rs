//! Critical node daemons that can be evicted or miss nodes.

use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::{Workload, WorkloadRole};
use seaworthy_yaml::Node;

use super::taints::{Taint, taints};

pub(crate) fn check(context: &SetContext) {
    let graph = context.graph();
    let taints = taints(context);
    let mut seen = None;
    for &(index, role) in graph.roles() {
        let Some(daemon) = graph.workload(index).filter(|_| seen != Some(index)) else {
            continue;
        };
        let Some(function) = node_function(role, daemon) else {
            continue;
        };
        seen = Some(index);
        evaluate(context, daemon, &function, &taints);
    }
}

/// The function that a daemon provides to its node.
struct NodeFunction {
    /// Its name in messages.
    what: &'static str,
    /// Whether every node needs it, whatever its taints.
    is_everywhere: bool,
}

fn node_function(role: WorkloadRole, daemon: Workload) -> Option<NodeFunction> {
    if !daemon.object.is("apps", "DaemonSet") {
        return None;
    }
    let (what, is_everywhere) = match role {
        WorkloadRole::Network => ("networking", true),
        WorkloadRole::KubeProxy => ("Service routing", true),
        WorkloadRole::ClusterDns => ("DNS", true),
        WorkloadRole::Storage if daemon.pod.is_storage_driver() => ("volumes", true),
        WorkloadRole::ImageMirror => ("images", false),
        WorkloadRole::LoadBalancer => ("load balancing", false),
        _ => return None,
    };
    Some(NodeFunction {
        what,
        is_everywhere,
    })
}

/// Maximum number of taints to check per daemon.
const MAX_TAINTS: usize = 256;

fn evaluate<'t>(
    context: &SetContext<'_, 't>,
    daemon: Workload<'_, 't>,
    function: &NodeFunction,
    taints: &[Taint<'t>],
) {
    let (what, pod) = (function.what, daemon.pod.spec);
    let case = |case, mark, message| context.report((daemon.index, mark), message).case(case);
    let lacks = |field| Anchor::missing(pod, field);
    if pod.get("priorityClassName").is_none() {
        let object = &daemon.object;
        let message = format!("{object} provides {what} but has no priority class");
        case("priority", lacks("priorityClassName"), message);
    }
    if function.is_everywhere && !tolerates_all(pod) {
        let object = &daemon.object;
        let message = format!("{object} provides {what} but does not tolerate all taints");
        let mut taints = taints.iter().take(MAX_TAINTS);
        let missed = taints.find(|taint| taint.repels(pod));
        let label = missed.map(|taint| taint.spot.label("taint set here"));
        case("toleration", lacks("tolerations"), message).labels(label);
    }
    let most = daemon
        .object
        .root
        .at("/spec/updateStrategy/rollingUpdate/maxUnavailable");
    let percent = most.and_then(|most| most.text().strip_suffix('%')?.parse::<u32>().ok());
    if let (true, Some(most), Some(percent)) = (function.is_everywhere, most, percent)
        && percent > 50
    {
        let object = &daemon.object;
        let message = format!("{object} interrupts {what} on {percent}% of nodes during updates");
        case("update", Anchor::Value(most), message);
    }
}

/// Whether a toleration is for every `NoSchedule` taint.
fn tolerates_all(pod: Node) -> bool {
    let tolerations = pod.items_at("tolerations");
    let text = |node: Node, key: &str| node.get(key).map(|value| value.text().into_owned());
    tolerations.into_iter().any(|toleration| {
        let effect = text(toleration, "effect").unwrap_or_default();
        text(toleration, "operator").as_deref() == Some("Exists")
            && text(toleration, "key").unwrap_or_default().is_empty()
            && matches!(&*effect, "" | "NoSchedule")
    })
}
