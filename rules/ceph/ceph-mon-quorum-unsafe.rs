//! Ceph monitors that lose quorum after one failure.

use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_yaml::Node;

use super::rook::cluster;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let cluster = cluster(context.object)?;
    // A single-node cluster has no alternative.
    let is_one_node = context.cluster.nodes == Some(1);
    if let Some(count) = cluster.spec.at("/mon/count") {
        let stretched = cluster.spec.at("/mon/stretchCluster");
        check_count(context, count, stretched, is_one_node);
    }
    if let Some(several) = cluster.spec.flag_at("/mon/allowMultiplePerNode", true) {
        let name = &cluster.name;
        let message = format!("monitors of `{name}` can share a node and fail together");
        context
            .report(several, message)
            .case("same-node")
            .info_if(is_one_node);
    }
    Some(())
}

fn check_count(
    context: &ObjectContext,
    node: Node,
    stretched: Option<Node>,
    is_one_node: bool,
) -> Option<()> {
    let count = node.as_i64()?;
    let label =
        stretched.map(|stretched| context.label(Anchor::Key(stretched), "stretch mode set here"));
    let object = context.object;
    let (case, message) = match count {
        // The operator's default.
        0 => return None,
        1 | 2 => (
            "too-few",
            format!(
                "{} has only {}, so one failure stops all storage",
                context.object,
                describe(count)
            ),
        ),
        3 if stretched.is_some() => (
            "stretched-three",
            format!("{object} stretches over two sites with only one monitor in each"),
        ),
        5 => return None,
        _ if stretched.is_some() => (
            "stretched",
            format!("{object} has {count} monitors, but a stretch cluster needs 3 or 5"),
        ),
        _ if count % 2 == 0 => (
            "even",
            format!(
                "{} has {count} monitors, which is only as fault tolerant as {}",
                context.object,
                count - 1
            ),
        ),
        _ => return None,
    };
    context
        .report(node, message)
        .case(case)
        .labels(label)
        .info_if(is_one_node);
    Some(())
}

fn describe(count: i64) -> &'static str {
    if count == 1 {
        "1 monitor"
    } else {
        "2 monitors"
    }
}
