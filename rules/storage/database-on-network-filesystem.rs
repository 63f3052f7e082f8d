//! Databases on a network file system.

use seaworthy_base::finding::Label;
use seaworthy_base::value::path;
use seaworthy_engine::{Anchor, WorkloadContext, label_in};
use seaworthy_model::graph::Claim;
use seaworthy_model::{Container, VolumeTrait, Workload, WorkloadRole, role_of_image, source_of};
use seaworthy_yaml::{Kind, Node};

use super::database;
use super::one_node::is_of;

pub(crate) fn check(context: &WorkloadContext) {
    let workload = context.workload;
    let can_be_remote = workload.object.root.is_filled("/spec/volumeClaimTemplates")
        || context.pod.volumes().any(|volume| {
            volume.has_any(&["azureFile", "ephemeral", "nfs", "persistentVolumeClaim"])
        });
    if !workload.is_long_running() || !can_be_remote {
        return;
    }
    let servers = database::servers(context);
    let mut told: Vec<u32> = Vec::new();
    for server in &servers {
        for directory in &server.directories {
            let Some(mount) = server.mount_of(directory) else {
                continue;
            };
            if let Some(remote) = remote(context, workload, &mount.volume)
                && !told.contains(&mount.node.id())
            {
                told.push(mount.node.id());
                remote.violation(context, server.container, server.database.name, mount.node);
            }
        }
    }
    for container in context.pod.containers() {
        for mount in container.node.items_at("volumeMounts") {
            if let (Some(name), Some(at)) = (mount.get("name"), mount.get("mountPath"))
                && let Some(remote) = remote(context, workload, &name.text())
                && let Some(what) = files_of(container, &path::clean(&at.text()))
            {
                remote.violation(context, container, what, at);
            }
        }
    }
}

/// A volume on a network file system.
struct NetworkVolume<'t> {
    /// Its location in the pod.
    mark: Anchor<'static, 't>,
    /// The evidence that it is a network file system.
    label: Option<Label>,
    how: String,
}

impl<'t> NetworkVolume<'t> {
    fn violation(
        self,
        context: &WorkloadContext<'_, 't>,
        container: Container<'t>,
        what: &str,
        mount: Node<'t>,
    ) {
        let name = container.name();
        let message = format!("{what} in container `{name}` stores its data {}", self.how);
        let mut labels = vec![context.label(Anchor::Value(mount), "data stored here")];
        labels.extend(self.label);
        context
            .report(self.mark, message)
            .container(&name)
            .likely()
            .labels(labels);
    }
}

fn remote<'s, 't>(
    context: &WorkloadContext<'s, 't>,
    workload: Workload<'s, 't>,
    volume: &str,
) -> Option<NetworkVolume<'t>> {
    let written = workload.pod.volume(volume);
    for source in ["nfs", "azureFile"] {
        if let Some(source) = written.and_then(|volume| volume.get(source)) {
            return Some(NetworkVolume {
                mark: Anchor::Key(source),
                label: None,
                how: "on a network file system".to_owned(),
            });
        }
    }
    let claim = context.graph().claim(workload, volume)?;
    let mark = match claim.edge {
        Some(edge) => edge.from.node,
        None => claim.spec.get("storageClassName")?,
    };
    remote_volume(context, claim, mark).or_else(|| remote_class(context, claim, mark))
}

/// Checks a claim that is bound to a PersistentVolume in the set.
fn remote_volume<'t>(
    context: &WorkloadContext<'_, 't>,
    claim: Claim<'t>,
    mark: Node<'t>,
) -> Option<NetworkVolume<'t>> {
    let name = claim.spec.get("volumeName")?.text();
    let (index, volume) = context
        .graph()
        .cluster_wide(("", "PersistentVolume"), &name)?;
    let source = source_of(volume, VolumeTrait::NetworkFileSystem)?;
    let of = match source.kind() {
        Kind::Scalar => Anchor::Value(source),
        _ => Anchor::Key(source),
    };
    Some(NetworkVolume {
        mark: Anchor::Value(mark),
        label: Some(label_in(context, index, of, "network file system")),
        how: format!("on the network file system `{name}`"),
    })
}

fn remote_class<'t>(
    context: &WorkloadContext<'_, 't>,
    claim: Claim<'t>,
    mark: Node<'t>,
) -> Option<NetworkVolume<'t>> {
    let class = context.graph().storage_class(claim)?;
    if !is_of(&class, VolumeTrait::NetworkFileSystem) {
        return None;
    }
    let label = class.edge.map(|edge| {
        let root = context.objects[edge.to.object].root;
        let provisioner = root.get("provisioner").unwrap_or(edge.to.node);
        label_in(
            context,
            edge.to.object,
            provisioner,
            "provisions network file systems",
        )
    });
    Some(NetworkVolume {
        mark: Anchor::Value(mark),
        label,
        how: format!("in the network file class `{}`", class.name),
    })
}

/// Returns Prometheus or SQLite if either stores files below the mount.
fn files_of(container: Container, mount: &str) -> Option<&'static str> {
    let image = container.image?.text();
    let is_below = |file: &str| path::is_at_or_below(&path::clean(file), mount);
    if role_of_image(&image) == Some(WorkloadRole::Prometheus) && image.contains("/prometheus") {
        return is_below(&prometheus_directory(container)).then_some("Prometheus");
    }
    let variables = container.node.items_at("env");
    let values = variables.filter_map(|variable| variable.get("value"));
    let mut files = values
        .map(Node::text)
        .filter_map(|value| sqlite_file(&value));
    files.any(|file| is_below(&file)).then_some("SQLite")
}

/// `--storage.tsdb.path`, or the image's working directory with the flag's default.
fn prometheus_directory(container: Container) -> String {
    let arguments = container.node.items_at("args");
    let mut told = arguments.filter_map(|argument| {
        let text = argument.text();
        text.strip_prefix("--storage.tsdb.path=").map(str::to_owned)
    });
    told.next().unwrap_or_else(|| "/prometheus/data".to_owned())
}

/// Returns the database file in a value such as `sqlite:////data/app.db` or `/data/app.sqlite3`.
fn sqlite_file(value: &str) -> Option<String> {
    let value = value.split('?').next()?;
    let (scheme, file) = match value.split_once(':') {
        Some((scheme, file)) if scheme.starts_with("sqlite") => (true, file),
        _ => (false, value),
    };
    let endings = [".sqlite", ".sqlite3"];
    let is_file = endings.iter().any(|ending| file.ends_with(ending)) || scheme;
    // After the scheme, three slashes begin a relative path and four an absolute one.
    let absolute = match scheme {
        true => file.strip_prefix("///").unwrap_or(file),
        false => file,
    };
    (is_file && absolute.starts_with('/')).then(|| absolute.to_owned())
}
