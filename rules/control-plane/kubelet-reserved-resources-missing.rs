//! Kubelets that reserve no resources for system daemons.

use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::{Completeness, Component, ObjectSet, Program};

pub(crate) fn check(context: &SetContext) {
    let components = context.components().iter();
    let kubelets: Vec<_> = components
        .filter(|component| {
            component.program == Program::Kubelet && component.form != Completeness::CommandLine
        })
        .collect();
    for kubelet in &kubelets {
        cgroup(context, kubelet);
    }
    let is_patched = |kubelet: &Component| {
        kubelet
            .object
            .is_some_and(|index| context.graph().is_patched_at(index))
    };
    // Fragments are merged on the node, so one reservation is enough.
    if kubelets.iter().any(|kubelet| reserves(kubelet, "memory")) {
        return;
    }
    for kubelet in kubelets
        .iter()
        .filter(|kubelet| !kubelet.settings.is_empty() && !is_patched(kubelet))
    {
        let place = Anchor::missing(kubelet.place, "systemReserved");
        let message = if reserves(kubelet, "cpu") {
            "`kubelet` reserves no memory for system daemons"
        } else {
            "`kubelet` reserves no resources for system daemons"
        };
        let is_definite = kubelet.form == Completeness::File || is_kops(context, kubelet);
        context
            .report_in(kubelet, place, message)
            .case("absent")
            .info_if(!is_definite);
    }
}

/// Whether the kubelet reserves some of a resource.
fn reserves(kubelet: &Component, resource: &str) -> bool {
    let names = ["system-reserved", "kube-reserved"];
    let settings = names.iter().filter_map(|name| kubelet.setting(name));
    settings
        .flat_map(|setting| {
            if setting.is_placeholder() {
                Vec::new()
            } else {
                setting.pairs()
            }
        })
        .any(|pair| pair.name == resource)
        || names
            .iter()
            .filter_map(|name| kubelet.setting(name))
            .any(|setting| setting.is_placeholder())
}

fn is_kops(set: &ObjectSet, kubelet: &Component) -> bool {
    let object = kubelet.object.and_then(|index| set.objects.get(index));
    object.is_some_and(|object| object.group() == "kops.k8s.io")
}

/// The kubelet's validation of `enforceNodeAllocatable` requires a cgroup for each enforced reservation.
fn cgroup(context: &SetContext, kubelet: &Component) -> Option<()> {
    let enforced = kubelet.setting("enforce-node-allocatable")?;
    for (item, flag, field) in [
        (
            "system-reserved",
            "system-reserved-cgroup",
            "systemReservedCgroup",
        ),
        (
            "kube-reserved",
            "kube-reserved-cgroup",
            "kubeReservedCgroup",
        ),
    ] {
        let is_enforced = enforced.items().any(|name| name == item);
        if kubelet.form == Completeness::File && is_enforced && kubelet.setting(flag).is_none() {
            let message = format!("`kubelet` enforces `{item}` but has no `{field}`");
            context
                .report_in(kubelet, Anchor::item_of(enforced, item), message)
                .case("cgroup");
        }
    }
    Some(())
}
