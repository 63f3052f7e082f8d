//! Settings that are for tearing a cluster down.

use seaworthy_engine::{Anchor, ObjectContext, ViolationBuilder};
use seaworthy_yaml::Node;

use super::rook::{RookResource, resources};

pub(crate) fn check(context: &ObjectContext) {
    let object = context.object;
    if object.group() == "ceph.rook.io" {
        let annotations = object.root.at("/metadata/annotations");
        let forced = annotations.and_then(|it| it.get("rook.io/force-deletion"));
        if let Some(forced) = forced.filter(|it| it.text() == "true") {
            let message = format!("{object} can be deleted with its data while it is in use");
            context.report(forced, message).case("force-deletion");
        }
    }
    for resource in resources(object) {
        match resource.kind {
            "CephCluster" => check_cluster(context, &resource),
            // Rook treats this older field like `preserveFilesystemOnDelete`; see "CephFilesystem CRD" in its documentation.
            "CephFilesystem" if !resource.spec.is_true("preservePoolsOnDelete") => {
                let found = unpreserved(context, &resource, "preserveFilesystemOnDelete");
                if let Some(found) = found {
                    found.case("filesystem");
                }
            }
            "CephObjectStore" => {
                if let Some(found) = unpreserved(context, &resource, "preservePoolsOnDelete") {
                    found.case("object-store");
                }
            }
            _ => {}
        }
    }
}

fn check_cluster(context: &ObjectContext, cluster: &RookResource) {
    let (spec, name) = (cluster.spec, &cluster.name);
    let armed = spec.at("/cleanupPolicy/confirmation");
    if let Some(armed) = armed.filter(|it| it.text() == "yes-really-destroy-data") {
        let message =
            format!("Ceph cluster `{name}` is not reconciled and wipes all disks when deleted");
        context.report(armed, message).case("armed");
    }
    if let Some(allowed) = spec.at("/cleanupPolicy/allowUninstallWithVolumes")
        && allowed.as_bool() == Some(true)
    {
        let message = format!("Ceph cluster `{name}` can be deleted while its volumes are in use");
        context.report(allowed, message).case("volumes");
    }
    for place in [
        "/storage/migration/confirmation",
        "/storage/store/updateStore",
    ] {
        let node = spec.at(place);
        if let Some(node) = node.filter(|it| it.text().starts_with("yes-really-")) {
            let message =
                format!("Ceph cluster `{name}` is set to wipe and rebuild its OSDs one by one");
            context.report(node, message).case("migration");
        }
    }
}

/// Reports a resource whose pools are deleted with it.
fn unpreserved<'c>(
    context: &'c ObjectContext,
    resource: &RookResource,
    field: &'static str,
) -> Option<ViolationBuilder<'c>> {
    let spec = resource.spec;
    // The resource does not own its pools.
    if spec.is_true(&format!("/{field}"))
        || spec.get("sharedPools").is_some()
        || spec.get("zone").is_some()
    {
        return None;
    }
    let node = spec.get(field);
    if node.is_some_and(|node: Node| node.as_bool().is_none()) {
        return None;
    }
    // A store that is served elsewhere has no pools here.
    if resource.kind == "CephObjectStore" && spec.get("dataPool").is_none() {
        return None;
    }
    let message = format!("deleting `{}` also deletes all its data", resource.name);
    Some(context.report(Anchor::field(spec, field), message))
}
