//! Images whose tag says nothing about what is in them.

use super::official::{is_nowhere, is_official};
use crate::finding::Severity;
use crate::rule::{Anchor, Diagnostic, WorkloadContext};
use crate::value::{ImageReference, placeholder};
use crate::yaml::Node;

pub(crate) fn check(context: &WorkloadContext) {
    // OpenShift writes the tag it has resolved into the running object.
    if context
        .object
        .annotation("image.openshift.io/triggers")
        .is_some()
    {
        return;
    }
    for container in context.pod.containers() {
        let Some(image) = container.node.get("image") else {
            continue;
        };
        if let Some(violation) = judge(context, image, container.node.get("imagePullPolicy")) {
            violation.container(container);
        }
    }
    for volume in context.pod.volumes() {
        let Some(image) = volume.get("image") else {
            continue;
        };
        let reference = image.get("reference");
        if let Some(reference) = reference {
            judge(context, reference, image.get("pullPolicy"));
        }
    }
}

fn judge<'c, 't>(
    context: &'c WorkloadContext<'_, 't>,
    node: Node<'t>,
    policy: Option<Node<'t>>,
) -> Option<Diagnostic<'c>> {
    let text = node.as_str().filter(|text| !placeholder::is_blank(text))?;
    let image = ImageReference::parse(&text).filter(|image| image.digest.is_none())?;
    if is_of_openshift(&image) {
        return None;
    }
    // Without a policy, no tag and `latest` mean `Always`, and any other `IfNotPresent`:
    // <https://kubernetes.io/docs/concepts/containers/images/#imagepullpolicy-defaulting>.
    let is_pulled_anew = match policy {
        Some(policy) => policy.text() == "Always",
        None => image.tag.is_none_or(|tag| tag == "latest"),
    };
    let when = if is_pulled_anew {
        "the day it is pulled"
    } else {
        "the day each node first pulled it"
    };
    let violation = match image.tag {
        None => context.report(
            node,
            format!("image `{text}` has no tag: what runs is `latest` on {when}"),
        ),
        Some(tag) => {
            let mark = Anchor::end_of(node, &text, tag.len());
            let name = name(&text, tag);
            if is_floating(tag, context) {
                let message =
                    format!("tag `{tag}` of image `{name}` moves: what runs depends on {when}");
                context.report(mark, message)
            } else if is_major(tag, &image) {
                let message = format!(
                    "tag `{tag}` of image `{name}` moves with every release of that major version"
                );
                context.report(mark, message).case("major-only")
            } else {
                return None;
            }
        }
    };
    // A task with the newest image is what was asked for; a node that keeps an old copy is not.
    let is_task = context.workload.runs_once();
    if is_nowhere(&image) || is_task && is_pulled_anew {
        violation.severity(Severity::Info);
    }
    let policy = policy.filter(|_| !is_pulled_anew);
    let keeps = |policy| context.label(policy, "each node keeps the copy it has");
    violation.labels(policy.map(keeps));
    Some(violation)
}

/// Whether it is a stream that OpenShift fills itself, with what goes with the version of the cluster: `openshift/cli:latest`.
/// <https://github.com/openshift/cluster-samples-operator/blob/master/manifests/08-openshift-imagestreams.yaml>
fn is_of_openshift(image: &ImageReference<'_>) -> bool {
    let is_internal = |host: &str| host.starts_with("image-registry.openshift-image-registry.svc");
    image.host.is_some_and(is_internal) && image.path.starts_with("openshift/")
}

fn is_floating(tag: &str, context: &WorkloadContext) -> bool {
    context
        .params
        .strings("floating-tags")
        .any(|floating| floating.eq_ignore_ascii_case(tag))
}

/// `3`; more digits are those of a build. `v3` is what most people call their third image, and a major version where releases have others.
fn is_major(tag: &str, image: &ImageReference<'_>) -> bool {
    let release = tag.strip_prefix('v').filter(|_| is_official(image));
    let digits = release.unwrap_or(tag);
    (1..=2).contains(&digits.len()) && digits.bytes().all(|byte| byte.is_ascii_digit())
}

/// The reference without its tag.
fn name<'t>(text: &'t str, tag: &str) -> &'t str {
    text.get(..text.len() - tag.len() - 1).unwrap_or(text)
}
