//! Missing, temporary or shared Ceph data directories.

use std::collections::BTreeMap;

use seaworthy_base::value::{path, placeholder};
use seaworthy_engine::{Anchor, SetContext};
use seaworthy_yaml::Node;

use super::rook::{RookResource, clusters};

/// Directories that are emptied when a node boots.
const TEMPORARY: &[&str] = &["/dev", "/mnt/tmp", "/run", "/tmp", "/var/run", "/var/tmp"];

/// Directories that Rook mounts itself: <https://rook.io/docs/rook/latest/CRDs/Cluster/ceph-cluster-crd/>.
const FORBIDDEN: &[&str] = &["/etc/ceph", "/rook", "/var/log/ceph"];

pub(crate) fn check(context: &SetContext) {
    let mut seen: BTreeMap<String, (usize, Node<'_>)> = BTreeMap::new();
    for (index, cluster) in clusters(context) {
        let directory = cluster.spec.get("dataDirHostPath");
        let text = directory.map(Node::text).unwrap_or_default();
        if placeholder::is_placeholder(&text) {
            continue;
        }
        let Some(node) = directory.filter(|_| !text.is_empty()) else {
            missing(context, index, &cluster, directory);
            continue;
        };
        let cleaned = path::clean(&text);
        unsafe_path(context, index, node, &cleaned);
        match seen.get(&cleaned) {
            Some(&(other, place)) => {
                let object = &context.objects[index];
                let message =
                    format!("{object} shares the data directory `{cleaned}` with another cluster");
                let words = format!("also used by `{}`", context.objects[other].name);
                context
                    .report((index, node), message)
                    .case("shared")
                    .label((other, place), words);
            }
            None => {
                seen.insert(cleaned, (index, node));
            }
        }
    }
}

fn missing(context: &SetContext, index: usize, cluster: &RookResource, directory: Option<Node>) {
    let has_claims = cluster.spec.at("/mon/volumeClaimTemplate").is_some();
    if has_claims || directory.is_none() && cluster.has_defaults {
        return;
    }
    let mark = Anchor::field(cluster.spec, "dataDirHostPath");
    let name = &cluster.name;
    let message =
        format!("monitors of `{name}` lose their data on restart without `dataDirHostPath`");
    context.report((index, mark), message).case("unset");
}

fn unsafe_path(context: &SetContext, index: usize, node: Node, path: &str) {
    let is_in = |directories: &[&str]| {
        directories
            .iter()
            .any(|directory| path::is_at_or_below(path, directory))
    };
    let (case, what) = if is_in(TEMPORARY) {
        ("temporary", "is emptied when the node boots")
    } else if is_in(FORBIDDEN) {
        ("forbidden", "conflicts with one of Rook's own mounts")
    } else {
        return;
    };
    let message = format!("Ceph data directory `{path}` {what}");
    context.report((index, node), message).case(case);
}
