//! Ceph clusters without disruption budgets.

use seaworthy_engine::{Anchor, SetContext};

use super::rook::clusters;

pub(crate) fn check(context: &SetContext) {
    let clusters = clusters(context);
    if clusters.is_empty() {
        return;
    }
    let has_own = context.objects.iter().any(|object| {
        object.is("policy", "PodDisruptionBudget") && object.root.raw().contains("rook-ceph-osd")
    });
    for (index, cluster) in clusters {
        let management = cluster.spec.get("disruptionManagement");
        let managed = management.and_then(|it| it.get("managePodBudgets"));
        let is_off = match managed {
            Some(managed) => managed.as_bool() == Some(false),
            None => !cluster.has_defaults,
        };
        if has_own || !is_off {
            continue;
        }
        let mark = match management {
            Some(management) => Anchor::field(management, "managePodBudgets"),
            None => Anchor::missing(cluster.spec, "disruptionManagement"),
        };
        let name = &cluster.name;
        let message =
            format!("Ceph cluster `{name}` has no disruption budgets to pace node drains");
        let is_single = context.cluster.nodes == Some(1);
        context.report((index, mark), message).case(if is_single {
            "only-node"
        } else {
            "drained"
        });
    }
}
