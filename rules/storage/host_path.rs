//! Reads a pod's `hostPath` volumes, their mounts and the pod's purpose.

use std::borrow::Cow;

use rustc_hash::FxHashMap;
use seaworthy_base::finding::Label;
use seaworthy_base::value::{path, placeholder};
use seaworthy_engine::{ViolationBuilder, WorkloadContext};
use seaworthy_model::defaults;
use seaworthy_yaml::Node;

/// A `hostPath` volume whose path is known.
pub(crate) struct HostPath<'t> {
    /// The `path` field.
    pub(super) node: Node<'t>,
    /// The resolved path. `/var/run` becomes `/run`, which it always links to.
    pub(crate) path: String,
    /// The volume's name.
    pub(crate) volume: Cow<'t, str>,
    /// The `volumeMounts` of the pod that mount it.
    pub(crate) mounts: Vec<HostPathMount<'t>>,
}

/// One mount of a volume.
pub(crate) struct HostPathMount<'t> {
    /// The entry of `volumeMounts`.
    pub(super) node: Node<'t>,
    /// The container's name.
    pub(super) container: Cow<'t, str>,
    /// Whether the mount is writable, which is the default.
    pub(super) is_writable: bool,
}

/// The purpose of a pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum PodPurpose {
    /// One on every node.
    DaemonSet,
    /// Runs to completion.
    Job,
    /// Exists to mount volumes on its node.
    StorageDriver,
    /// One pod that runs on one named node.
    Pinned,
    /// Any other workload, which can run on any node.
    Other,
}

/// Returns the pod's `hostPath` volumes.
pub(crate) fn of<'t>(context: &WorkloadContext<'_, 't>) -> Vec<HostPath<'t>> {
    let volumes = context.pod.volumes().filter_map(|volume| {
        let node = volume.get("hostPath")?.get("path")?;
        let text = node
            .as_str()
            .filter(|text| !placeholder::is_placeholder(text))?;
        // Windows drive and pipe paths are not supported.
        let text = Some(text).filter(|text| text.starts_with('/'))?;
        Some(HostPath {
            node,
            path: resolved(&text),
            volume: volume.text_or_empty("name"),
            mounts: Vec::new(),
        })
    });
    let mut volumes: Vec<_> = volumes.collect();
    if !volumes.is_empty() {
        let mut mounts = mounts(context);
        for volume in &mut volumes {
            volume.mounts = mounts.remove(&volume.volume).unwrap_or_default();
        }
    }
    volumes
}

/// Every mount of the pod, by the name of its volume.
fn mounts<'t>(
    context: &WorkloadContext<'_, 't>,
) -> FxHashMap<Cow<'t, str>, Vec<HostPathMount<'t>>> {
    let mut found: FxHashMap<_, Vec<_>> = FxHashMap::default();
    for container in context.pod.containers() {
        for node in container.node.items_at("volumeMounts") {
            let Some(name) = node.text_at("name") else {
                continue;
            };
            found.entry(name).or_default().push(HostPathMount {
                node,
                container: container.name(),
                is_writable: node.bool_at("readOnly") != Some(true),
            });
        }
    }
    found
}

fn resolved(text: &str) -> String {
    let path = path::clean(text);
    match path.strip_prefix("/var/run") {
        Some(rest) if path::is_at_or_below(&path, "/var/run") => format!("/run{rest}"),
        _ => path,
    }
}

impl<'t> HostPath<'t> {
    /// Whether any container can write to it.
    pub(super) fn is_writable(&self) -> bool {
        self.mounts.iter().any(|mount| mount.is_writable)
    }

    /// Whether the path is at or below one of these.
    pub(super) fn is_below_any<'a>(&self, directories: impl IntoIterator<Item = &'a str>) -> bool {
        directories
            .into_iter()
            .any(|directory| path::is_at_or_below(&self.path, directory))
    }

    /// Reports the path and labels its first mount, preferring a writable one.
    pub(crate) fn violation<'c>(
        &self,
        context: &'c WorkloadContext<'_, 't>,
        case: Option<&str>,
        message: String,
    ) -> ViolationBuilder<'c> {
        let first = self
            .mounts
            .iter()
            .find(|mount| mount.is_writable)
            .or(self.mounts.first());
        context
            .report(self.node, message)
            .case(case)
            .labels(first.map(|mount| self.label(context, mount)))
    }

    fn label(&self, context: &WorkloadContext<'_, 't>, mount: &HostPathMount<'t>) -> Label {
        let place = mount.node.get("mountPath").unwrap_or(mount.node);
        let how = if mount.is_writable {
            "can write here"
        } else {
            "can read here"
        };
        context.label(place, format!("container `{}` {how}", mount.container))
    }
}

/// Returns the pod's purpose.
pub(super) fn owner(context: &WorkloadContext) -> PodPurpose {
    let workload = context.workload;
    match &*workload.object.kind {
        "DaemonSet" => PodPurpose::DaemonSet,
        "Job" | "CronJob" | "Workflow" | "CronWorkflow" | "ScaledJob" => PodPurpose::Job,
        _ if workload.pod.is_storage_driver() => PodPurpose::StorageDriver,
        _ if is_pinned(workload.object.root, workload.pod.spec) => PodPurpose::Pinned,
        _ => PodPurpose::Other,
    }
}

/// One replica on a named node.
fn is_pinned(object: Node, pod: Node) -> bool {
    let replicas = defaults::REPLICAS.or(object.at("/spec/replicas"));
    replicas.is_some_and(|replicas| replicas <= 1) && super::one_node::selects_one_node(pod)
}
