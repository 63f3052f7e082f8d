//! Images with a mutable tag or no tag.

use seaworthy_base::finding::Severity;
use seaworthy_base::value::{ImageReference, placeholder};
use seaworthy_engine::{Anchor, ViolationBuilder, WorkloadContext};
use seaworthy_yaml::Node;

use super::official::{is_local_only, is_official};

pub(crate) fn check(context: &WorkloadContext) {
    // OpenShift writes the tag it has resolved into the running object.
    if context
        .object
        .annotation("image.openshift.io/triggers")
        .is_some()
        || context
            .object
            .root
            .items_at("/spec/triggers")
            .any(|trigger| trigger.has_text("type", "ImageChange"))
    {
        return;
    }
    for container in context.pod.containers() {
        if let Some(image) = container.image
            && let Some(violation) = evaluate(context, image, container.node.get("imagePullPolicy"))
        {
            violation.container(container);
        }
    }
    // The steps of an Argo workflow.
    for template in context.pod.spec.items_at("templates") {
        for step in template.each_of(["container", "script"]) {
            if let Some(image) = step.get("image") {
                evaluate(context, image, step.get("imagePullPolicy"));
            }
        }
    }
    for volume in context.pod.volumes() {
        if let Some(image) = volume.get("image")
            && let Some(reference) = image.get("reference")
        {
            evaluate(context, reference, image.get("pullPolicy"));
        }
    }
}

fn evaluate<'c>(
    context: &'c WorkloadContext,
    node: Node,
    policy: Option<Node>,
) -> Option<ViolationBuilder<'c>> {
    let text = node
        .as_str()
        .filter(|text| !placeholder::looks_like_placeholder(text))?;
    let image = ImageReference::parse(&text).filter(|image| image.digest.is_none())?;
    if is_of_openshift(&image) {
        return None;
    }
    // Without a policy, no tag and `latest` mean `Always`, and any other `IfNotPresent`:
    // <https://kubernetes.io/docs/concepts/containers/images/#imagepullpolicy-defaulting>.
    let is_always_pulled = match policy {
        Some(policy) => policy.text() == "Always",
        None => image.tag.is_none_or(|tag| tag == "latest"),
    };

    let violation = match image.tag {
        None => context.report(
            node,
            format!("image `{text}` has no tag, so it defaults to `latest`"),
        ),
        Some(tag) => {
            let mark = || Anchor::end_of(node, &text, tag.len());
            let name = name(&text, tag);
            if is_floating(tag, context) {
                let message = format!("image `{name}` uses the mutable tag `{tag}`");
                context.report(mark(), message)
            } else if is_major(tag, &image) {
                let message = format!("image `{name}` is pinned only to the major version `{tag}`");
                context.report(mark(), message).case("major-only")
            } else {
                return None;
            }
        }
    };
    // A run-once task probably wants the newest image, but not a stale cached copy.
    let is_task = context.workload.runs_once();
    if is_local_only(&image) || is_task && is_always_pulled {
        violation.severity(Severity::Info);
    }
    let policy = policy.filter(|_| !is_always_pulled);
    let keeps = |policy| context.label(policy, "nodes keep their cached copy");
    violation.labels(policy.map(keeps));
    Some(violation)
}

/// Whether this is an OpenShift image stream that follows the cluster version, such as `openshift/cli:latest`:
/// <https://github.com/openshift/cluster-samples-operator/blob/master/manifests/08-openshift-imagestreams.yaml>.
fn is_of_openshift(image: &ImageReference) -> bool {
    let is_internal = |host: &str| host.starts_with("image-registry.openshift-image-registry.svc");
    image.host.is_some_and(is_internal) && image.path.starts_with("openshift/")
}

/// `prod-latest` and `latest-alpine` also move. `prod-1042` names a build.
fn is_floating(tag: &str, context: &WorkloadContext) -> bool {
    let is_listed = |word: &str| {
        context
            .params
            .strings("floating-tags")
            .any(|floating| floating.eq_ignore_ascii_case(word))
    };
    is_listed(tag) || !tag.contains(|c: char| c.is_ascii_digit()) && tag.split('-').any(is_listed)
}

/// Whether the tag is a major version such as `3`. Longer numbers are builds, and so is `v3` outside official images.
fn is_major(tag: &str, image: &ImageReference) -> bool {
    let release = tag.strip_prefix('v').filter(|_| is_official(image));
    let digits = release.unwrap_or(tag);
    (1..=2).contains(&digits.len()) && digits.bytes().all(|byte| byte.is_ascii_digit())
}

/// The reference without its tag.
fn name<'t>(text: &'t str, tag: &str) -> &'t str {
    text.get(..text.len() - tag.len() - 1).unwrap_or(text)
}
