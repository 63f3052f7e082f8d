//! Facts about official database images.

use DataDirectory::{At, By, Configured, Since};

/// A database and the location of its data.
pub(super) struct Database {
    /// Its name in messages.
    pub(super) name: &'static str,
    /// Its official and vendor image repositories, without Docker Hub's `library/`.
    pub(super) repositories: &'static [&'static str],
    /// Its default data directory.
    pub(super) directory: DataDirectory,
    /// Variables that override the directory.
    pub(super) variables: &'static [&'static str],
    /// Flags that override the directory.
    pub(super) flags: &'static [&'static str],
    /// The names of its server binaries, other than the image's entrypoint.
    pub(super) servers: &'static [&'static str],
    /// Whether the image declares the directory as a volume, which hides mounts above it.
    pub(super) image_volume: bool,
    /// Whether it is often used as a disposable cache or queue.
    pub(super) may_be_lost: bool,
}

/// A default data directory.
pub(super) enum DataDirectory {
    /// A fixed path.
    At(&'static str),
    /// The first path up to this major version, then the second, with `{}` replaced by the major version.
    Since(u32, &'static str, &'static str),
    /// By major version; not known for others.
    By(&'static [(u32, &'static str)]),
    /// No default: it must be configured.
    Configured,
}

pub(super) const DATABASES: &[Database] = table!("databases");
