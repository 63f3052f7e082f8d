//! Counts the control-plane members and workers in cluster definitions.

use seaworthy_base::span::SourceId;
use seaworthy_engine::{Anchor, Site};
use seaworthy_model::{Inventory, Object, ObjectSet};
use seaworthy_yaml::Node;

/// The role of a group of members.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MemberRole {
    /// API servers, each with its etcd.
    ControlPlane,
    /// API servers without etcd, which need no quorum.
    ApiServer,
    /// etcd alone.
    Etcd,
}

/// A member count and its location.
#[derive(Debug)]
pub struct Members<'t> {
    /// What is counted.
    pub unit: MemberRole,
    /// How many there are.
    pub count: u64,
    /// Where the number is written.
    pub spot: Site<'t>,
}

/// Cluster API kinds whose `spec.replicas` (default 1) counts control-plane machines.
const CONTROL_PLANES: &[&str] = &[
    "KubeadmControlPlane",
    "RKE2ControlPlane",
    "KThreesControlPlane",
    "TalosControlPlane",
];

/// Returns every control plane and etcd cluster with a known size.
pub fn control_planes<'t>(set: &ObjectSet<'t>) -> Vec<Members<'t>> {
    let mut found = Vec::new();
    for (index, object) in set.indexed() {
        add_object_members(index, object, &mut found);
    }
    kops(set, &mut found);
    for (source, root) in set.plain_documents() {
        add_document_members(source, root, &mut found);
    }
    found
}

fn add_object_members<'t>(index: usize, object: &Object<'t>, found: &mut Vec<Members<'t>>) {
    let root = object.root;
    let mut add = |unit, count: Option<u64>, mark| {
        found.extend(count.map(|count| Members {
            unit,
            count,
            spot: Site::new(object.source, Some(index), mark),
        }));
    };
    match (object.group(), &*object.kind) {
        ("controlplane.cluster.x-k8s.io", kind) if CONTROL_PLANES.contains(&kind) => {
            let external = "/spec/kubeadmConfigSpec/clusterConfiguration/etcd/external";
            let unit = unit(root.at(external).is_some());
            match root.at("/spec/replicas") {
                Some(replicas) => add(unit, number(replicas), Anchor::Value(replicas)),
                // Patches usually omit the version.
                None if root.at("/spec/version").is_some() => {
                    if let Some(parent) = root.get("spec") {
                        add(unit, Some(1), Anchor::missing(parent, "replicas"));
                    }
                }
                None => {}
            }
        }
        ("cluster.x-k8s.io", "Cluster") => {
            if let Some(replicas) = root.at("/spec/topology/controlPlane/replicas") {
                add(
                    MemberRole::ControlPlane,
                    number(replicas),
                    Anchor::Value(replicas),
                );
            }
        }
        ("anywhere.eks.amazonaws.com", "Cluster") => {
            let etcd = root.at("/spec/externalEtcdConfiguration/count");
            if let Some(count) = root.at("/spec/controlPlaneConfiguration/count") {
                add(unit(etcd.is_some()), number(count), Anchor::Value(count));
            }
            if let Some(count) = etcd {
                add(MemberRole::Etcd, number(count), Anchor::Value(count));
            }
        }
        ("provisioning.cattle.io", "Cluster") => {
            if let Some(pools) = root.at("/spec/rkeConfig/machinePools") {
                let (control, etcd) = (
                    quantity(pools, "controlPlaneRole"),
                    quantity(pools, "etcdRole"),
                );
                add(unit(etcd != control), control, Anchor::Key(pools));
                if etcd != control {
                    add(MemberRole::Etcd, etcd, Anchor::Key(pools));
                }
            }
        }
        ("k0sctl.k0sproject.io", "Cluster") => {
            if let Some(hosts) = root.at("/spec/hosts") {
                let is_controller = |host: &Node| {
                    host.get("role")
                        .is_some_and(|role| role.text().starts_with("controller"))
                };
                add(
                    MemberRole::ControlPlane,
                    Some(hosts.items().filter(is_controller).count() as u64),
                    Anchor::Key(hosts),
                );
            }
        }
        _ => {}
    }
}

/// Returns the role of control-plane machines, which depends on whether etcd is external.
fn unit(is_etcd_elsewhere: bool) -> MemberRole {
    match is_etcd_elsewhere {
        true => MemberRole::ApiServer,
        false => MemberRole::ControlPlane,
    }
}

/// Counts the machines with a role in Rancher's pools; `None` if a pool has no quantity.
fn quantity(pools: Node, role: &str) -> Option<u64> {
    let own = pools
        .items()
        .filter(|pool| pool.get(role).and_then(Node::as_bool) == Some(true));
    own.map(|pool| pool.get("quantity").map_or(Some(1), number))
        .sum()
}

/// In kops, one control-plane group can have several machines, each an etcd member.
fn kops<'t>(set: &ObjectSet<'t>, found: &mut Vec<Members<'t>>) {
    for (index, object) in set.indexed() {
        if !object.is("kops.k8s.io", "Cluster") {
            continue;
        }
        // The events cluster runs on the same machines.
        let main = object
            .root
            .at("/spec/etcdClusters")
            .and_then(|clusters| clusters.items().next());
        let members = main.and_then(|cluster| {
            cluster
                .get("etcdMembers")
                .or_else(|| cluster.get("members"))
        });
        found.extend(members.map(|members| Members {
            unit: MemberRole::Etcd,
            count: members.items().count() as u64,
            spot: Site::new(object.source, Some(index), Anchor::Key(members)),
        }));
    }
}

/// `cluster.yml` of RKE1, a configuration of talhelper, an inventory of kubespray.
fn add_document_members<'t>(source: SourceId, root: Node<'t>, found: &mut Vec<Members<'t>>) {
    let mut add = |unit, count: usize, node| {
        if count > 0 {
            found.push(Members {
                unit,
                count: count as u64,
                spot: Site::new(source, None, Anchor::Key(node)),
            });
        }
    };
    if let Some(nodes) = root.get("nodes") {
        let has_role = |node: Node, wanted: &str| {
            let mut roles = node.items_at("role");
            roles.any(|role| role.text() == wanted)
        };
        if root.get("services").is_some() || root.get("cluster_name").is_some() {
            add(
                MemberRole::ControlPlane,
                nodes
                    .items()
                    .filter(|node| has_role(*node, "controlplane"))
                    .count(),
                nodes,
            );
        }
        if root.get("talosVersion").is_some() || root.get("clusterName").is_some() {
            let is_control = |node: &Node| node.is_true("controlPlane");
            add(
                MemberRole::ControlPlane,
                nodes.items().filter(is_control).count(),
                nodes,
            );
        }
    }
    if let Some(inventory) = Inventory::of(root) {
        let etcd = inventory.etcd();
        let groups = [
            (unit(etcd.is_some()), inventory.control_plane()),
            (MemberRole::Etcd, etcd),
        ];
        for (unit, machines) in groups {
            if let Some(machines) = machines {
                add(unit, machines.count() as usize, machines.list);
            }
        }
    }
}

/// Counts the workers in the set's cluster definitions.
pub(super) fn workers(set: &ObjectSet) -> u64 {
    let of = |object: &Object| {
        let root = object.root;
        match (object.group(), &*object.kind) {
            ("cluster.x-k8s.io", "MachineDeployment" | "MachinePool") => {
                root.at("/spec/replicas").map_or(Some(1), number)
            }
            ("kops.k8s.io", "InstanceGroup") if root.has_text("/spec/role", "Node") => {
                root.at("/spec/minSize").map_or(Some(1), number)
            }
            _ => None,
        }
    };
    let documents = set.plain_documents();
    let inventories = documents.filter_map(|(_, root)| Inventory::of(root));
    let listed: u64 = inventories.map(|inventory| inventory.workers()).sum();
    set.objects.iter().filter_map(of).sum::<u64>() + listed
}

fn number(node: Node) -> Option<u64> {
    node.text().parse().ok()
}
