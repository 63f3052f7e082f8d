//! Metrics on ephemeral storage.

use seaworthy_engine::{Anchor, SetContext};
use seaworthy_model::Object;

use super::monitors::GROUP;
use super::releases::{StackRelease, releases};
use super::storage::servers;
use crate::registry::data::DirectoryStorage;

pub(crate) fn check(context: &SetContext) {
    let is_patched = |index: usize| context.graph().is_patched_at(index);
    for (index, object) in context.indexed() {
        check_operator(context, index, object, is_patched(index));
    }
    for server in servers(context) {
        let mark = match server.data() {
            Some(DirectoryStorage::Unmounted) => Anchor::missing(server.container, "volumeMounts"),
            Some(DirectoryStorage::Volume { volume, .. }) => match volume.get_written("emptyDir") {
                Some(field) => Anchor::Key(field),
                None => continue,
            },
            _ => continue,
        };
        let name = server.container.text_or_empty("name");
        let directory = &server.directory;
        let message =
            format!("container `{name}` stores metrics (`{directory}`) on ephemeral storage");
        let writes_out = server
            .arguments
            .iter()
            .any(|argument| argument.text().contains("remoteWrite"));
        context
            .report((server.workload.index, mark), message)
            .case("workload")
            .container(&name)
            .info_if(writes_out);
    }
    for release in releases(context) {
        check_release(context, &release, is_patched(release.object));
    }
}

/// The chart also defaults to an `emptyDir`:
/// <https://github.com/prometheus-community/helm-charts/blob/main/charts/kube-prometheus-stack/values.yaml>.
fn check_release(context: &SetContext, release: &StackRelease, is_patched: bool) -> Option<()> {
    let values = release.values;
    let spec = values.at("/prometheus/prometheusSpec");
    let has = |field: &str| spec.is_some_and(|spec| spec.get(field).is_some());
    let enabled = values.at("/prometheus/enabled");
    if enabled.is_some_and(|node| node.as_bool() != Some(true)) || has("agentMode") {
        return None;
    }
    let storage = spec.and_then(|spec| spec.get("storageSpec"));
    let mark = match storage.map(|storage| storage.get("emptyDir")) {
        Some(field) => Anchor::Key(field?),
        None if release.has_more || is_patched => return None,
        None => Anchor::missing(
            spec.or_else(|| values.get("prometheus")).unwrap_or(values),
            "storageSpec",
        ),
    };
    let object = &context.objects[release.object];
    let message = format!("Prometheus of {object} stores its metrics in an `emptyDir`");
    context
        .report((release.object, mark), message)
        .case("release")
        .likely()
        .info_if(has("remoteWrite") || has("thanos"));
    Some(())
}

/// Checks custom resources whose storage defaults to an `emptyDir`.
fn check_operator(
    context: &SetContext,
    index: usize,
    object: &Object,
    is_patched: bool,
) -> Option<()> {
    let (case, what) = match (object.group(), &*object.kind) {
        (GROUP, "Prometheus") | ("operator.victoriametrics.com", "VMSingle") => {
            ("resource", "metrics")
        }
        (GROUP, "ThanosRuler") => ("resource", "results"),
        (GROUP, "Alertmanager") | ("operator.victoriametrics.com", "VMAlertmanager") => {
            ("alertmanager", "silences")
        }
        _ => return None,
    };
    let spec = object.root.get("spec")?;
    let storage = spec.get("storage");
    let mark = match (
        storage,
        storage.and_then(|storage| storage.get_written("emptyDir")),
    ) {
        (_, Some(field)) => Anchor::Key(field),
        (None, None) if !is_patched => Anchor::missing(spec, "storage"),
        _ => return None,
    };
    let is_copied = [
        "/spec/remoteWrite",
        "/spec/thanos/objectStorageConfig",
        "/spec/thanos/objectStorageConfigFile",
    ]
    .iter()
    .any(|pointer| {
        object
            .root
            .at(pointer)
            .is_some_and(|node| !node.is_empty() || !node.text().is_empty())
    });
    let name = &object.name;
    let kind = &object.kind;
    let message = format!("{kind} `{name}` stores its {what} in an `emptyDir`");
    context
        .report((index, mark), message)
        .case(case)
        .info_if(is_copied);
    Some(())
}
