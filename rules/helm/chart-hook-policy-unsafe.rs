//! Helm hooks with an invalid event or unsafe cleanup.

use seaworthy_base::value::placeholder;
use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_yaml::Node;

/// The events that Helm knows (`events` of `pkg/release/v1/util/manifest_sorter.go`), and `crd-install`, which charts keep for Helm 2.
const EVENTS: &[&str] = &[
    "crd-install",
    "post-delete",
    "post-install",
    "post-rollback",
    "post-upgrade",
    "pre-delete",
    "pre-install",
    "pre-rollback",
    "pre-upgrade",
    "test",
    "test-success",
];

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let object = context.object;
    let annotations = context.node.at("/metadata/annotations")?;
    let hook = annotations.get("helm.sh/hook")?;
    if placeholder::is_placeholder(&hook.text()) {
        return None;
    }
    if let Some(message) = invalid_hook(hook) {
        context.report(hook, message).case("invalid-hook");
    }
    let ttl = context.node.at("/spec/ttlSecondsAfterFinished");
    let is_job = object.is("batch", "Job");
    if let Some(ttl) = ttl.filter(|ttl| is_job && ttl.as_i64() == Some(0)) {
        let name = &object.name;
        let message = format!("hook `{name}` might be deleted before Argo CD sees it finish");
        context.report(ttl, message).case("ttl-zero");
    }
    let stays = annotations.get("helm.sh/hook-delete-policy").is_none()
        && annotations
            .get("argocd.argoproj.io/hook-delete-policy")
            .is_none();
    if stays && ttl.is_none() && (is_job || object.is("", "Pod")) {
        let message = format!("hook `{}` is not deleted until its next run", object.name);
        context
            .report(Anchor::Key(hook), message)
            .case("delete-policy-missing");
    }
    Some(())
}

/// Helm skips the whole object if any event is unknown.
fn invalid_hook(hook: Node) -> Option<String> {
    let text = hook.text();
    let is_known = |event: &&str| EVENTS.contains(&&*event.trim().to_ascii_lowercase());
    let unknown = text.split(',').find(|event| !is_known(event))?.trim();
    Some(match unknown {
        "" => "`helm.sh/hook` has an empty event, so Helm skips the object".to_owned(),
        unknown => format!("hook event `{unknown}` is unknown, so Helm skips the object"),
    })
}
