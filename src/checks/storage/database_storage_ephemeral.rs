//! Databases whose data goes with the pod.

use super::database::{self, Server, VolumeLifetime};
use crate::rule::{Anchor, WorkloadContext};

pub(crate) fn check(context: &WorkloadContext) {
    for server in database::servers(context) {
        // With a lasting volume in the wrong place, that place is the fault.
        if server.lasting().next().is_none() {
            violation(context, &server);
        }
    }
}

fn violation<'t>(context: &WorkloadContext<'_, 't>, server: &Server<'t>) -> Option<()> {
    let directory = server.directories.first()?;
    let mounts: Vec<_> = server
        .directories
        .iter()
        .filter_map(|directory| server.mount_of(directory))
        .collect();
    let (name, container) = (server.database.name, server.container.name());
    let violation = match mounts.first() {
        None => context.report(server.image, format!(
                "{name} of container `{container}` keeps its data in `{directory}`, where no volume is: it is gone with the container"
            )),
        Some(mount) => {
            let VolumeLifetime::Pod(source) = mount.life else {
                return None;
            };
            let message = format!(
                "{name} of container `{container}` keeps its data in volume `{}`, which is gone with the pod",
                mount.volume
            );
            context.report(Anchor::Key(source), message).label(mount.node, "its data is here")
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
