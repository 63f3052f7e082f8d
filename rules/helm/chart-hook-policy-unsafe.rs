//! Hooks with an invalid event or unsafe cleanup.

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
    if object.is("", "PersistentVolumeClaim") {
        check_claim(context, annotations);
    }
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

/// Reports a claim that is deleted because it is a hook, unless only other hooks use it.
fn check_claim(context: &ObjectContext, annotations: Node) -> Option<()> {
    let argo_hook = annotations.get("argocd.argoproj.io/hook");
    let hook = argo_hook.or(annotations.get("helm.sh/hook"))?;
    let deployer = context.deployers(context.index).next();
    let tool = deployer.as_ref().map(|it| &*it.object.kind);
    let is_argo = tool == Some("Application") || tool.is_none() && argo_hook.is_some();
    // Helm ignores the annotations of Argo CD, and a Flux Kustomization ignores both.
    let hook = match tool {
        Some("Kustomization") => return None,
        _ if is_argo => hook,
        _ => annotations.get("helm.sh/hook")?,
    };
    let policies = [
        annotations.get("helm.sh/hook-delete-policy"),
        annotations
            .get("argocd.argoproj.io/hook-delete-policy")
            .filter(|_| is_argo),
    ];
    // `HookSucceeded` of Argo CD is `hook-succeeded` of Helm.
    let has = |list: Node, words: &[&str]| {
        let text = list.text().to_ascii_lowercase().replace(['-', ' '], "");
        text.split(',').any(|word| words.contains(&word))
    };
    let has_policy = |word| policies.iter().flatten().any(|list| has(*list, &[word]));
    let is_replaced = policies.iter().all(Option::is_none) || has_policy("beforehookcreation");
    let at_install = has(hook, &["preinstall", "postinstall"]);
    let repeats = has(hook, &["preupgrade", "postupgrade"])
        || is_argo && (at_install || has(hook, &["presync", "sync", "postsync"]));
    let users = context.graph().uses_of(context.index);
    let mut users = users.map(|it| context.workload(it.user)).peekable();
    let is_used = users.peek().is_some();
    if is_used && users.all(|user| user.is_some_and(|it| it.is_hook())) {
        return None;
    }
    let when = match is_argo {
        _ if is_used && (repeats || at_install) && has_policy("hooksucceeded") => {
            "right after it is created"
        }
        true if repeats && is_replaced => "on every sync",
        false if repeats && is_replaced => "on every upgrade",
        _ => return None,
    };
    let message = format!(
        "claim `{}` is a hook, so it is deleted {when}",
        context.object.name
    );
    context.report(hook, message).case("claim-deleted");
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
