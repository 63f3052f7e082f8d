//! etcd clusters with a quorum in one zone.

use rustc_hash::FxHashMap;
use seaworthy_engine::{Anchor, SetContext};
use seaworthy_yaml::Node;

/// Zones and subnets of kops by the name of an instance group.
type Groups<'t> = FxHashMap<String, Node<'t>>;

pub(crate) fn check(context: &SetContext) {
    let mut groups: FxHashMap<String, Groups<'_>> = FxHashMap::default();
    for object in &context.objects {
        let spec = object
            .root
            .get("spec")
            .filter(|_| object.is("kops.k8s.io", "InstanceGroup"));
        if let Some(spec) = spec {
            let cluster = object
                .root
                .text_or_empty("/metadata/labels/kops.k8s.io~1cluster")
                .into_owned();
            let own = groups.entry(cluster).or_default();
            own.insert(object.name.to_string(), spec);
        }
    }
    // A group that names no cluster belongs to the only one.
    let unnamed = groups.remove("").unwrap_or_default();
    for (index, cluster) in context.indexed() {
        if !cluster.is("kops.k8s.io", "Cluster") {
            continue;
        }
        let own = groups.get(&*cluster.name).unwrap_or(&unnamed);
        let Some(spec) = cluster.root.get("spec") else {
            continue;
        };
        let zones = zones_of_subnets(spec);
        let all: rustc_hash::FxHashSet<_> = zones.values().collect();
        let is_one_zone = all.len() < 2 || context.cluster.is_in_one_zone();
        for members in etcd_members(spec) {
            if let Some((zone, held, total)) = shared(members, own, &zones) {
                let object = &context.objects[index];
                let message =
                    format!("{object} has {held} of {total} etcd members in zone `{zone}`");
                context
                    .report((index, Anchor::Key(members)), message)
                    .info_if(is_one_zone);
            }
        }
    }
}

fn etcd_members(spec: Node<'_>) -> impl Iterator<Item = Node<'_>> {
    let clusters = spec.items_at("etcdClusters");
    clusters.filter_map(|cluster| {
        cluster
            .get("etcdMembers")
            .or_else(|| cluster.get("members"))
    })
}

/// The zone of each subnet; v1alpha3 has them below `networking`.
fn zones_of_subnets(spec: Node) -> FxHashMap<String, String> {
    let subnets = spec
        .get("subnets")
        .or_else(|| spec.at("/networking/subnets"));
    let named = subnets
        .into_iter()
        .flat_map(Node::items)
        .filter_map(|subnet| {
            let name = subnet.get("name")?.text().into_owned();
            Some((name, subnet.get("zone")?.text().into_owned()))
        });
    named.collect()
}

/// Returns the zone with a quorum, its member count and the total (at least three). `None` if any member's zone is
/// unknown.
fn shared(
    members: Node,
    groups: &Groups,
    zones: &FxHashMap<String, String>,
) -> Option<(String, usize, usize)> {
    let total = members.items().count();
    let mut held: FxHashMap<String, usize> = FxHashMap::default();
    for member in members.items() {
        let group = groups.get(&*member.get("instanceGroup")?.text())?;
        *held.entry(zone_of(*group, zones)?).or_default() += 1;
    }
    let (zone, count) = held
        .into_iter()
        .max_by_key(|(zone, count)| (*count, zone.clone()))?;
    (total >= 3 && count > total / 2).then_some((zone, count, total))
}

/// The one zone of an instance group.
fn zone_of(group: Node, zones: &FxHashMap<String, String>) -> Option<String> {
    let only = |list: &str| {
        let items: Vec<_> = group.get(list)?.items().collect();
        match items.as_slice() {
            [item] => Some(item.text().into_owned()),
            _ => None,
        }
    };
    if group.get("zones").is_some() {
        return only("zones");
    }
    zones.get(&only("subnets")?).cloned()
}
