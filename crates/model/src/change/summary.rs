//! The list of what a change creates, changes, replaces and deletes.

use std::collections::BTreeMap;

use seaworthy_api::update::RefusalReason;
use seaworthy_base::finding::{Action, FieldChange, ObjectChange, ObjectDiff};

use super::{Deployer, ObjectUpdate, SetChange};
use crate::ObjectSet;

/// The last keys of the fields whose values are shown. Other values might be secret.
const SHOWN_KEYS: [&str; 7] = [
    "image",
    "imageName",
    "tag",
    "version",
    "targetRevision",
    "replicas",
    "storage",
];

/// The ends of API groups whose files configure a tool and never reach a cluster.
const TOOL_GROUPS: [&str; 8] = [
    "backstage.io",
    "builtin",
    "config.k8s.io",
    "eksctl.io",
    "k3d.io",
    "kind.x-k8s.io",
    "kubeadm.k8s.io",
    "skaffold",
];

/// The effect of a change on one object, and where to find that object.
#[derive(Debug)]
pub struct SummaryEntry {
    /// The effect, without a diff.
    pub change: ObjectChange,
    /// The index of the object in the old set, and in the new one.
    pub indices: [Option<usize>; 2],
}

impl SetChange<'_, '_> {
    /// One entry for each object that the change affects. `is_listed` filters the created ones by their index.
    #[must_use]
    pub fn summary(self, is_listed: impl Fn(usize) -> bool) -> Vec<SummaryEntry> {
        let entry = |set: &ObjectSet<'_>, index: usize, action, fields| SummaryEntry {
            change: ObjectChange {
                action,
                object: set.objects[index].full_name(),
                fields,
                is_deployer: Deployer::of(index, &set.objects[index]).is_some(),
                has_unknown_output: set.incomplete.contains_key(&Some(index)),
                deployer: set.deployers(index).next().map(|it| it.object.full_name()),
                variant: String::new(),
                diff: ObjectDiff::Absent,
            },
            indices: match action {
                Action::Deleted | Action::Orphaned => [Some(index), None],
                _ => [self.old_index(index), Some(index)],
            },
        };
        let mut entries = Vec::new();
        for index in self.created().filter(|&index| is_listed(index)) {
            entries.push(entry(
                self.new,
                index,
                Action::Created,
                self.image_changes(index),
            ));
        }
        for index in 0..self.new.objects.len() {
            let update = self.update(index);
            let is_refused = update.is_some_and(|update| {
                update
                    .refusals
                    .iter()
                    .any(|refusal| refusal.reason != RefusalReason::Assigned)
            });
            let action = match update {
                _ if self.is_reinstalled(index) || is_refused && self.is_forced(index) => {
                    Action::Replaced
                }
                None if self.is_rewritten(index) => Action::Rewritten,
                None => continue,
                Some(_) if self.is_never_updated(index) => Action::Rewritten,
                Some(_) if is_refused => Action::Refused,
                Some(_) => Action::Changed,
            };
            let mut changed = entry(
                self.new,
                index,
                action,
                update.map(|update| self.fields(update)).unwrap_or_default(),
            );
            changed.change.has_unknown_output |=
                self.old.incomplete.contains_key(&self.old_index(index));
            entries.push(changed);
        }
        for old in self.removed() {
            // Without a deployer that stays, the files do not say how objects are deleted.
            let is_managed = self
                .old
                .deployers(old)
                .any(|Deployer { index, .. }| self.new_index(index).is_some());
            let action = if is_managed && !self.is_pruned(old) {
                Action::Orphaned
            } else {
                Action::Deleted
            };
            entries.push(entry(self.old, old, action, Vec::new()));
        }
        entries.retain(|entry| {
            let group = entry
                .change
                .object
                .api_version
                .split('/')
                .next()
                .unwrap_or_default();
            !TOOL_GROUPS.iter().any(|tool| group.ends_with(tool))
        });
        entries
    }

    fn is_rewritten(self, index: usize) -> bool {
        let old = self.old_index(index).map(|old| &self.old.objects[old]);
        old.is_some_and(|old| old.root.raw() != self.new.objects[index].root.raw())
    }

    fn fields(self, update: &ObjectUpdate<'_>) -> Vec<FieldChange> {
        let mut fields = self.image_changes(update.index);
        let (has_images, is_secret) = (
            !fields.is_empty(),
            self.new.objects[update.index]
                .kind
                .to_ascii_lowercase()
                .ends_with("secret"),
        );
        for difference in update
            .differences
            .iter()
            .filter(|difference| !(has_images && difference.path.ends_with("].image")))
        {
            let is_shown = !is_secret
                && !difference.path.split('.').any(is_secret_key)
                && difference
                    .path
                    .rsplit('.')
                    .next()
                    .is_some_and(|key| SHOWN_KEYS.contains(&key));
            let [old, new] = difference.values.map(|node| {
                node.map(|node| node.text().into_owned())
                    .filter(|text| is_shown && !text.is_empty())
            });
            fields.push(FieldChange {
                path: difference.path.clone(),
                old,
                new,
            });
        }
        fields.sort_by_key(|field| field.old.is_none() && field.new.is_none());
        fields
    }

    fn image_changes(self, index: usize) -> Vec<FieldChange> {
        let mut images: BTreeMap<String, [Option<String>; 2]> = BTreeMap::new();
        let sides = [
            self.old_index(index).and_then(|old| self.old.workload(old)),
            self.new.workload(index),
        ];
        for (side, workload) in sides.iter().enumerate() {
            for container in workload
                .iter()
                .flat_map(|workload| workload.pod.containers())
            {
                images.entry(container.name().into_owned()).or_default()[side] =
                    container.node.text_at("image").map(Into::into);
            }
        }
        let changed = std::collections::BTreeSet::from_iter(
            images.into_values().filter(|[old, new]| old != new),
        );
        changed
            .into_iter()
            .map(|[old, new]| FieldChange {
                path: "image".to_owned(),
                old,
                new,
            })
            .collect()
    }
}

/// Whether the values below a key might be those of a Secret that an operator or a chart creates.
#[must_use]
pub fn is_secret_key(key: &str) -> bool {
    let key = key.to_ascii_lowercase();
    ["stringdata", "secret", "secrets", "credentials"].contains(&&*key)
}
