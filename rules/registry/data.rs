//! Finds the volume behind a container's directory.

use seaworthy_base::value::path;
use seaworthy_model::Workload;
use seaworthy_yaml::Node;

use super::settings::RegistrySettings;

/// The storage behind a directory.
#[derive(Clone, Copy, Debug)]
pub(crate) enum DirectoryStorage<'t> {
    /// In the container's own file system.
    Unmounted,
    /// In a volume of the pod.
    Volume {
        /// The volume.
        volume: Node<'t>,
        /// Its mount.
        mount: Node<'t>,
    },
    /// In a volume that is made from a claim template.
    Template {
        /// Its mount.
        mount: Node<'t>,
    },
}

/// Returns a registry's image storage; `None` if it is unknown or not a file system.
pub(super) fn data<'t>(
    workload: Workload<'_, 't>,
    settings: &RegistrySettings<'t>,
) -> Option<DirectoryStorage<'t>> {
    let directory = settings
        .directory
        .as_deref()
        .filter(|_| settings.is_known)?;
    data_at(workload, settings.container.node, directory)
}

/// Returns the storage behind a directory; `None` if its subdirectories have separate mounts.
pub(crate) fn data_at<'t>(
    workload: Workload<'_, 't>,
    container: Node<'t>,
    directory: &str,
) -> Option<DirectoryStorage<'t>> {
    let directory = path::clean(directory);
    let mounts = container.items_at("volumeMounts");
    let placed =
        mounts.filter_map(|mount| Some((path::clean(&mount.get("mountPath")?.text()), mount)));
    let placed: Vec<_> = placed.collect();
    let above = placed
        .iter()
        .filter(|(at, _)| path::is_at_or_below(&directory, at));
    let Some((_, mount)) = above.max_by_key(|(at, _)| at.len()) else {
        // Subdirectories can have separate mounts.
        let is_split = placed
            .iter()
            .any(|(at, _)| path::is_at_or_below(at, &directory));
        return (!is_split).then_some(DirectoryStorage::Unmounted);
    };
    let name = mount.get("name")?.text();
    let volume = workload.pod.volume(&name);
    Some(match volume {
        Some(volume) => DirectoryStorage::Volume {
            volume,
            mount: *mount,
        },
        None => DirectoryStorage::Template { mount: *mount },
    })
}
