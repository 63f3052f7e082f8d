//! Containers that explicitly run as user 0.

use seaworthy_engine::{ViolationBuilder, WorkloadContext};
use seaworthy_model::{Container, ContainerKind, PodSpec};
use seaworthy_yaml::Node;

use super::security_context::{self, ContextField};

pub(crate) fn check(context: &WorkloadContext) {
    let pod = context.pod;
    for setting in security_context::settings(pod, "/runAsUser") {
        if setting.node.as_i64() == Some(0) {
            evaluate(context, pod, setting);
        }
    }
    for setting in security_context::settings(pod, "/windowsOptions/runAsUserName") {
        let user = setting.node.text();
        if user.eq_ignore_ascii_case("ContainerAdministrator") {
            let owner_text = runs(context, &setting);
            let message = format!("{owner_text} as `{user}`");
            setting.violation(context, Some("windows"), message);
        }
    }
}

fn evaluate<'t>(
    context: &WorkloadContext<'_, 't>,
    pod: &PodSpec<'t>,
    mut setting: ContextField<'t>,
) -> Option<()> {
    if contradiction(context, pod, &setting).is_some() {
        return Some(());
    }
    setting
        .counts_for
        .retain(|container| !changes_owner(*container));
    let first = setting.counts_for.first()?;
    let is_init = first.kind == ContainerKind::Init
        && setting
            .counts_for
            .iter()
            .all(|container| container.kind == ContainerKind::Init);
    let case = security_context::milder_case(context).or(is_init.then_some("init"));
    let owner_text = runs(context, &setting);
    let how = match case {
        Some("daemon-set") => " on every node",
        Some("user-namespace") => " inside its user namespace",
        _ => "",
    };
    setting.violation(context, case, format!("{owner_text} as root{how}"));
    Some(())
}

/// Reports user 0 together with `runAsNonRoot`, which the kubelet refuses to start.
fn contradiction<'c, 't>(
    context: &'c WorkloadContext<'_, 't>,
    pod: &PodSpec<'t>,
    setting: &ContextField<'t>,
) -> Option<ViolationBuilder<'c>> {
    let forbids = |container: &Container<'t>| {
        let node = security_context::effective(pod, *container, "/runAsNonRoot")?;
        (node.as_bool() == Some(true)).then_some(node)
    };
    let forbidding = setting.counts_for.iter().find_map(forbids)?;
    let owner_text = setting.owner_name(context);
    let message =
        format!("{owner_text} cannot start with both `runAsUser: 0` and `runAsNonRoot: true`");
    let violation = setting
        .violation(context, Some("contradiction"), message)
        .label(forbidding, "root forbidden here");
    Some(violation)
}

fn runs(context: &WorkloadContext, setting: &ContextField) -> String {
    let owner_text = setting.owner_name(context);
    match setting.container {
        Some(_) => format!("{owner_text} runs"),
        None => format!("{owner_text} runs its containers"),
    }
}

/// Setup commands for which an init container needs root.
const SETUP_COMMANDS: &[&str] = &[
    "chown", "chmod", "chgrp", "setfacl", "sysctl", "modprobe", "ulimit",
];

fn changes_owner(container: Container) -> bool {
    let words = container
        .node
        .each_of(["command", "args"])
        .flat_map(Node::items);
    container.kind == ContainerKind::Init
        && words
            .map(Node::text)
            .any(|text| SETUP_COMMANDS.iter().any(|command| text.contains(command)))
}
