//! Daemons of Ceph of which there is one.

use super::rook::{Resource, number, resources};
use super::shapes::value_or_gap;
use crate::rule::ObjectContext;
use crate::yaml::Node;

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
                    let message = format!(
                        "one server of NFS `{}`: clients wait while it starts anew",
                        resource.name
                    );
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

fn manager<'t>(context: &ObjectContext<'_, 't>, cluster: &Resource<'t>) {
    let (spec, name) = (cluster.spec, &cluster.name);
    let count = spec.at("/mgr/count");
    if let Some(count) = count.filter(|count| count.as_i64() == Some(1)) {
        let message = format!(
            "`{name}` has one manager: without it there are no dashboards, no scaling of pools and no new volumes of CephFS"
        );
        context.report(count, message).case("manager");
    } else if let Some(several) = spec.flag_at("/mgr/allowMultiplePerNode", true) {
        let message =
            format!("the managers of `{name}` may share a node, and go down with it together");
        context.report(several, message).case("manager");
    }
}

fn gateway<'t>(context: &ObjectContext<'_, 't>, store: &Resource<'t>) -> Option<()> {
    let gateway = store.spec.get("gateway")?;
    // It runs elsewhere.
    if gateway.get("externalRgwEndpoints").is_some() {
        return None;
    }
    let instances = gateway.get("instances");
    // The operator's default is one.
    if instances.map_or(Some(1), Node::as_i64)? != 1 {
        return None;
    }
    let mark = value_or_gap(gateway, "instances");
    let message = format!(
        "object store `{}` has one gateway: all requests wait while it starts anew",
        store.name
    );
    context.report(mark, message).case("gateway");
    Some(())
}

fn metadata_server<'t>(context: &ObjectContext<'_, 't>, filesystem: &Resource<'t>) -> Option<()> {
    let (server, name) = (filesystem.spec.get("metadataServer")?, &filesystem.name);
    if number(server, "/activeCount") == Some(0) {
        let count = server.get("activeCount")?;
        let message = format!("file system `{name}` has no metadata server, and cannot be mounted");
        context.report(count, message).case("no-metadata-server");
        return Some(());
    }
    let standby = server.get("activeStandby");
    if standby.is_some_and(|standby| standby.as_bool() != Some(false)) {
        return None;
    }
    let mark = value_or_gap(server, "activeStandby");
    let message = format!(
        "the standby of file system `{name}` begins with an empty cache: clients wait for it"
    );
    context.report(mark, message).case("cold-standby");
    Some(())
}

/// A pool that is to be copied to another cluster, and nobody who does it.
fn mirror<'t>(context: &ObjectContext<'_, 't>, pool: &Resource<'t>) -> Option<()> {
    let enabled = pool.spec.flag_at("/mirroring/enabled", true)?;
    let mut objects = context.objects.iter();
    if objects.any(|object| object.is("ceph.rook.io", "CephRBDMirror")) {
        return None;
    }
    let message = format!(
        "pool `{}` is copied nowhere: there is no CephRBDMirror",
        pool.name
    );
    context.report(enabled, message).case("mirror");
    Some(())
}
