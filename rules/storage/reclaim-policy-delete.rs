//! StorageClasses that delete important data with its claim.

use seaworthy_base::value::Quantity;
use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::graph::ClaimUse;
use seaworthy_model::{Object, ObjectSet};
use seaworthy_yaml::Node;

use super::important_data::{DATA_STORE_ROLES, by_class, labels, subject_text, uses_by};

pub(crate) fn check(context: &SetContext) {
    let graph = context.graph();
    let is_backed_up = context.objects.iter().any(is_backup);
    let uses = uses_by(context, DATA_STORE_ROLES).chain(
        graph
            .claim_uses()
            .iter()
            .filter(|used| is_large(used) && !graph.has_role(used.user, DATA_STORE_ROLES)),
    );
    // An existing volume has its own policy.
    let uses = uses.filter(|used| {
        used.claim
            .is_none_or(|claim| claim.spec.get("volumeName").is_none())
    });
    for (class, uses) in by_class(uses) {
        let object = &context.objects[class];
        let Some(mark) = deletes(object) else {
            continue;
        };
        let message = format!(
            "StorageClass `{}` deletes the data of {} together with its claim",
            object.name,
            subject_text(context, &uses)
        );
        let is_minor = is_backed_up || uses.iter().all(|(used, _)| has_own_backup(context, used));
        context
            .report((class, mark), message)
            .case(if is_minor { "backed-up" } else { "kept-data" })
            .likely()
            .labels(labels(context, &uses));
    }
}

/// Returns the location of the policy if the class deletes the volumes that it provisions.
fn deletes<'t>(class: &Object<'t>) -> Option<Anchor<'static, 't>> {
    let provisioner = class.root.get("provisioner")?.text();
    if provisioner == "kubernetes.io/no-provisioner" {
        return None;
    }
    match class.root.get("reclaimPolicy") {
        Some(policy) => (policy.text() == "Delete").then_some(Anchor::Value(policy)),
        None => Some(Anchor::missing(class.root, "reclaimPolicy")),
    }
}

/// Whether the claim is too large to recreate quickly.
fn is_large(used: &ClaimUse) -> bool {
    let size = used.size.and_then(|size| Quantity::parse(&size.text()));
    size.is_some_and(|size| size >= Quantity::from_units(100 << 30))
}

/// Kinds that create recurring volume backups.
const BACKUPS: &[(&str, &str)] = &[
    ("config.kio.kasten.io", "Policy"),
    ("core.kubestash.com", "BackupConfiguration"),
    ("k8up.io", "Schedule"),
    ("longhorn.io", "RecurringJob"),
    ("postgresql.cnpg.io", "ScheduledBackup"),
    ("stash.appscode.com", "BackupConfiguration"),
    ("velero.io", "Schedule"),
    ("volsync.backube", "ReplicationSource"),
];

fn is_backup(object: &Object) -> bool {
    BACKUPS.iter().any(|(group, kind)| object.is(group, kind))
}

/// Whether the custom resource configures its own backup.
fn has_own_backup(set: &ObjectSet, used: &ClaimUse) -> bool {
    let root = set.objects[used.user].root;
    used.claim.is_none()
        && root
            .at("/spec/backup")
            .is_some_and(|it| !Node::is_empty(it))
}
