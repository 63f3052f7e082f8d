//! Jobs whose immutable template changes with each chart version.

use seaworthy_base::value::placeholder;
use seaworthy_engine::{ObjectContext, label_of};

use super::version_label::{is_helm_output, unstable};

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let object = context.object;
    let is_hook = ["helm.sh/hook", "argocd.argoproj.io/hook"]
        .iter()
        .any(|key| object.annotation(key).is_some());
    // Argo CD replaces such objects instead of patching them.
    let is_replaced = object
        .annotation("argocd.argoproj.io/sync-options")
        .is_some_and(|options| options.contains("Replace=true") || options.contains("Force=true"));
    let spec = context.node.get("spec");
    let is_removed = spec.is_some_and(|spec| spec.get("ttlSecondsAfterFinished").is_some());
    let name = context.node.at("/metadata/name")?;
    if !is_helm_output(object) || is_hook || is_replaced || is_removed {
        return None;
    }
    let entries = |pointer| context.node.entries_at(pointer);
    let labels = entries("/spec/template/metadata/labels");
    let mut labels = labels.filter(|label| unstable(object, *label).is_some());
    let sums = entries("/spec/template/metadata/annotations");
    let mut sums = sums.filter(|sum| {
        let key = sum.key_text().unwrap_or_default();
        key.starts_with("checksum/") && !placeholder::is_placeholder(&sum.text())
    });
    let changing = labels.next().or_else(|| sums.next())?;
    let text = changing.text();
    // If the name also changes, the upgrade creates a new Job.
    let own = object.name.replace(['.', '_'], "-");
    let version = text.rsplit_once('-').map_or(&*text, |(_, version)| version);
    // A number at the end is the revision of the release.
    if own.ends_with("-1")
        || own.contains(&version.trim_start_matches('v').replace(['.', '_'], "-"))
    {
        return None;
    }
    let message = format!(
        "the next chart version changes the immutable pod template of Job `{}`",
        object.name
    );
    context
        .report(name, message)
        .labels([label_of(object, changing, "changes with each version")]);
    Some(())
}
