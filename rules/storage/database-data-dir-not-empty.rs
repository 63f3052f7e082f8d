//! Databases that cannot initialize, because the root of a new disk contains `lost+found`.

use seaworthy_base::value::ImageReference;
use seaworthy_engine::WorkloadContext;
use seaworthy_model::VolumeTrait;

use super::database::{self, DatabaseServer};
use super::one_node::is_of;

pub(crate) fn check(context: &WorkloadContext) {
    for server in database::servers(context) {
        // An init container removes the directory, or a flag ignores it.
        if needs_empty_directory(&server) && !context.pod.spec.raw().contains("lost+found") {
            check_server(context, &server);
        }
    }
}

fn check_server(context: &WorkloadContext, server: &DatabaseServer) -> Option<()> {
    let [directory] = server.directories.as_slice() else {
        return None;
    };
    let mount = server.persistent().find(|mount| mount.path == *directory)?;
    let mut entries = server.container.node.items_at("volumeMounts");
    let entry = entries.find(|entry| entry.has_text("mountPath", &mount.node.text()))?;
    let is_root = entry.get("subPath").or(entry.get("subPathExpr")).is_none();
    // `PGDATA` can come from there.
    let may_be_moved = server.container.node.is_filled("envFrom");
    if is_root && !may_be_moved && is_ext4(context, &mount.volume)? {
        let (name, volume) = (&server.database.name, &mount.volume);
        let message =
            format!("{name} cannot initialize volume `{volume}`, whose root contains `lost+found`");
        context
            .report(mount.node, message)
            .container(server.container)
            .likely();
    }
    Some(())
}

/// MySQL ignores the directory since version 8, and Bitnami's images use a subdirectory.
fn needs_empty_directory(server: &DatabaseServer) -> bool {
    let image = server.image.text();
    let major = ImageReference::parse(&image).and_then(|image| database::major(image.tag?));
    server.database.image_volume
        && matches!(
            (server.database.name, major),
            ("PostgreSQL", _) | ("MySQL", Some(5))
        )
}

/// Whether the volume is a block device with the default file system; `None` if its class is unknown.
fn is_ext4(context: &WorkloadContext, volume: &str) -> Option<bool> {
    let graph = context.graph();
    let class = graph.storage_class(graph.claim(context.workload, volume)?)?;
    let is_disk = is_of(&class, VolumeTrait::OneNodeFileSystem)
        && !is_of(&class, VolumeTrait::NodeLocal)
        || class.provisioner.as_deref() == Some("driver.longhorn.io");
    let mut parameters = class.edge.iter().flat_map(|edge| {
        context.objects[edge.to.object]
            .root
            .entries_at("parameters")
    });
    Some(is_disk && !parameters.any(|value| matches!(&*value.text(), "btrfs" | "xfs" | "zfs")))
}
