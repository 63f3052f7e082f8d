//! Containers without seccomp, AppArmor, SELinux or dropped capabilities.

use seaworthy_engine::{Anchor, ContainerContext};
use seaworthy_model::{Container, PodSpec};
use seaworthy_yaml::Node;

use super::{apparmor_unconfined, security_context};

pub(crate) fn check(context: &ContainerContext) {
    let container = context.container;
    if is_hardened(context.pod, container) {
        return;
    }
    let message =
        format!("{container} uses no seccomp, AppArmor or SELinux and drops no capabilities");
    let mark = match container.node.get("securityContext") {
        Some(own) => Anchor::Value(own),
        None => Anchor::missing(container.node, "securityContext"),
    };
    context.report(mark, message);
}

fn is_hardened(pod: &PodSpec, container: Container) -> bool {
    let effective = |pointer| security_context::effective(pod, container, pointer);
    let is_profile = |profile: Node| profile.text() != "Unconfined";
    // Capabilities cannot be inherited from the pod.
    let own = container.node.at("/securityContext/capabilities");
    let capabilities = |list| own?.get(list);
    let drops = capabilities("drop").is_some_and(|drop| !drop.is_empty());
    let mut added = capabilities("add").into_iter().flat_map(Node::items);
    let annotation = || apparmor_unconfined::annotation(pod, container);
    effective("/seccompProfile/type").is_some_and(is_profile)
        || effective("/appArmorProfile/type").is_some_and(is_profile)
        || annotation().is_some_and(|profile| profile.text() != "unconfined")
        || effective("/seLinuxOptions").is_some_and(|options| !options.is_empty())
        || drops && !added.any(|added| added.text().eq_ignore_ascii_case("all"))
}
