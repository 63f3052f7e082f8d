//! Databases on ephemeral storage.

use seaworthy_engine::{Anchor, WorkloadContext};

use super::database::{self, DatabaseServer, VolumeLifetime};

pub(crate) fn check(context: &WorkloadContext) {
    for server in database::servers(context) {
        // `database-volume-misses-data-dir` reports a persistent volume at the wrong path.
        if server.persistent().next().is_none() {
            violation(context, &server);
        }
    }
}

fn violation(context: &WorkloadContext, server: &DatabaseServer) -> Option<()> {
    let directory = server.directories.first()?;
    let mounts: Vec<_> = server
        .directories
        .iter()
        .filter_map(|directory| server.mount_of(directory))
        .collect();
    let (name, container) = (server.database.name, server.container.name());
    let violation = match mounts.first() {
        None => context.report(
            server.image,
            format!("{name} in container `{container}` has no volume for `{directory}`"),
        ),
        Some(mount) => {
            let VolumeLifetime::Pod(source) = mount.life else {
                return None;
            };
            let message = format!(
                "{name} in container `{container}` stores its data in the ephemeral volume `{}`",
                mount.volume
            );
            context
                .report(Anchor::Key(source), message)
                .label(mount.node, "data stored here")
        }
    };
    violation
        .case(if server.database.may_be_lost {
            "loseable"
        } else {
            "store"
        })
        .container(&container)
        .likely();
    Some(())
}
