//! Checks pods against the Pod Security level that their namespace enforces:
//! <https://kubernetes.io/docs/concepts/security/pod-security-admission/>.

use std::borrow::Cow;

use seaworthy_base::value::Version;
use seaworthy_engine::{Anchor, SetContext, label_in};
use seaworthy_model::{Level, Object, ObjectSet};
use seaworthy_yaml::Node;

use super::NamespaceContent;
use crate::ecosystem::argo_cd;

pub(super) fn check(context: &SetContext, namespace: &NamespaceContent) {
    // A manifest of the Namespace replaces the labels of the Application.
    let Some(index) = namespace.object.or(namespace.application) else {
        return;
    };
    let managed = managed_namespace(&context.objects[index]);
    let labels = match managed {
        Some((_, labels)) => Some(labels),
        None => context.objects[index].root.at("/metadata/labels"),
    };
    let label = |name| labels.and_then(|labels| labels.get(name));
    let Some(enforced) = label("pod-security.kubernetes.io/enforce") else {
        return;
    };
    let Ok(level) = enforced.text().parse::<Level>() else {
        return;
    };
    let minor = minor(context, label("pod-security.kubernetes.io/enforce-version"));
    for &object in &namespace.objects {
        let Some(workload) = context.workload(object) else {
            continue;
        };
        let violations = workload.pod.violations(level, minor);
        let Some((first, others)) = violations.split_first() else {
            continue;
        };
        let more = match others.len() {
            0 => String::new(),
            others => format!(" (+{others})"),
        };
        let (name, what) = (&workload.object.name, &first.what);
        let message = format!("`{level}` rejects `{name}`: {what}{more}");
        let mut labels = vec![label_in(
            context,
            index,
            Anchor::Value(enforced),
            "level enforced here",
        )];
        labels.extend(others.iter().map(|breach| {
            let mark = Anchor::of(breach.node, breach.missing);
            label_in(context, object, mark, breach.what.as_str())
        }));
        context
            .report((object, Anchor::of(first.node, first.missing)), message)
            .case("pod-security")
            .container(first.container)
            .labels(labels);
    }
}

/// The namespace that an Application labels in its own cluster, and the labels.
pub(super) fn managed_namespace<'t>(object: &Object<'t>) -> Option<(Cow<'t, str>, Node<'t>)> {
    let spec = object
        .is(argo_cd::GROUP, "Application")
        .then(|| object.root.get("spec"))??;
    let (metadata, is_applied) = argo_cd::namespace_metadata(spec)?;
    let destination = spec
        .get("destination")
        .filter(|it| is_applied && argo_cd::is_in_cluster(*it))?;
    Some((destination.text_at("namespace")?, metadata.get("labels")?))
}

/// Returns the policy's minor version: the label's version, unless it is newer than the cluster.
fn minor(set: &ObjectSet, label: Option<Node>) -> u8 {
    let newest = set.cluster.minor();
    let named = label.and_then(|label| label.text().parse::<Version>().ok());
    let named = named.and_then(|version| u8::try_from(version.minor).ok());
    named.map_or(newest, |named| named.min(newest))
}
