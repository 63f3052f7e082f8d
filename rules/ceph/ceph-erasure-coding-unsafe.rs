//! Erasure coding with too few chunks, or in pools that must be replicated.

use seaworthy_base::finding::Severity;
use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::Object;
use seaworthy_model::graph::Graph;
use seaworthy_yaml::Node;

use super::rook::{Pool, PoolPurpose, cluster_of, clusters, pools, stretch_setting};

pub(crate) fn check(context: &SetContext) {
    let clusters = clusters(context);
    for (index, object) in context.indexed() {
        for pool in pools(object) {
            if let Some(coded) = pool.spec.get("erasureCoded") {
                let cluster = cluster_of(context, &clusters, index);
                let sites = cluster.and_then(|(_, cluster)| stretch_setting(cluster));
                check_chunks(context, index, &pool, coded, sites.is_some());
            }
        }
        if object.is("storage.k8s.io", "StorageClass") {
            class(context, index, object);
        }
    }
}

fn check_chunks(
    context: &SetContext,
    index: usize,
    pool: &Pool,
    coded: Node,
    is_stretched: bool,
) -> Option<()> {
    let name = &pool.name;
    let few = |field: &str| {
        let node = coded.get(field)?;
        node.as_i64().filter(|count| *count < 2).map(|_| node)
    };
    let (case, mark, message) = match pool.purpose {
        PoolPurpose::Metadata => (
            "metadata",
            Anchor::Key(coded),
            format!("the metadata pool of `{name}` cannot be erasure coded"),
        ),
        PoolPurpose::FirstData => (
            "first-data",
            Anchor::Key(coded),
            format!(
                "the first data pool of file system `{name}` is erasure coded instead of replicated"
            ),
        ),
        _ if is_stretched => (
            "stretched",
            Anchor::Key(coded),
            format!("pool `{name}` is erasure coded, which a stretch cluster does not support"),
        ),
        _ => {
            let (chunks, message) = match few("codingChunks") {
                // With one coding chunk, Ceph accepts writes without redundancy (`OSDMonitor::prepare_pool_size`).
                Some(chunks) => (
                    chunks,
                    format!(
                        "pool `{name}` has fewer than 2 coding chunks, so one failure leaves no redundancy"
                    ),
                ),
                None => (
                    few("dataChunks")?,
                    format!(
                        "pool `{name}` has fewer than the 2 data chunks that erasure coding needs"
                    ),
                ),
            };
            ("chunks", Anchor::Value(chunks), message)
        }
    };
    // 2+1 works, and is the default of Rook's chart.
    let is_valid =
        case == "chunks" && few("dataChunks").is_none() && coded.has_text("codingChunks", "1");
    context
        .report((index, mark), message)
        .case(case)
        .severity(is_valid.then_some(Severity::Warning));
    Some(())
}

/// Reports a block StorageClass whose `pool` is erasure coded. Such a pool cannot hold image metadata.
fn class<'t>(context: &SetContext<'_, 't>, index: usize, class: &Object<'t>) -> Option<()> {
    let provisioner = class.root.get("provisioner")?.text();
    let parameters = class.root.get("parameters")?;
    if !provisioner.ends_with(".rbd.csi.ceph.com") || parameters.get("dataPool").is_some() {
        return None;
    }
    let pool = parameters.get("pool")?;
    let graph: Graph<'_, 't> = context.graph();
    let namespace = parameters.text_at("clusterID");
    let name = pool.text();
    let mut pools = graph.named(
        ("ceph.rook.io", "CephBlockPool"),
        namespace.as_deref(),
        &name,
    );
    let (other, coded) =
        pools.find_map(|(index, pool)| Some((index, pool.root.at("/spec/erasureCoded")?)))?;
    let message = format!(
        "StorageClass `{}` stores image metadata in the erasure-coded pool `{name}`",
        class.name
    );
    context
        .report((index, pool), message)
        .case("class")
        .label((other, Anchor::Key(coded)), "erasure coding set here");
    Some(())
}
