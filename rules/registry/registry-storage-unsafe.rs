//! Registries on ephemeral storage.

use seaworthy_base::finding::Label;
use seaworthy_engine::{Anchor, SetContext, label_in};
use seaworthy_model::{ChartRelease, Workload};
use seaworthy_yaml::Node;

use super::data::{DirectoryStorage, data};
use super::registries::Registries;
use super::settings::RegistrySettings;

pub(crate) fn check(context: &SetContext) -> Option<()> {
    for (index, object) in context.indexed() {
        if let Some(release) = ChartRelease::of(object).filter(|release| release.is_whole) {
            check_release(context, index, &release);
        }
    }
    let registries = Registries::of(context)?;
    let graph = registries.graph;
    let registries = registries.all.iter().filter(|registry| !registry.is_mirror);
    for workload in registries
        .flat_map(|registry| &registry.members)
        .filter_map(|&member| graph.workload(member))
    {
        let Some(settings) = RegistrySettings::of(graph, workload) else {
            continue;
        };
        if settings.is_read_only {
            continue;
        }
        evaluate(context, workload, &settings);
    }
    Some(())
}

/// Registry charts: the value that enables persistence, its default, and the value that selects an object store.
const CHARTS: &[(&str, bool, &str)] = &[
    // <https://github.com/twuni/docker-registry.helm/blob/main/values.yaml>
    ("docker-registry", false, "/storage"),
    // <https://github.com/goharbor/harbor-helm/blob/main/values.yaml>
    ("harbor", true, "/persistence/imageChartStorage/type"),
];

/// Checks the storage of an unrendered release.
fn check_release<'t>(
    context: &SetContext<'_, 't>,
    index: usize,
    release: &ChartRelease<'t>,
) -> Option<()> {
    let (chart, is_on, store) = CHARTS.iter().find(|(chart, ..)| *chart == release.chart)?;
    let enabled = release.value("/persistence/enabled");
    let is_on = enabled.map_or(Some(*is_on), Node::as_bool)?;
    let store = release.value(store).map(Node::text);
    if is_on || store.is_some_and(|store| store != "filesystem") {
        return None;
    }
    let mark = match enabled {
        Some(enabled) => Anchor::Value(enabled),
        None => Anchor::missing(
            release.value("/persistence").or(release.values)?,
            "persistence",
        ),
    };
    let object = &context.objects[index];
    let message = format!("{object} stores the images of `{chart}` in an `emptyDir`");
    context
        .report((index, mark), message)
        .case("release")
        .likely();
    Some(())
}

fn evaluate(context: &SetContext, workload: Workload, settings: &RegistrySettings) -> Option<()> {
    let container = settings.container;
    let name = container.name();
    let directory = settings.directory.as_deref()?;
    let (case, mark, what, label) = match data(workload, settings)? {
        DirectoryStorage::Unmounted => {
            let mark = Anchor::missing(container.node, "volumeMounts");
            ("none", mark, "the container's file system".to_owned(), None)
        }
        DirectoryStorage::Template { .. } => return None,
        DirectoryStorage::Volume { volume, mount } => {
            let label = label_in(
                context,
                workload.index,
                mount.get("mountPath")?,
                "images stored here",
            );
            let (case, field, what) = kind(workload, volume)?;
            (case, Anchor::Key(field), what, Some(label))
        }
    };
    let message = format!("registry `{name}` stores images (`{directory}`) in {what}");
    let labels: Vec<Label> = label.into_iter().collect();
    context
        .report((workload.index, mark), message)
        .case(case)
        .container(&name)
        .labels(labels);
    Some(())
}

/// The case of a volume that does not outlive its pod or stays behind on a node.
fn kind<'t>(
    workload: Workload<'_, 't>,
    volume: Node<'t>,
) -> Option<(&'static str, Node<'t>, String)> {
    let field = |name| volume.get_written(name);
    if let Some(field) = field("emptyDir").or_else(|| field("ephemeral")) {
        let what = field.key_text().unwrap_or_default();
        return Some(("empty-dir", field, format!("an `{what}` volume")));
    }
    let field = field("hostPath")?;
    let is_placed = is_pinned(workload) || workload.object.kind == "DaemonSet";
    (!is_placed).then(|| ("host-path", field, "a `hostPath` on any node".to_owned()))
}

/// Whether the pod is tied to a node.
fn is_pinned(workload: Workload) -> bool {
    let spec = workload.pod.spec;
    let affinity = "/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution";
    spec.get("nodeName").is_some()
        || spec.get("nodeSelector").is_some()
        || spec.at(affinity).is_some()
}
