//! Updates that the API server refuses.

use seaworthy_api::update::{CLAIM_SIZE, Refusal, RefusalReason};
use seaworthy_engine::{ObjectContext, SetContext};
use seaworthy_model::change::{Deployer, ObjectUpdate, holds_data};

pub(crate) fn check(context: &SetContext) -> Option<()> {
    let change = context.change()?;
    for update in change.updates() {
        let index = update.index;
        if change.is_forced(index) || change.is_reinstalled(index) || change.is_never_updated(index)
        {
            continue;
        }
        for refusal in &update.refusals {
            report(&context.object_at(index), update, refusal);
        }
    }
    Some(())
}

fn report(context: &ObjectContext, update: &ObjectUpdate<'_>, refusal: &Refusal<'_>) {
    let (object, field) = (context.object, &refusal.field);
    let report = |case: &'static str, message| context.report(refusal.node, message).case(case);
    match &refusal.reason {
        RefusalReason::Immutable if update.old.at("spec.ttlSecondsAfterFinished").is_some() => {
            report(
                "job-with-ttl",
                format!("`{field}` of {object} cannot be changed until its TTL deletes it"),
            )
        }
        RefusalReason::Immutable => report(
            "immutable",
            format!("`{field}` of {object} cannot be changed"),
        )
        .help(replacement_hint(context, field)),
        RefusalReason::Rule(message) => report(
            "transition-rule",
            format!("{object} cannot be updated: {message}"),
        )
        .help(replacement_hint(context, field)),
        RefusalReason::Assigned => report(
            "assigned",
            format!("`{field}` of {object} must stay what the cluster assigned"),
        ),
        RefusalReason::Shrinks => report(
            "shrink",
            format!(
                "{object} cannot shrink from `{}`",
                update.old.text(CLAIM_SIZE)
            ),
        ),
        RefusalReason::Grows => report(
            "grow",
            format!("the StorageClass of {object} does not allow it to grow"),
        ),
        RefusalReason::LeftoverStrategy => report(
            "strategy",
            format!("{object} keeps a default `rollingUpdate`, which this type forbids"),
        ),
        RefusalReason::StoredVersion => report(
            "stored-version",
            format!("objects of `{}` are still stored as `{field}`", object.name),
        ),
    };
}

/// How to make the change anyway, and what that costs.
fn replacement_hint(context: &ObjectContext, field: &str) -> String {
    let way = match (&*context.object.kind, field) {
        ("StatefulSet", "spec.volumeClaimTemplates") => {
            return "run `kubectl delete --cascade=orphan` on it first; pods keep running, and you must edit existing claims".into();
        }
        ("StatefulSet", _) => {
            "run `kubectl delete --cascade=orphan` on it first; pods keep running, and must match the selector"
        }
        ("PersistentVolume", _) => {
            return "create a volume and a claim with new names; pods must restart to use them"
                .into();
        }
        _ if holds_data(context.object) => {
            return "create it under a new name and migrate; deleting it deletes its data".into();
        }
        ("Deployment" | "DaemonSet" | "ReplicaSet" | "Rollout", _) => {
            "give it a new name, or delete it first; deleting it stops all its pods"
        }
        ("Job" | "Pod", _) => "give it a new name, or delete it first; it then runs again",
        ("RoleBinding" | "ClusterRoleBinding", _) => {
            "give it a new name, or delete it first; its subjects lose the role in between"
        }
        ("Service", _) => {
            "give it a new name, or delete it first; it loses its IP addresses and connections"
        }
        ("ConfigMap" | "Secret", _) => {
            "give it a new name, or delete it first; running pods keep the old data"
        }
        ("StorageClass", _) => {
            "give it a new name, or delete it first; existing volumes do not change"
        }
        _ if context.object.is_builtin() => {
            "give it a new name, or delete it first; it is missing until it is applied again"
        }
        _ => "give it a new name, or delete it first; its operator might delete what it manages",
    };
    let (tool, annotation) = match context
        .deployers(context.index)
        .next()
        .map(|Deployer { object, .. }| &*object.kind)
    {
        Some("Kustomization") => (
            "Flux",
            "kustomize.toolkit.fluxcd.io/force: enabled # or `force: true` in the Kustomization",
        ),
        Some("Application") => (
            "Argo CD",
            "argocd.argoproj.io/sync-options: Force=true,Replace=true",
        ),
        _ => return way.into(),
    };
    format!("{way}. With this annotation, {tool} deletes it and all that it owns:\n{annotation}")
}
