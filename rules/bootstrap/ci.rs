//! Recognizes CI workloads and the applications that they can affect.

use std::borrow::Cow;

use rustc_hash::FxHashSet;
use seaworthy_model::graph::webhooks;
use seaworthy_model::{
    ChartRelease, Object, ObjectSet, Workload, WorkloadRole, image_of_values, role_of_image,
    role_of_kind,
};
use seaworthy_yaml::Node;

/// Returns the object's CI role: [`WorkloadRole::CiServer`], [`WorkloadRole::CiRunner`] or [`WorkloadRole::Builder`].
pub(super) fn part(object: &Object, workload: Option<Workload>) -> Option<WorkloadRole> {
    let is_part = |role: &WorkloadRole| {
        use WorkloadRole::{Builder, CiRunner, CiServer};
        matches!(role, CiServer | CiRunner | Builder)
    };
    let by_kind = role_of_kind(object).filter(is_part);
    let containers = workload.into_iter().flat_map(|it| it.pod.containers());
    let images = containers.filter_map(|container| container.image);
    let mut roles = images.filter_map(|image| {
        let image = image.text();
        match is_docker_daemon(&image) {
            true => Some(WorkloadRole::Builder),
            false => role_of_image(&image).filter(is_part),
        }
    });
    by_kind.or_else(|| roles.next())
}

/// Whether an image in chart values is a runner or builder.
pub(super) fn is_ci_image(image: Node) -> bool {
    let Some((_, path)) = image_of_values(image) else {
        return false;
    };
    let tag = image.text_or_empty("tag");
    use WorkloadRole::{Builder, CiRunner};
    matches!(role_of_image(&path), Some(CiRunner | Builder))
        || is_docker_daemon(&format!("{path}:{tag}"))
}

/// Whether the image is Docker in Docker, such as `docker:28-dind`.
fn is_docker_daemon(image: &str) -> bool {
    let name = image.split('@').next().unwrap_or_default();
    let Some((path, tag)) = name.rsplit_once(':') else {
        return false;
    };
    let is_docker = path == "docker" || path.ends_with("/docker");
    is_docker && tag.contains("dind")
}

/// Runner charts, with the path of the build pod in their values.
const RUNNER_CHARTS: &[(&str, &str)] = &[("gha-runner-scale-set", "/template/spec")];

/// Returns the `spec` of the build pod of a workload, custom resource or release.
pub(super) fn pod_of_builds<'t>(
    object: &Object<'t>,
    workload: Option<Workload<'_, 't>>,
) -> Option<Node<'t>> {
    if let Some(workload) = workload {
        return Some(workload.pod.spec);
    }
    match ChartRelease::of(object) {
        Some(release) => {
            let mut charts = RUNNER_CHARTS.iter();
            let (_, pointer) = charts.find(|(chart, _)| *chart == release.chart)?;
            release.value(pointer)
        }
        None => object.root.at("/spec/template/spec"),
    }
}

/// Returns the workloads that are behind a Service and have no known role, in set order.
pub(super) fn applications<'s, 't>(set: &'s ObjectSet<'t>) -> Vec<Workload<'s, 't>> {
    let graph = set.graph();
    let long = set
        .workloads()
        .filter(|workload| workload.is_long_running() && workload.object.is_builtin());
    let unknown = long.filter(|workload| {
        let roles = graph.roles();
        roles
            .binary_search_by_key(&workload.index, |(index, _)| *index)
            .is_err()
            && part(workload.object, Some(*workload)).is_none()
    });
    // Webhook servers are not applications.
    let answering: FxHashSet<_> = webhooks(set)
        .filter_map(|webhook| {
            let (namespace, name) = webhook.service()?;
            let kind = ("", "Service");
            Some(graph.named(kind, namespace.as_deref(), &name).next()?.0)
        })
        .collect();
    let serves = |workload: &Workload<'s, 't>| {
        let mut services = graph.services_of(*workload);
        services.any(|edge| !answering.contains(&edge.from.object))
    };
    unknown.filter(serves).collect()
}

/// Labels that the parts of one application share.
const PROGRAM: &[&str] = &[
    "app.kubernetes.io/instance",
    "app.kubernetes.io/part-of",
    "release",
];

/// Whether two objects belong to the same application.
pub(super) fn are_one_program(one: &Object, other: &Object) -> bool {
    let label = |object: &Object, key: &str| -> Option<String> {
        let labels = object.root.at("/metadata/labels")?;
        labels.get(key).map(Node::text).map(Cow::into_owned)
    };
    PROGRAM.iter().any(|key| {
        let own = label(one, key);
        own.is_some() && own == label(other, key)
    })
}
