//! Databases whose persistent volume does not cover their data.

use seaworthy_base::value::path;
use seaworthy_engine::{ViolationBuilder, WorkloadContext};

use super::database::{self, DatabaseMount, DatabaseServer};

pub(crate) fn check(context: &WorkloadContext) {
    for server in database::servers(context) {
        // The directory is known only if the version is.
        if let [directory] = server.directories.as_slice() {
            report_unmounted(context, &server, directory)
                .or_else(|| hidden(context, &server, directory));
        }
    }
}

/// Reports a data directory without a mount.
fn report_unmounted<'c>(
    context: &'c WorkloadContext,
    server: &DatabaseServer,
    directory: &str,
) -> Option<ViolationBuilder<'c>> {
    // In the image of Neo4j, this is a link to `/data`.
    let is_linked = server
        .persistent()
        .any(|mount| mount.path == "/var/lib/neo4j/data");
    if server.mount_of(directory).is_some()
        || is_linked
        || server.has_settings && !server.is_configured
    {
        return None;
    }
    let mount = server.persistent().next()?;
    let (volume, name) = (&mount.volume, &server.database.name);
    let message = format!("volume `{volume}` does not cover the {name} data in `{directory}`");
    Some(violation(context, server, mount, "beside", message))
}

/// Reports an image volume that hides the mount above it.
fn hidden<'c>(
    context: &'c WorkloadContext,
    server: &DatabaseServer,
    directory: &str,
) -> Option<ViolationBuilder<'c>> {
    let mount = server.mount_of(directory)?;
    let own = own_volume(server, directory)?;
    let is_above = mount.path != own && path::is_at_or_below(&own, &mount.path);
    if !is_above
        || server
            .persistent()
            .all(|persistent| persistent.path != mount.path)
    {
        return None;
    }
    let (volume, name) = (&mount.volume, &server.database.name);
    let message = format!("volume `{volume}` is hidden by the {name} image's volume at `{own}`");
    Some(violation(context, server, mount, "hidden", message))
}

/// Returns the directory that the image declares as a volume, if known.
fn own_volume(server: &DatabaseServer, directory: &str) -> Option<String> {
    if !server.database.image_volume || server.is_configured {
        return None;
    }
    // From 18 on, the volume of PostgreSQL is the directory above those of all versions.
    Some(match directory.strip_prefix("/var/lib/postgresql/") {
        Some(rest) if rest != "data" => "/var/lib/postgresql".to_owned(),
        _ => directory.to_owned(),
    })
}

fn violation<'c>(
    context: &'c WorkloadContext,
    server: &DatabaseServer,
    mount: &DatabaseMount,
    case: &str,
    message: String,
) -> ViolationBuilder<'c> {
    context
        .report(mount.node, message)
        .case(case)
        .container(server.container)
        .label(server.image, "image determines the data directory")
}
