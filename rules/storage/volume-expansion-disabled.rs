//! Classes whose volumes cannot grow when they are full.

use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::{VolumeTrait, WorkloadRole};

use super::important_data::{by_class, labels, subject_text, uses_by};
use super::one_node::is_of;

/// Workload roles whose data keeps growing.
const GROWING_ROLES: &[WorkloadRole] = &[
    WorkloadRole::Database,
    WorkloadRole::ObjectStore,
    WorkloadRole::Prometheus,
    WorkloadRole::Registry,
];

pub(crate) fn check(context: &SetContext) {
    for (index, uses) in by_class(uses_by(context, GROWING_ROLES)) {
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
            subject_text(context, &uses)
        );
        context
            .report((index, mark), message)
            .likely()
            .labels(labels(context, &uses));
    }
}
