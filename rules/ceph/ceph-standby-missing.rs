//! Ceph daemons without a standby.

use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_yaml::Node;

use super::rook::{RookResource, resources};

pub(crate) fn check(context: &ObjectContext) {
    for resource in resources(context.object) {
        match resource.kind {
            "CephCluster" => manager(context, &resource),
            "CephObjectStore" => {
                gateway(context, &resource);
            }
            "CephFilesystem" => {
                metadata_server(context, &resource);
            }
            "CephNFS" => {
                let active = resource.spec.at("/server/active");
                if let Some(active) = active.filter(|it| it.as_i64() == Some(1)) {
                    let message = format!("CephNFS `{}` has only one server", resource.name);
                    context.report(active, message).case("nfs");
                }
            }
            _ => {}
        }
        if resource.kind == "CephBlockPool" && context.cluster.complete {
            mirror(context, &resource);
        }
    }
}

fn manager(context: &ObjectContext, cluster: &RookResource) {
    let (spec, name) = (cluster.spec, &cluster.name);
    let count = spec.at("/mgr/count");
    if let Some(count) = count.filter(|count| count.as_i64() == Some(1)) {
        let message = format!("Ceph cluster `{name}` has only one manager");
        context.report(count, message).case("manager");
    } else if let Some(several) = spec.flag_at("/mgr/allowMultiplePerNode", true) {
        let message = format!("managers of `{name}` can share a node and fail together");
        context.report(several, message).case("manager");
    }
}

fn gateway(context: &ObjectContext, store: &RookResource) -> Option<()> {
    let gateway = store.spec.get("gateway")?;
    // The gateway is external.
    if gateway.get("externalRgwEndpoints").is_some() {
        return None;
    }
    let instances = gateway.get("instances");
    // The operator's default is one.
    if instances.map_or(Some(1), Node::as_i64)? != 1 {
        return None;
    }
    let mark = Anchor::field(gateway, "instances");
    let message = format!("object store `{}` has only one gateway", store.name);
    context.report(mark, message).case("gateway");
    Some(())
}

fn metadata_server(context: &ObjectContext, filesystem: &RookResource) -> Option<()> {
    let (server, name) = (filesystem.spec.get("metadataServer")?, &filesystem.name);
    if server.int_at("/activeCount") == Some(0) {
        let count = server.get("activeCount")?;
        let message = format!("file system `{name}` has no metadata server and cannot be mounted");
        context.report(count, message).case("no-metadata-server");
        return Some(());
    }
    let standby = server.get("activeStandby");
    if standby.is_some_and(|standby| standby.as_bool() != Some(false)) {
        return None;
    }
    let mark = Anchor::field(server, "activeStandby");
    let message = format!("file system `{name}` has no active standby, so failover is slow");
    context.report(mark, message).case("cold-standby");
    Some(())
}

/// Reports a mirrored pool without a mirror daemon.
fn mirror(context: &ObjectContext, pool: &RookResource) -> Option<()> {
    let enabled = pool.spec.flag_at("/mirroring/enabled", true)?;
    let mut objects = context.objects.iter();
    if objects.any(|object| object.is("ceph.rook.io", "CephRBDMirror")) {
        return None;
    }
    let name = &pool.name;
    let message = format!("pool `{name}` enables mirroring, but there is no CephRBDMirror");
    context.report(enabled, message).case("mirror");
    Some(())
}
