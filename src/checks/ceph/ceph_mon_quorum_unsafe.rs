//! Monitors that lose their majority with one of them, or with one node.

use super::rook::cluster;
use crate::rule::{Anchor, ObjectContext};
use crate::yaml::Node;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let cluster = cluster(context.object)?;
    // There is nowhere else to run.
    let is_one_node = context.cluster.nodes == Some(1);
    if let Some(count) = cluster.spec.at("/mon/count") {
        let stretched = cluster.spec.at("/mon/stretchCluster");
        of_count(context, count, stretched, is_one_node);
    }
    if let Some(several) = cluster.spec.flag_at("/mon/allowMultiplePerNode", true) {
        let message = format!(
            "monitors of `{}` may share a node, and go down with it together",
            cluster.name
        );
        context
            .report(several, message)
            .case("same-node")
            .info_if(is_one_node);
    }
    Some(())
}

fn of_count<'t>(
    context: &ObjectContext<'_, 't>,
    node: Node<'t>,
    stretched: Option<Node<'t>>,
    is_one_node: bool,
) -> Option<()> {
    let count = node.as_i64()?;
    let label = stretched.map(|stretched| context.label(Anchor::Key(stretched), "over two sites"));
    let (case, message) = match count {
        // The operator's default.
        0 => return None,
        1 | 2 => (
            "too-few",
            format!(
                "with {} there is no majority left when one is gone, and all storage stops",
                words(count)
            ),
        ),
        3 if stretched.is_some() => (
            "stretched-three",
            "with 3 monitors over two sites, a site that is lost leaves one on the other"
                .to_owned(),
        ),
        5 => return None,
        _ if stretched.is_some() => (
            "stretched",
            format!(
                "a cluster over two sites has 3 or 5 monitors, and the operator refuses {count}"
            ),
        ),
        _ if count % 2 == 0 => (
            "even",
            format!(
                "{count} monitors stand the loss of no more than {} do",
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

fn words(count: i64) -> &'static str {
    if count == 1 {
        "1 monitor"
    } else {
        "2 monitors"
    }
}
