//! Pools with too few replicas.

use seaworthy_base::finding::Label;
use seaworthy_engine::{Anchor, SetContext, label_in};
use seaworthy_model::Object;
use seaworthy_yaml::Node;

use super::rook::{Pool, PoolPurpose, cluster, cluster_of, clusters, pools, stretch_setting};

pub(crate) fn check(context: &SetContext) {
    let clusters = clusters(context);
    for (index, object) in context.indexed() {
        for pool in pools(object) {
            let cluster = cluster_of(context, &clusters, index);
            let stretched =
                cluster.and_then(|(index, cluster)| Some((*index, stretch_setting(cluster)?)));
            replicated(context, index, &pool, stretched);
        }
        defaults(context, index, object);
    }
}

/// Checks the replica count of a pool.
fn replicated(
    context: &SetContext,
    index: usize,
    pool: &Pool,
    stretched: Option<(usize, Node)>,
) -> Option<()> {
    let name = &pool.name;
    let is_coded = pool.spec.get("erasureCoded").is_some();
    let Some(replicated) = pool.spec.get("replicated") else {
        let is_alone = pool.purpose == PoolPurpose::Block && !is_coded;
        if is_alone {
            let mark = Anchor::missing(pool.spec, "replicated");
            let message = format!("pool `{name}` sets neither `replicated` nor `erasureCoded`");
            context
                .report((index, mark), message)
                .case("unsaid")
                .likely();
        }
        return Some(());
    };
    let size = replicated.get("size");
    let unsafe_allowed = replicated.flag_at("/requireSafeReplicaSize", false);
    let (case, node, message) = match size.and_then(Node::as_i64) {
        Some(1) => (
            "one-copy",
            size?,
            format!("pool `{name}` has 1 replica, so one disk failure loses data"),
        ),
        Some(copies) if copies != 4 && stretched.is_some() => (
            "stretched",
            size?,
            format!("pool `{name}` has {copies} replicas, but a stretch cluster needs 4"),
        ),
        Some(2) => (
            "two-copies",
            size?,
            format!("pool `{name}` has only 2 replicas"),
        ),
        _ => (
            "unsafe-allowed",
            unsafe_allowed?,
            format!("pool `{name}` disables the guard against a single replica"),
        ),
    };
    let mut labels: Vec<Label> = Vec::new();
    match (case, stretched) {
        ("stretched", Some((cluster, node))) => {
            labels.push(label_in(
                context,
                cluster,
                Anchor::Key(node),
                "stretch mode set here",
            ));
        }
        ("one-copy" | "two-copies", _) => {
            let label = |node| label_in(context, index, node, "safety check disabled here");
            labels.extend(unsafe_allowed.map(label));
        }
        _ => {}
    }
    context
        .report((index, node), message)
        .case(case)
        .labels(labels);
    Some(())
}

/// Unsafe Ceph settings, each with its value and consequence:
/// <https://docs.ceph.com/en/latest/rados/configuration/pool-pg-config-ref/>.
const SETTINGS: &[(&str, &str, &str)] = &[
    (
        "mon_warn_on_pool_no_redundancy",
        "false",
        "single-replica pools raise no warning",
    ),
    (
        "osd_pool_default_min_size",
        "1",
        "pools accept writes with one replica left",
    ),
    (
        "osd_pool_default_size",
        "1",
        "pools have one replica by default",
    ),
];

/// Checks the pool defaults in a cluster or in Rook's override ConfigMap.
fn defaults<'t>(context: &SetContext<'_, 't>, index: usize, object: &Object<'t>) -> Option<()> {
    let violation = |mark, (setting, value, what): &(&str, &str, &str)| {
        let message = format!("`{setting}` is `{value}`, so {what}");
        context.report((index, mark), message).case("default")
    };
    let global = cluster(object).and_then(|cluster| cluster.spec.at("/cephConfig/global"));
    for row @ (setting, value, _) in SETTINGS {
        let node = global.and_then(|global| global.get(setting));
        if let Some(node) = node.filter(|node| node.text() == *value) {
            violation(Anchor::Value(node), row);
        }
    }
    if !object.is("", "ConfigMap") || object.name != "rook-config-override" {
        return None;
    }
    let config = object.root.at("/data/config")?;
    for line in config.text().lines() {
        let Some((key, value)) = line.split_once('=') else {
            continue;
        };
        let key = key.trim().replace([' ', '-'], "_");
        let is_it =
            |(setting, bad, _): &&(&str, &str, &str)| *setting == key && *bad == value.trim();
        if let Some(row) = SETTINGS.iter().find(is_it) {
            violation(Anchor::text_in(config, line.trim()), row);
        }
    }
    Some(())
}

/// Returns the number of failure domains that a pool needs.
pub(super) fn domains(pool: &Pool) -> Option<i64> {
    if let Some(size) = pool.spec.int_at("/replicated/size") {
        let each = pool
            .spec
            .int_at("/replicated/replicasPerFailureDomain")
            .unwrap_or(1);
        let each = each.max(1);
        return Some(size.saturating_add(each - 1) / each);
    }
    let chunks = pool.spec.int_at("/erasureCoded/dataChunks")?;
    Some(chunks.saturating_add(pool.spec.int_at("/erasureCoded/codingChunks")?))
}
