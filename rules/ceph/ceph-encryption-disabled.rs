//! Ceph clusters without encryption.

use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_yaml::Node;

use super::rook::cluster;

pub(crate) fn check(context: &ObjectContext) -> Option<()> {
    let cluster = cluster(context.object)?;
    let spec = cluster.spec;
    let connections = spec.at("/network/connections");
    let encrypted = connections.and_then(|it| it.at("/encryption/enabled"));
    if encrypted.and_then(Node::as_bool) != Some(true) {
        let mark = encrypted.map_or(
            Anchor::missing(connections.unwrap_or(spec), "encryption"),
            Anchor::Value,
        );
        let name = &cluster.name;
        let message = format!("Ceph cluster `{name}` does not encrypt its network traffic");
        context.report(mark, message).case("network");
    }
    let storage = spec.get("storage")?;
    let all = storage.at("/config/encryptedDevice");
    let mut sets = storage.items_at("storageClassDeviceSets").peekable();
    let is_encrypted = match sets.peek() {
        Some(_) => sets.all(|set| set.is_true("/encrypted")),
        None => all.is_some_and(|all| all.text() == "true"),
    };
    if !is_encrypted {
        let mark = all.map_or(Anchor::missing(storage, "config"), Anchor::Value);
        let message = format!("Ceph cluster `{}` does not encrypt its disks", cluster.name);
        context.report(mark, message).case("disks");
    }
    Some(())
}
