//! Undefined mounts, and duplicate volumes and mount paths.

use std::borrow::Cow;

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::budget::MAX_COMPARED_EACH;
use seaworthy_base::value::{near, placeholder};
use seaworthy_engine::{Anchor, WorkloadContext};
use seaworthy_model::Container;
use seaworthy_yaml::Node;

pub(crate) fn check(context: &WorkloadContext) {
    if !context.object.is_builtin() {
        return;
    }
    let mut names: FxHashMap<Cow<'_, str>, Node<'_>> = FxHashMap::default();
    for name in context
        .pod
        .volumes()
        .filter_map(|volume| volume.get("name"))
    {
        match names.get(&name.text()) {
            Some(first) => {
                report_duplicate(context, *first, name);
            }
            None => drop(names.insert(name.text(), name)),
        }
    }
    let claims: Vec<_> = context
        .object
        .root
        .items_at("/spec/volumeClaimTemplates")
        .filter_map(|claim| claim.text_at("/metadata/name"))
        .collect();
    let mut used = FxHashSet::default();
    let known: Vec<&str> = names.keys().chain(&claims).map(|name| &**name).collect();
    let is_known = known.iter().all(|name| !placeholder::is_placeholder(name));
    for container in context.pod.containers() {
        for name in mounted(container) {
            used.insert(name.text());
            let text = name.text();
            if is_known && !placeholder::is_placeholder(&text) && !known.contains(&&*text) {
                undefined(context, container, name, &known);
            }
        }
        same_path(context, container);
    }
    let unused = names.iter().filter(|(name, _)| !used.contains(*name));
    let is_used_by_unknown = used.iter().any(|name| placeholder::is_placeholder(name));
    for (name, node) in unused.filter(|_| !is_used_by_unknown) {
        let message = format!("volume `{name}` is not mounted by any container");
        context.report(Anchor::Key(*node), message).case("unused");
    }
}

/// The names of the volumes that a container mounts.
fn mounted(container: Container<'_>) -> impl Iterator<Item = Node<'_>> {
    let lists = ["volumeMounts", "volumeDevices"].into_iter();
    let mounts = lists.filter_map(move |list| container.node.get(list));
    mounts
        .flat_map(Node::items)
        .filter_map(|mount| mount.get("name"))
}

fn report_duplicate(context: &WorkloadContext, first: Node, second: Node) {
    let message = format!(
        "{} has two volumes named `{}`",
        context.object,
        second.text()
    );
    context
        .report(second, message)
        .case("duplicate-volume")
        .label(first, "name first used here");
}

fn undefined(context: &WorkloadContext, container: Container, name: Node, known: &[&str]) {
    let mut message = format!(
        "container `{}` mounts the undefined volume `{}`",
        container.name(),
        name.text()
    );
    if let Some(near) = near::nearest(&name.text(), known.iter().copied().take(MAX_COMPARED_EACH)) {
        message.push_str(&format!("; did you mean `{near}`?"));
    }
    context
        .report(name, message)
        .case("undefined")
        .container(container);
}

/// Paths at which the container mounts more than one volume.
fn same_path(context: &WorkloadContext, container: Container) {
    let paths = container
        .node
        .items_at("volumeMounts")
        .filter_map(|mount| mount.get("mountPath"));
    let mut first = FxHashMap::default();
    for path in paths.filter(|path| !placeholder::is_placeholder(&path.text())) {
        let Some(earlier) = first.insert(path.text(), path) else {
            continue;
        };
        let message = format!(
            "container `{}` mounts two volumes at `{}`",
            container.name(),
            path.text()
        );
        context
            .report(path, message)
            .case("duplicate-path")
            .container(container)
            .label(earlier, "path first used here");
    }
}
