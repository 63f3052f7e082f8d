//! Helm hooks that need an object which their release creates later.

use seaworthy_base::finding::Severity;
use seaworthy_engine::{Anchor, WorkloadContext};
use seaworthy_model::Object;

/// Bounds the work on hostile input. Real charts define one name at most twice.
const MAX_DEFINITIONS: usize = 32;

/// The steps of an installation and of the first upgrade, in their order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum HookPhase {
    PreInstall,
    /// The objects that are not hooks.
    Release,
    PostInstall,
    PreUpgrade,
    PostUpgrade,
}

pub(crate) fn check(context: &WorkloadContext) -> Option<()> {
    let hook = context.object;
    let events = hook.annotation("helm.sh/hook")?;
    let deployer = context.deployers(context.index).next();
    let tool = deployer.as_ref().map(|it| &*it.object.kind);
    let is_argo = tool == Some("Application");
    // Helm waits only for Jobs and Pods. A Flux Kustomization applies hooks like other objects.
    let is_awaited = hook.is("batch", "Job") || hook.is("", "Pod");
    if !is_awaited || hook.template.is_none() || tool == Some("Kustomization") {
        return None;
    }
    // Argo CD cannot tell an installation from an upgrade, but a hook for upgrades works once the application runs.
    if is_argo && !events.to_ascii_lowercase().contains("install") {
        return None;
    }
    let start = creation(hook, is_argo)?;
    for reference in context.pod.references.iter().filter(|it| !it.optional) {
        let (kind, name) = (reference.to.kind(), reference.name.text());
        if kind == "ServiceAccount" && name == "default" {
            continue;
        }
        let namespace = hook.namespace.as_deref();
        let definitions = context.graph().named(("", kind), namespace, &name);
        let mut definitions = definitions.take(MAX_DEFINITIONS);
        let later = |object: &Object| {
            creation(object, is_argo).filter(|created| {
                // Helm sorts hooks of one weight by name, and only then by kind. Argo CD sorts them by kind.
                let is_sorted_later = *created == start && !is_argo && object.name > hook.name;
                object.source == hook.source && (*created > start || is_sorted_later)
            })
        };
        let Some((index, object)) = definitions.next() else {
            continue;
        };
        let Some((phase, _)) = later(object) else {
            continue;
        };
        if !definitions.all(|(_, other)| later(other).is_some()) {
            continue;
        }
        let message = format!(
            "hook `{}` needs {object}, which is created after it",
            hook.name
        );
        context
            .report(Anchor::Key(reference.name), message)
            .label(context.name_of(index), "created after the hook")
            .case((phase == start.0).then_some("weight"))
            // Output that Helm printed earlier might be applied with `kubectl`, which does not wait.
            .severity((!context.is_rendered(hook)).then_some(Severity::Warning));
    }
    Some(())
}

/// The phase in which an object is first created, and its weight there. `None` if that is unknown.
fn creation(object: &Object, is_argo: bool) -> Option<(HookPhase, i64)> {
    // Argo CD then ignores the annotations of Helm.
    if object.annotation("argocd.argoproj.io/hook").is_some() {
        return None;
    }
    let Some(events) = object.annotation("helm.sh/hook") else {
        // Helm installs `crds/` before any hook.
        let template = object.template?;
        return template
            .contains("templates/")
            .then_some((HookPhase::Release, 0));
    };
    let phase = |event: &str| match &*event.trim().to_ascii_lowercase() {
        "pre-install" => Some(HookPhase::PreInstall),
        "post-install" => Some(HookPhase::PostInstall),
        "pre-upgrade" if is_argo => Some(HookPhase::PreInstall),
        "post-upgrade" if is_argo => Some(HookPhase::PostInstall),
        "pre-upgrade" => Some(HookPhase::PreUpgrade),
        "post-upgrade" => Some(HookPhase::PostUpgrade),
        _ => None,
    };
    let wave = object.annotation("argocd.argoproj.io/sync-wave");
    let weight = wave
        .filter(|_| is_argo)
        .or(object.annotation("helm.sh/hook-weight"))
        .unwrap_or_default();
    if seaworthy_base::value::placeholder::is_placeholder(&weight) {
        return None;
    }
    // A weight that is not an integer counts as 0.
    let weight = weight.parse().unwrap_or_default();
    Some((events.split(',').filter_map(phase).min()?, weight))
}
