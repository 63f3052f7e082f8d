//! Classes whose volumes cannot grow when they are full.

use super::one_node::is_of;
use super::precious::{by_class, labels, uses_by, who};
use crate::manifest::{VolumeTrait, WorkloadRole};
use crate::rule::{Anchor, SetContext};

/// Workload roles whose data keeps growing.
const FILLERS: &[WorkloadRole] = &[
    WorkloadRole::Database,
    WorkloadRole::ObjectStore,
    WorkloadRole::Prometheus,
    WorkloadRole::Registry,
];

pub(crate) fn check(context: &SetContext) {
    for (index, uses) in by_class(uses_by(context, FILLERS)) {
        let class = context.objects[index].root;
        let mark = match class.get("allowVolumeExpansion") {
            None => Anchor::missing(class, "allowVolumeExpansion"),
            Some(allowed) if allowed.as_bool() == Some(false) => Anchor::Value(allowed),
            Some(_) => continue,
        };
        let mut classes = uses.iter().map(|(_, class)| class);
        if !classes.any(|class| is_of(class, VolumeTrait::Expandable)) {
            continue;
        }
        let message = format!(
            "StorageClass `{}` does not allow expanding the volumes of {}",
            context.objects[index].name,
            who(context, &uses)
        );
        context
            .report((index, mark), message)
            .likely()
            .labels(labels(context, &uses));
    }
}
