//! Reads Ceph resources from Rook's custom resources and from its chart's values.
//!
//! See <https://rook.io/docs/rook/latest/CRDs/specification/> for the fields and
//! <https://rook.io/docs/rook/latest/Helm-Charts/ceph-cluster-chart/> for the values.

use std::borrow::Cow;

use seaworthy_model::graph::may_share_namespace;
use seaworthy_model::{ChartRelease, Object, ObjectSet};
use seaworthy_yaml::Node;

/// A Rook resource.
#[derive(Clone)]
pub struct RookResource<'t> {
    /// `CephCluster`.
    pub kind: &'static str,
    /// Its name. A chart's cluster has the name of the release.
    pub name: Cow<'t, str>,
    /// Its `spec`.
    pub spec: Node<'t>,
    /// Whether the chart supplies defaults for missing fields.
    pub(super) has_defaults: bool,
}

/// A Ceph pool and its purpose.
#[derive(Clone)]
pub(super) struct Pool<'t> {
    /// Its name, or its owner's name.
    pub(super) name: Cow<'t, str>,
    /// Its replication settings.
    pub(super) spec: Node<'t>,
    pub(super) purpose: PoolPurpose,
}

/// The purpose of a pool.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum PoolPurpose {
    /// Block devices.
    Block,
    /// The first data pool of a file system, which also holds backtraces for the others.
    FirstData,
    /// Data of a file system or an object store.
    Data,
    /// Metadata of a file system or an object store.
    Metadata,
}

/// The chart's list keys, with the kind of their items.
const LISTS: &[(&str, &str)] = &[
    ("cephBlockPools", "CephBlockPool"),
    ("cephFileSystems", "CephFilesystem"),
    ("cephObjectStores", "CephObjectStore"),
];

const KINDS: &[&str] = &[
    "CephBlockPool",
    "CephCluster",
    "CephFilesystem",
    "CephNFS",
    "CephObjectStore",
    "CephObjectZone",
];

/// Returns the Rook resources that an object or its values define. Skips external clusters, which use only the image
/// setting.
pub fn resources<'t>(object: &Object<'t>) -> Vec<RookResource<'t>> {
    let mut all = written_resources(object);
    all.retain(|it| it.kind != "CephCluster" || !it.spec.is_true("/external/enable"));
    all
}

fn written_resources<'t>(object: &Object<'t>) -> Vec<RookResource<'t>> {
    if object.group() == "ceph.rook.io" {
        let kind = KINDS.iter().find(|kind| **kind == object.kind);
        let found = kind.and_then(|kind| {
            Some(RookResource {
                kind,
                name: object.name.clone(),
                spec: object.root.get("spec")?,
                has_defaults: false,
            })
        });
        return found.into_iter().collect();
    }
    let Some(values) = values(object) else {
        return Vec::new();
    };
    let cluster = values.get("cephClusterSpec").map(|spec| RookResource {
        kind: "CephCluster",
        name: object.name.clone(),
        spec,
        has_defaults: true,
    });
    let listed = LISTS.iter().flat_map(|(key, kind)| {
        let items = values.get(key).into_iter().flat_map(Node::items);
        items.filter_map(|item| {
            Some(RookResource {
                kind,
                name: item.text_or_empty("name"),
                spec: item.get("spec")?,
                has_defaults: false,
            })
        })
    });
    cluster.into_iter().chain(listed).collect()
}

/// Returns the values of a `rook-ceph-cluster` release.
pub(super) fn values<'t>(object: &Object<'t>) -> Option<Node<'t>> {
    let release = ChartRelease::of(object)?;
    release
        .values
        .filter(|_| release.chart == "rook-ceph-cluster")
}

/// Returns the Ceph cluster that an object defines.
pub(super) fn cluster<'t>(object: &Object<'t>) -> Option<RookResource<'t>> {
    let mut all = resources(object).into_iter();
    all.find(|resource| resource.kind == "CephCluster")
}

/// Returns every Ceph cluster with the index of its object.
pub(super) fn clusters<'t>(set: &ObjectSet<'t>) -> Vec<(usize, RookResource<'t>)> {
    set.indexed()
        .filter_map(|(index, object)| Some((index, cluster(object)?)))
        .collect()
}

/// Returns the cluster of the pool at this index; `None` if it is missing or ambiguous.
pub(super) fn cluster_of<'c, 't>(
    set: &ObjectSet<'t>,
    clusters: &'c [(usize, RookResource<'t>)],
    pool: usize,
) -> Option<&'c (usize, RookResource<'t>)> {
    let namespace = |index: usize| set.objects[index].namespace.as_deref();
    let mut near = clusters
        .iter()
        .filter(|(cluster, _)| may_share_namespace(namespace(*cluster), namespace(pool)));
    near.next().filter(|_| near.next().is_none())
}

/// Returns the node that makes this a stretch cluster.
pub(super) fn stretch_setting<'t>(cluster: &RookResource<'t>) -> Option<Node<'t>> {
    cluster.spec.at("/mon/stretchCluster")
}

/// Returns the pools that an object defines.
pub(super) fn pools<'t>(object: &Object<'t>) -> Vec<Pool<'t>> {
    let mut found = Vec::new();
    for RookResource {
        kind, name, spec, ..
    } in resources(object)
    {
        let mut push = |spec: Option<Node<'t>>, purpose| {
            found.extend(spec.map(|spec| Pool {
                name: name.clone(),
                spec,
                purpose,
            }));
        };
        match kind {
            "CephBlockPool" => push(Some(spec), PoolPurpose::Block),
            "CephFilesystem" => {
                push(spec.get("metadataPool"), PoolPurpose::Metadata);
                for (at, pool) in spec.items_at("dataPools").enumerate() {
                    let first = if at == 0 {
                        PoolPurpose::FirstData
                    } else {
                        PoolPurpose::Data
                    };
                    push(Some(pool), first);
                }
            }
            "CephObjectStore" | "CephObjectZone" => {
                push(spec.get("metadataPool"), PoolPurpose::Metadata);
                push(spec.get("dataPool"), PoolPurpose::Data);
            }
            _ => {}
        }
    }
    found
}
