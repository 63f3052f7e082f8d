//! Ceph daemons with missing or low resource requests.

use seaworthy_base::value::{Quantity, placeholder};
use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_yaml::Node;

use super::rook::{RookResource, resources};

/// The essential daemons, with Rook's minimum memory in MiB:
/// <https://rook.io/docs/rook/latest/CRDs/Cluster/ceph-cluster-crd/#cluster-wide-resources-configuration-settings>.
const DAEMONS: &[(&str, i64)] = &[("mon", 1024), ("mgr", 512), ("osd", 2048)];

/// The recommended memory for an OSD, in MiB.
const RECOMMENDED_OSD_MIB: i64 = 4096;

pub(crate) fn check(context: &ObjectContext) {
    for resource in resources(context.object) {
        match resource.kind {
            "CephCluster" => check_cluster(context, &resource),
            "CephFilesystem" => {
                check_daemon(context, &resource, "metadataServer");
            }
            "CephObjectStore" => {
                check_daemon(context, &resource, "gateway");
            }
            _ => {}
        }
    }
}

fn check_cluster<'t>(context: &ObjectContext<'_, 't>, cluster: &RookResource<'t>) {
    let (spec, name) = (cluster.spec, &cluster.name);
    let written = spec.get("resources");
    let without_requests: Vec<_> = DAEMONS
        .iter()
        .map(|(daemon, _)| *daemon)
        .filter(|daemon| !has_resources(spec, daemon))
        .collect();
    if !without_requests.is_empty() && !cluster.has_defaults && !is_given_requests(context) {
        let message = format!(
            "Ceph cluster `{name}` has no resource requests for {}",
            without_requests.join(", ")
        );
        context
            .report(missing(spec, written, "resources"), message)
            .case("resources");
    }
    for (daemon, least) in DAEMONS {
        if let Some(it) = written.and_then(|written| written.get(daemon)) {
            too_little(context, daemon, it, *least);
        }
    }
    let object = context.object;
    if let Some(limit) = spec.at("/resources/prepareosd/limits/memory") {
        let message = format!("{object} limits the memory of `prepareosd`, which might be killed");
        context.report(limit, message).case("prepare-limit");
    }
    let priorities = spec.get("priorityClassNames");
    let is_first = |daemon: &str| {
        let of = |key| priorities.and_then(|priorities| priorities.get(key));
        of(daemon).or_else(|| of("all")).is_some()
    };
    let last: Vec<_> = DAEMONS
        .iter()
        .map(|(daemon, _)| *daemon)
        .filter(|daemon| !is_first(daemon))
        .collect();
    if !last.is_empty() && !cluster.has_defaults {
        let message = format!(
            "Ceph cluster `{name}` has no priority class for {}",
            last.join(", ")
        );
        context
            .report(missing(spec, priorities, "priorityClassNames"), message)
            .case("priority");
    }
}

fn missing<'t>(
    parent: Node<'t>,
    written: Option<Node<'t>>,
    field: &'static str,
) -> Anchor<'static, 't> {
    written.map_or(Anchor::missing(parent, field), Anchor::Key)
}

/// Whether a daemon has resources. For OSDs, they can also be set per device class or device set.
fn has_resources(spec: Node, daemon: &str) -> bool {
    let written = spec.entries_at("resources");
    let mut keys = written.filter_map(|entry| entry.key_text());
    let is_it = keys.any(|key| key == daemon || key.starts_with("osd-") && daemon == "osd");
    let mut sets = spec.items_at("/storage/storageClassDeviceSets");
    is_it || daemon == "osd" && sets.any(|set| set.get("resources").is_some())
}

fn is_given_requests(context: &ObjectContext) -> bool {
    context.gives_requests(context.object.namespace.as_deref())
}

fn too_little(context: &ObjectContext, daemon: &str, resources: Node, least: i64) -> Option<()> {
    let limit = resources.at("/limits/memory");
    let node = limit.or_else(|| resources.at("/requests/memory"))?;
    let text = node.text();
    let mebibytes = |count: i64| Quantity::from_units(count << 20);
    let value = Quantity::parse(&text).filter(|_| !placeholder::is_placeholder(&text))?;
    let (case, words) = if value < mebibytes(least) {
        ("too-little", format!("Rook's minimum of {least}Mi"))
    } else if daemon == "osd" && value < mebibytes(RECOMMENDED_OSD_MIB) {
        ("tight", format!("the recommended {RECOMMENDED_OSD_MIB}Mi"))
    } else {
        return None;
    };
    let object = context.object;
    let message = format!("{object} gives {daemon} `{text}`, less than {words}");
    context.report(node, message).case(case);
    Some(())
}

/// Metadata servers and gateways.
fn check_daemon(
    context: &ObjectContext,
    resource: &RookResource,
    field: &'static str,
) -> Option<()> {
    let daemon = resource.spec.get(field)?;
    if daemon.get("resources").is_some() || is_given_requests(context) {
        return None;
    }
    let mark = Anchor::missing(daemon, "resources");
    let message = format!("`{field}` of `{}` has no resource requests", resource.name);
    context.report(mark, message).case("other-daemon");
    Some(())
}
