//! Containers without an AppArmor profile.

use seaworthy_engine::{Anchor, ContainerContext};
use seaworthy_yaml::Node;

use super::{apparmor_unconfined, security_context};

pub(crate) fn check(context: &ContainerContext) {
    let container = context.container;
    let field = security_context::effective(context.pod, container, "/appArmorProfile/type");
    let profile = field.or_else(|| apparmor_unconfined::annotation(context.pod, container));
    let is_none = |profile: &Node| profile.text().eq_ignore_ascii_case("unconfined");
    if profile.as_ref().is_none_or(is_none) {
        let message = format!("{container} has no AppArmor profile");
        let missing = Anchor::missing(container.node, "securityContext");
        let mark = profile.map_or(missing, Anchor::Value);
        context.report(mark, message);
    }
}
