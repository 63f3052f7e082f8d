//! Quorum members that are not spread or have an even count.

use seaworthy_engine::{Anchor, WorkloadContext, label_in};

use super::quorum::{Quorum, quorum};
use super::scale::scale;
use super::spread::{is_spread, is_spread_by_default};

pub(crate) fn check(context: &WorkloadContext) {
    let workload = context.workload;
    if !context.object.is("apps", "StatefulSet") || !workload.is_long_running() {
        return;
    }
    let (Some((Quorum { name, all_vote, .. }, container)), Some(scale)) =
        (quorum(workload), scale(context, workload))
    else {
        return;
    };
    let members = scale.least;
    let likely =
        |case: &str, mark, message: String| context.report(mark, message).case(case).likely();
    let set = context.object.name.as_ref();
    if let Some(end) = scale
        .end
        .filter(|_| *all_vote && members > 1 && members % 2 == 0)
    {
        let (case, message) = if members == 2 {
            let message = format!("{name} `{set}` has 2 members, so a failure of either stops it");
            ("two", message)
        } else {
            let fewer = members - 1;
            let message = format!(
                "{name} `{set}` has {members} members, which is only as fault tolerant as {fewer}"
            );
            ("even", message)
        };
        if end.object == context.index {
            likely(case, Anchor::Value(end.node), message);
        }
    }
    let is_one_node = context.cluster.nodes == Some(1);
    if members < 2 || is_spread(workload, |_| true) || is_one_node {
        return;
    }
    let parent = context.pod.spec;
    let mark = Anchor::missing(parent, "topologySpreadConstraints");
    let message = format!("all {members} members of {name} `{set}` can run on one node");
    let image = container.image;
    let image =
        image.map(|image| label_in(context, context.index, image, format!("{name} runs here")));
    likely("together", mark, message)
        .labels(image)
        .info_if(is_spread_by_default(context));
}
