//! Sandboxed runtimes that have no node selector or are bypassed.

use rustc_hash::FxHashMap;
use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::{Object, ObjectSet, Workload};
use seaworthy_yaml::Node;

/// Prefixes of sandbox runtime handlers.
const HANDLERS: &[&str] = &["runsc", "gvisor", "kata", "firecracker"];

pub(crate) fn check(context: &SetContext) {
    let objects = context.indexed();
    let classes: Vec<_> = objects.filter(|(_, object)| is_sandbox(object)).collect();
    if classes.is_empty() {
        return;
    }
    if context.cluster.managed.as_deref() != Some("gke") && !has_installer(context) {
        for (index, class) in &classes {
            unscheduled(context, *index, class);
        }
    }
    let by_name: FxHashMap<_, _> = classes
        .iter()
        .map(|(index, class)| (class.name.clone(), *index))
        .collect();
    for workload in context.workloads() {
        if let Some(name) = workload.pod.spec.get("runtimeClassName")
            && let Some(class) = by_name.get(&name.text())
        {
            check_isolation(context, *class, workload);
        }
    }
}

fn is_sandbox(object: &Object) -> bool {
    let handler = object.root.text_or_empty("handler");
    object.is("node.k8s.io", "RuntimeClass")
        && HANDLERS.iter().any(|start| handler.starts_with(start))
}

/// Whether a daemon puts the runtime onto every node.
fn has_installer(set: &ObjectSet) -> bool {
    set.workloads().any(|workload| {
        let mut containers = workload.pod.containers();
        workload.object.is("apps", "DaemonSet")
            && workload.pod.spec.get("nodeSelector").is_none()
            && containers.any(|container| {
                let image = container.node.text_or_empty("image");
                image.contains("kata-deploy") || image.contains("gvisor")
            })
    })
}

fn unscheduled(context: &SetContext, index: usize, class: &Object) {
    let selector = class.root.at("/scheduling/nodeSelector");
    if selector.is_none_or(Node::is_empty) {
        let place = Anchor::missing(class.root, "scheduling");
        let name = &class.name;
        let message =
            format!("RuntimeClass `{name}` does not select the nodes that have its runtime");
        context.report((index, place), message).case("scheduling");
    }
}

fn check_isolation(context: &SetContext, class: usize, workload: Workload) {
    let pod = workload.pod.spec;
    let host = ["hostNetwork", "hostPID", "hostIPC"].into_iter();
    let host = host.filter_map(|field| pod.flag_at(field, true));
    let volumes = workload
        .pod
        .volumes()
        .filter_map(|volume| volume.get("hostPath"));
    let privileged = workload.pod.containers().filter_map(|container| {
        let node = container.node.at("/securityContext/privileged")?;
        (node.as_bool() == Some(true)).then_some(node)
    });
    for node in host.chain(volumes).chain(privileged) {
        let key = node.key_text().unwrap_or_default();
        let message = format!("{} bypasses its sandbox with `{key}`", workload.object);
        context
            .report((workload.index, node), message)
            .label(context.name_of(class), "sandbox defined here")
            .case("defeated");
    }
}
