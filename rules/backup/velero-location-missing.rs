//! Velero schedules without a storage location.

use seaworthy_base::finding::{Confidence, Severity};
use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::ObjectSet;
use seaworthy_model::graph::{ObjectRef, may_share_namespace};

use super::velero::{self, VeleroServers};
use crate::references::missing::missing;

/// The kind that defines a backup target.
const LOCATION: (&str, &str) = ("velero.io", "BackupStorageLocation");

pub(crate) fn check(context: &SetContext) {
    let schedules = velero::schedules(context);
    if schedules.is_empty() {
        return;
    }
    let default = DefaultLocation::of(context);
    for schedule in schedules {
        let object = &context.objects[schedule.object];
        let namespace = object.namespace.as_deref();
        match schedule.template.get("storageLocation") {
            Some(node) => {
                let name = node.text();
                let wanted = ObjectRef::new((LOCATION.0, LOCATION.1), namespace, &name);
                missing(context, schedule.object, node, wanted);
            }
            None => {
                default.missing(context, &schedule, namespace);
            }
        }
    }
}

/// The default location, for schedules that set none.
struct DefaultLocation {
    /// The locations of the set.
    locations: Vec<usize>,
    exists: bool,
}

impl DefaultLocation {
    /// A location can mark itself as the default. Otherwise the server's flag applies, which defaults to `default`
    /// (Velero's `pkg/cmd/server/config/config.go`).
    fn of(set: &ObjectSet) -> Self {
        let servers = VeleroServers::of(set);
        let name = servers
            .flag("default-backup-storage-location")
            .unwrap_or("default");
        let all: Vec<_> = set
            .indexed()
            .filter(|(_, object)| object.is(LOCATION.0, LOCATION.1))
            .collect();
        let exists = all.iter().any(|(_, location)| {
            let switch = location.root.at("/spec/default");
            // Any value other than `true` or `false` is a placeholder.
            location.name == name || switch.is_some_and(|switch| switch.as_bool() != Some(false))
        });
        Self {
            locations: all.into_iter().map(|(index, _)| index).collect(),
            exists,
        }
    }

    fn missing(
        &self,
        context: &SetContext,
        schedule: &velero::Schedule,
        namespace: Option<&str>,
    ) -> Option<()> {
        let mut locations = self.locations.iter().copied();
        let &location = locations
            .find(|&location| {
                may_share_namespace(context.objects[location].namespace.as_deref(), namespace)
            })
            .as_ref()
            .filter(|&&location| !self.exists && !context.graph().is_patched_at(location))?;
        let mark = match context.objects[schedule.object].root.at("/spec/template") {
            Some(parent) => Anchor::missing(parent, "storageLocation"),
            None => Anchor::Value(context.name_of(schedule.object).node),
        };
        let is_sure = context.graph().is_complete();
        let object = &context.objects[schedule.object];
        let message = format!("{object} has no storage location, and there is no default");
        context
            .report((schedule.object, mark), message)
            .case("default")
            .severity((!is_sure).then_some(Severity::Warning))
            .confidence(if is_sure {
                Confidence::Certain
            } else {
                Confidence::Likely
            })
            .label(context.name_of(location), "not the default location");
        Some(())
    }
}
