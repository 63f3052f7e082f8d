//! Finds the storage of Prometheus servers.

use seaworthy_model::{ObjectSet, Workload, WorkloadRole, role_of_image};
use seaworthy_yaml::Node;

use crate::registry::data::{DirectoryStorage, data_at};

/// A metrics server that runs as a plain workload.
#[derive(Clone, Debug)]
pub(super) struct MetricsServer<'s, 't> {
    pub(super) workload: Workload<'s, 't>,
    /// The container that keeps the metrics.
    pub(super) container: Node<'t>,
    /// Its data directory.
    pub(super) directory: String,
    /// Its arguments, as written.
    pub(super) arguments: Vec<Node<'t>>,
}

/// Programs by the last segment of their image, with the flag that names the directory and its default in the image.
const PROGRAMS: &[(&str, &str, &str)] = &[
    ("prometheus", "storage.tsdb.path", "/prometheus"),
    (
        "victoria-metrics",
        "storageDataPath",
        "/victoria-metrics-data",
    ),
];

/// The servers of a set that keep metrics.
pub(super) fn servers<'s, 't>(set: &'s ObjectSet<'t>) -> Vec<MetricsServer<'s, 't>> {
    let long = set
        .workloads()
        .filter(|workload| workload.is_long_running());
    // Operators manage the storage of their own resources.
    let plain = long.filter(|workload| workload.object.is_builtin());
    plain.filter_map(server).collect()
}

fn server<'s, 't>(workload: Workload<'s, 't>) -> Option<MetricsServer<'s, 't>> {
    workload.pod.containers().find_map(|container| {
        let image = container.image?.text();
        let path = seaworthy_base::value::ImageReference::parse(&image)?.path;
        let last = path.rsplit('/').next()?;
        let (_, flag, default) = PROGRAMS
            .iter()
            .find(|(name, ..)| *name == last)
            .filter(|_| role_of_image(&image) == Some(WorkloadRole::Prometheus))?;
        let lists = container.node.each_of(["command", "args"]);
        let arguments: Vec<_> = lists.flat_map(Node::items).collect();
        let directory = flag_of(&arguments, flag).map(|(_, value)| value);
        let is_agent = flag_of(&arguments, "agent").is_some()
            || flag_of(&arguments, "enable-feature")
                .is_some_and(|(_, value)| value.contains("agent"));
        (!is_agent).then(|| MetricsServer {
            workload,
            container: container.node,
            directory: directory.unwrap_or_else(|| (*default).to_owned()),
            arguments,
        })
    })
}

/// Returns a flag's node and value, which can be empty.
pub(super) fn flag_of<'t>(arguments: &[Node<'t>], name: &str) -> Option<(Node<'t>, String)> {
    arguments.iter().enumerate().find_map(|(at, node)| {
        let text = node.text();
        let rest = text
            .trim_start_matches('-')
            .strip_prefix(name)
            .filter(|_| text.starts_with('-'))?;
        match rest.strip_prefix('=') {
            Some(value) => Some((*node, value.to_owned())),
            None if rest.is_empty() => {
                let next = arguments.get(at + 1).map(|next| (*next, next.text()));
                let next = next.filter(|(_, value)| !value.starts_with('-'));
                Some(next.map_or((*node, String::new()), |(node, value)| {
                    (node, value.into_owned())
                }))
            }
            None => None,
        }
    })
}

impl<'t> MetricsServer<'_, 't> {
    /// Returns the storage behind the data directory.
    pub(super) fn data(&self) -> Option<DirectoryStorage<'t>> {
        let directory = match self.directory.starts_with('/') {
            true => self.directory.clone(),
            // Relative paths start at the image's working directory.
            false => format!("/prometheus/{}", self.directory),
        };
        data_at(self.workload, self.container, &directory)
    }
}
