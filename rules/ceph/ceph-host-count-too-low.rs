//! Pools with more replicas than failure domains.

use seaworthy_base::finding::Severity;
use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::ObjectSet;
use seaworthy_yaml::Node;

use super::ceph_pool_unsafe_replication::domains;
use super::rook::{Pool, RookResource, cluster_of, clusters, pools};

pub(crate) fn check(context: &SetContext) {
    let clusters = clusters(context);
    if clusters.is_empty() {
        return;
    }
    for (index, object) in context.indexed() {
        let pools = pools(object);
        if pools.is_empty() {
            continue;
        }
        // A patch might add hosts.
        let cluster = cluster_of(context, &clusters, index);
        let cluster = cluster.filter(|(index, _)| !context.graph().is_patched_at(*index));
        let Some((at, cluster)) = cluster else {
            continue;
        };
        for pool in pools {
            if let Some(found) = failure_domains(context, cluster, &pool) {
                evaluate(context, index, &pool, (*at, found));
            }
        }
    }
}

/// The available failure domains.
#[derive(Clone, Copy)]
struct FailureDomains<'t> {
    /// Their name in messages.
    what: &'static str,
    count: i64,
    /// The node that defines the disks.
    node: Node<'t>,
}

/// Returns the failure domains that are available to a pool; `None` if they are unknown.
fn failure_domains<'t>(
    set: &ObjectSet<'t>,
    cluster: &RookResource<'t>,
    pool: &Pool<'t>,
) -> Option<FailureDomains<'t>> {
    let (what, (count, node)) = match pool.spec.text_at("failureDomain").as_deref() {
        None | Some("host") => ("hosts", hosts(set, cluster)?),
        Some("zone") => {
            let zones = set.cluster.zones?;
            ("zones", (i64::from(zones), cluster.spec.get("storage")?))
        }
        Some(_) => return None,
    };
    Some(FailureDomains { what, count, node })
}

/// Returns the number of storage hosts and the node that defines them.
fn hosts<'t>(set: &ObjectSet<'t>, cluster: &RookResource<'t>) -> Option<(i64, Node<'t>)> {
    let storage = cluster.spec.get("storage")?;
    // The chart uses all nodes by default.
    let all_nodes = storage.get("useAllNodes").map(Node::as_bool);
    if all_nodes.map_or(cluster.has_defaults, |all| all != Some(false)) {
        // The declared node count is an upper bound.
        return Some((i64::from(set.cluster.nodes?), storage));
    }
    if let Some(sets) = storage.get("storageClassDeviceSets") {
        // At most one disk per host.
        let count = |set: Node<'t>| {
            has_separate_hosts(set)
                .then(|| set.int_at("/count"))
                .flatten()
        };
        let mut total = 0i64;
        for set in sets.items() {
            total = total.saturating_add(count(set)?);
        }
        return (total > 0).then_some((total, sets));
    }
    let nodes = storage.get("nodes").filter(|nodes| !nodes.is_empty())?;
    Some((i64::try_from(nodes.len()).ok()?, nodes))
}

/// Whether each disk of a device set is on a different host.
fn has_separate_hosts(set: Node) -> bool {
    let mut constraints = set.items_at("/placement/topologySpreadConstraints");
    constraints.any(|constraint| {
        let is = |key: &str, value: &str| constraint.get(key).is_some_and(|it| it.text() == value);
        is("topologyKey", "kubernetes.io/hostname") && is("whenUnsatisfiable", "DoNotSchedule")
    })
}

fn evaluate(
    context: &SetContext,
    index: usize,
    pool: &Pool,
    (cluster, failure_domains): (usize, FailureDomains),
) -> Option<()> {
    let FailureDomains { what, count, node } = failure_domains;
    let need = domains(pool)?;
    let coded = pool.spec.at("/erasureCoded/dataChunks");
    let mark = pool.spec.at("/replicated/size").or(coded)?;
    let (case, severity, message) = if need > count {
        let name = &pool.name;
        let message =
            format!("pool `{name}` needs {need} {what}, but the cluster has disks in only {count}");
        ("too-few", None, message)
    } else if need == count {
        let severity = match coded {
            Some(_) => Severity::Warning,
            None => Severity::Info,
        };
        let name = &pool.name;
        let message =
            format!("pool `{name}` needs all {count} {what}, so it cannot recover from losing one");
        ("no-spare", Some(severity), message)
    } else {
        return None;
    };
    context
        .report((index, mark), message)
        .case(case)
        .likely()
        .severity(severity)
        .label((cluster, Anchor::Key(node)), "disks defined here");
    Some(())
}
