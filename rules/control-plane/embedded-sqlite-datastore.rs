//! k3s servers that use SQLite.

use seaworthy_base::span::SourceId;
use seaworthy_engine::{Anchor, SetContext, Site};
use seaworthy_yaml::Node;

/// Packaged components of k3s that `disable` names; those of RKE2 begin with `rke2-` (docs.k3s.io, "Packaged Components").
const PACKAGED: &[&str] = &["traefik", "servicelb", "local-storage", "metrics-server"];

/// Options that only a server of k3s has (docs.k3s.io, "k3s server").
const OWN: &[&str] = &[
    "flannel-backend",
    "disable-network-policy",
    "secrets-encryption",
];

/// Options that select a datastore or join another server.
const KEPT: &[&str] = &[
    "cluster-init",
    "datastore-endpoint",
    "server",
    "cluster-reset",
];

pub(crate) fn check(context: &SetContext) {
    let documents: Vec<_> = context.plain_documents().collect();
    for (source, root) in &documents {
        if let Some(endpoint) = root.get("datastore-endpoint")
            && endpoint.text().starts_with("sqlite://")
        {
            violation(context, *source, Anchor::Value(endpoint));
        }
    }
    // Files in `config.yaml.d` are merged, so one datastore setting is enough.
    let is_kept = |root: &Node| KEPT.iter().any(|key| root.get(key).is_some());
    if documents.iter().any(|(_, root)| is_kept(root)) {
        return;
    }
    for (source, root) in documents.iter().filter(|(_, root)| is_server(*root)) {
        let place = Anchor::missing(*root, "cluster-init");
        violation(context, *source, place);
    }
}

fn is_server(root: Node) -> bool {
    let disabled = root.items_at("disable");
    let options = [
        "write-kubeconfig-mode",
        "tls-san",
        "cluster-cidr",
        "token",
        "node-taint",
        "kubelet-arg",
    ];
    let has = |names: &[&str]| names.iter().any(|name| root.get(name).is_some());
    let mut packaged = disabled.filter(|item| PACKAGED.contains(&&*item.text()));
    (packaged.next().is_some() && (has(&options) || has(OWN))) || (has(OWN) && has(&options))
}

fn violation(context: &SetContext, source: SourceId, mark: Anchor<'static, '_>) {
    let spot = Site::new(source, None, mark);
    let message = "k3s stores the cluster in a local SQLite file because `cluster-init` is not set";
    context.report(spot, message);
}
