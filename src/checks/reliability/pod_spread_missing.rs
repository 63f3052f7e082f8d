//! Replicas that may all land on one node.

use super::scale::{Scale, scale};
use super::spread::{is_spread, repulsions};
use crate::rule::{Anchor, WorkloadContext, label_in};

pub(crate) fn check(context: &WorkloadContext) {
    together(context);
    let terms = repulsions(context.pod);
    for term in terms.filter(|term| term.get("topologyKey").is_none()) {
        let mark = Anchor::missing(term, "topologyKey");
        let message = "this term does not say apart in what, and keeps no pods apart";
        context.report(mark, message).case("topology");
    }
}

fn together(context: &WorkloadContext) -> Option<()> {
    let workload = context.workload;
    let least = context.params.number("min-replicas")?;
    // Without a number, an autoscaler elsewhere may decide. Whoever wrote a constraint thought of it.
    let may_grow = context.pod.spec.get("topologySpreadConstraints").is_none();
    let is_asked = |scale: &Scale<'_>| scale.least >= least || scale.end.is_none() && may_grow;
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
    if scale.least < least {
        let message = format!(
            "nothing keeps the pods of `{}` on different nodes, once there are more",
            context.name()
        );
        context.report(mark, message).case("unscaled").possible();
        return None;
    }
    let label = scale.end.map(|end| {
        let words = format!("{} pods", scale.least);
        label_in(context, end.object, end.node, words)
    });
    let message = format!(
        "nothing keeps the {} pods of `{}` on different nodes",
        scale.least,
        context.name()
    );
    context.report(mark, message).labels(label);
    Some(())
}
