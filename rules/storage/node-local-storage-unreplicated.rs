//! Important data that is stored on only one node.

use std::collections::BTreeMap;

use seaworthy_engine::SetContext;
use seaworthy_model::graph::{ClaimUse, StorageClass};
use seaworthy_model::{ObjectSet, VolumeTrait};
use seaworthy_yaml::Node;

use super::important_data::{ClassUse, DATA_STORE_ROLES, labels, members, subject_text, uses_by};
use super::one_node::is_of;

pub(crate) fn check(context: &SetContext) {
    let mut by_name: BTreeMap<&str, Vec<ClassUse<'_, '_>>> = BTreeMap::new();
    for used in uses_by(context, DATA_STORE_ROLES) {
        let is_one = members(context, used).is_some_and(|count| count <= 1)
            && runs_on_one_pod(context, used);
        if let Some(class) = used.class.as_ref().filter(|_| is_one)
            && (is_of(class, VolumeTrait::NodeLocal) || has_one_replica(context, class))
        {
            by_name.entry(&class.name).or_default().push((used, class));
        }
    }
    for (name, uses) in by_name {
        let Some((_, class)) = uses.first() else {
            continue;
        };
        let message = format!(
            "class `{name}` stores the data of {} on only one node",
            subject_text(context, &uses)
        );
        let is_single = context.cluster.nodes == Some(1);
        context
            .report(class.from, message)
            .case(if is_single {
                "only-node"
            } else {
                "one-of-many"
            })
            .likely()
            .labels(labels(context, uses.get(1..).unwrap_or_default()));
    }
}

/// Whether the workload's kind has a replica count. DaemonSet data is meant to be per node.
fn runs_on_one_pod(set: &ObjectSet, used: &ClaimUse) -> bool {
    match set.workload(used.user) {
        Some(workload) => workload.is_long_running() && !workload.object.is("apps", "DaemonSet"),
        None => true,
    }
}

/// Whether a replicated storage class is configured with one replica.
///
/// <https://longhorn.io/docs/latest/references/storage-class-parameters/>,
/// <https://linbit.com/drbd-user-guide/linstor-guide-1_0-en/#s-kubernetes-sc-parameters>
fn has_one_replica(set: &ObjectSet, class: &StorageClass) -> bool {
    let count = match class.provisioner.as_deref() {
        Some("driver.longhorn.io") => ["numberOfReplicas"].as_slice(),
        Some("linstor.csi.linbit.com") => &[
            "autoPlace",
            "placementCount",
            "linstor.csi.linbit.com/placementCount",
        ],
        _ => return false,
    };
    let Some(edge) = class.edge else {
        return false;
    };
    let parameters = set.objects[edge.to.object].root.get("parameters");
    let mut counts = count
        .iter()
        .filter_map(|name| parameters.and_then(|parameters| parameters.get(name)));
    counts.any(|count| Node::text(count) == "1")
}
