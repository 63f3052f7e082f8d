//! Databases with a lasting volume that their data is not in.

use super::database::{self, Mount, Server};
use crate::rule::{Diagnostic, WorkloadContext};
use crate::value::path;

pub(crate) fn check(context: &WorkloadContext) {
    for server in database::servers(context) {
        // Of a version that is not known, the directory is not.
        if let [directory] = server.directories.as_slice() {
            beside(context, &server, directory).or_else(|| hidden(context, &server, directory));
        }
    }
}

/// Nothing is mounted where the data is.
fn beside<'c, 't>(
    context: &'c WorkloadContext<'_, 't>,
    server: &Server<'t>,
    directory: &str,
) -> Option<Diagnostic<'c>> {
    if server.mount_of(directory).is_some() || server.has_settings && !server.is_told {
        return None;
    }
    let mount = server.lasting().next()?;
    let message = format!(
        "volume `{}` is mounted beside the data of {}, which is in `{directory}`",
        mount.volume, server.database.name
    );
    Some(violation(context, server, mount, "beside", message))
}

/// The image's own volume lies over the one that is mounted above it.
fn hidden<'c, 't>(
    context: &'c WorkloadContext<'_, 't>,
    server: &Server<'t>,
    directory: &str,
) -> Option<Diagnostic<'c>> {
    let mount = server.mount_of(directory)?;
    let own = own_volume(server, directory)?;
    let is_above = mount.path != own && path::is_at_or_below(&own, &mount.path);
    if !is_above || server.lasting().all(|lasting| lasting.path != mount.path) {
        return None;
    }
    let message = format!(
        "the data of {} is not in volume `{}`: over `{own}` lies a volume of the image itself, which is gone with the container",
        server.database.name, mount.volume
    );
    Some(violation(context, server, mount, "hidden", message))
}

/// The directory that the image declares a volume, where it is known: the default one.
fn own_volume(server: &Server<'_>, directory: &str) -> Option<String> {
    if !server.database.image_volume || server.is_told {
        return None;
    }
    // From 18 on, the volume of PostgreSQL is the directory above those of all versions.
    Some(match directory.strip_prefix("/var/lib/postgresql/") {
        Some(rest) if rest != "data" => "/var/lib/postgresql".to_owned(),
        _ => directory.to_owned(),
    })
}

fn violation<'c, 't>(
    context: &'c WorkloadContext<'_, 't>,
    server: &Server<'t>,
    mount: &Mount<'t>,
    case: &str,
    message: String,
) -> Diagnostic<'c> {
    context
        .report(mount.node, message)
        .case(case)
        .container(server.container)
        .label(server.image, "this image says where the data is")
}
