//! Replicas that can all run on one node.

use seaworthy_engine::{Anchor, WorkloadContext, label_in};

use super::scale::{Scale, scale};
use super::spread::{anti_affinity_terms, is_spread};

pub(crate) fn check(context: &WorkloadContext) {
    together(context);
    let terms = anti_affinity_terms(context.pod);
    let object = context.object;
    for term in terms.filter(|term| term.get("topologyKey").is_none()) {
        let mark = Anchor::missing(term, "topologyKey");
        let message = format!("{object} has a placement term without `topologyKey`");
        context.report(mark, message).case("topology");
    }
}

fn together(context: &WorkloadContext) -> Option<()> {
    let workload = context.workload;
    let least = context.params.number("min-replicas")?;
    // Without `replicas`, an autoscaler elsewhere might add pods. Any constraint shows that spreading was considered.
    let may_grow = context.pod.spec.get("topologySpreadConstraints").is_none();
    let is_asked = |scale: &Scale| scale.least >= least || scale.end.is_none() && may_grow;
    let scale = scale(context, workload).filter(is_asked);
    let is_one_node = context.cluster.nodes == Some(1);
    let counts = |key: &str| {
        context
            .params
            .strings("topology-keys")
            .any(|known| known == key)
    };
    let is_out = is_one_node || is_spread(workload, counts) || !workload.is_long_running();
    let scale = scale.filter(|_| !is_out)?;
    let mark = Anchor::missing(context.pod.spec, "topologySpreadConstraints");
    let object = context.object;
    if scale.least < least {
        let message = format!("replicas of {object} can share one node if it is scaled up");
        context.report(mark, message).case("unscaled").possible();
        return None;
    }
    let label = scale.end.map(|end| {
        let words = format!("{} pods", scale.least);
        label_in(context, end.object, end.node, words)
    });
    let least = &scale.least;
    let message = format!("all {least} replicas of {object} can run on one node");
    context.report(mark, message).labels(label);
    Some(())
}
