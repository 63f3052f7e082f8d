//! Identifies the role of a workload by its images, chart or kind.

use std::borrow::Cow;
use std::sync::Arc;

use rustc_hash::FxHashMap;
use seaworthy_base::value::ImageReference;
use seaworthy_yaml::Node;

use super::graph::may_share_namespace;
use super::{
    ChartRelease, Container, ContainerKind, Object, ObjectSet, Workload, image_of_values,
    select_all,
};

/// The purpose of a workload.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum WorkloadRole {
    /// It stores container images.
    Registry,
    /// It mirrors images from another registry.
    ImageMirror,
    /// It hosts source code.
    Vcs,
    /// It schedules builds.
    CiServer,
    /// It runs CI jobs.
    CiRunner,
    /// It builds images.
    Builder,
    /// It provides S3-compatible storage.
    ObjectStore,
    /// It is a database, queue or cache.
    Database,
    /// It stores metrics.
    Prometheus,
    /// It sends alerts.
    Alertmanager,
    /// It collects and forwards metrics.
    MetricsAgent,
    /// It collects logs.
    LogCollector,
    /// It collects metrics and logs.
    TelemetryAgent,
    /// It serves the resource metrics API.
    MetricsServer,
    /// It resolves the cluster's names.
    ClusterDns,
    /// It connects pods: a CNI plugin.
    Network,
    /// It is a VPN endpoint.
    Vpn,
    /// It connects Services.
    KubeProxy,
    /// It provides volumes.
    Storage,
    /// It routes external requests.
    IngressController,
    /// It assigns external addresses to Services.
    LoadBalancer,
    /// It issues certificates.
    CertManager,
    /// It creates Secrets from an external source.
    SecretOperator,
    /// It stores secrets.
    Vault,
    /// It authenticates users.
    IdentityProvider,
    /// It applies manifests from a repository.
    Gitops,
}

/// A role assignment from the configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CustomRole {
    /// The end of an image's path, as in `tables/roles.yaml`; the name of a chart; or a kind, `example.com/Registry`.
    pub sign: Arc<str>,
    /// The role of matching workloads.
    pub role: WorkloadRole,
}

impl WorkloadRole {
    /// The role of a name in `tables/roles.yaml`.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        let found = table::NAMES.iter().find(|(known, _)| *known == name);
        found.map(|(_, role)| *role)
    }

    /// The names of all roles, sorted.
    pub fn names() -> impl Iterator<Item = &'static str> + Clone {
        table::NAMES.iter().map(|(name, _)| *name)
    }

    /// Returns the name for use in messages.
    #[must_use]
    pub const fn describe(self) -> &'static str {
        match self {
            Self::Registry => "registry",
            Self::ImageMirror => "image mirror",
            Self::Vcs => "Git forge",
            Self::CiServer => "CI server",
            Self::CiRunner => "CI runner",
            Self::Builder => "image builder",
            Self::ObjectStore => "object store",
            Self::Database => "database",
            Self::Prometheus => "Prometheus",
            Self::Alertmanager => "Alertmanager",
            Self::MetricsAgent => "metrics agent",
            Self::LogCollector => "log collector",
            Self::TelemetryAgent => "telemetry agent",
            Self::MetricsServer => "metrics API",
            Self::ClusterDns => "cluster DNS",
            Self::Network => "network plugin",
            Self::Vpn => "VPN",
            Self::KubeProxy => "kube-proxy",
            Self::Storage => "storage driver",
            Self::IngressController => "ingress controller",
            Self::LoadBalancer => "load balancer",
            Self::CertManager => "certificates",
            Self::SecretOperator => "secret operator",
            Self::Vault => "vault",
            Self::IdentityProvider => "identity provider",
            Self::Gitops => "GitOps",
        }
    }
}

/// `tables/roles.yaml`, as `build.rs` sorted it.
mod table {
    use super::WorkloadRole;
    include!(concat!(env!("OUT_DIR"), "/operators.rs"));
    include!(concat!(env!("OUT_DIR"), "/roles.rs"));
}

/// Returns a pair of object index and role for each role of each object, in set order.
pub(super) fn roles_of(set: &ObjectSet<'_>) -> Vec<(usize, WorkloadRole)> {
    let mut found = Vec::new();
    let own = &set.cluster.roles[..];
    for (index, object) in set.indexed() {
        let first = found.len();
        let add = |role| found.push((index, role));
        match set.workload(index) {
            Some(workload) => workload_roles(workload, own).for_each(add),
            None => {
                let known = release_role(object, own).or_else(|| own_kind(object, own));
                let known = known.or_else(|| role_of_kind(object));
                let own = || values_roles(object, own);
                known
                    .map_or_else(own, |role| vec![role])
                    .into_iter()
                    .for_each(add);
            }
        }
        found[first..].sort_unstable();
    }
    found.dedup();
    found
}

/// The roles of a workload that keeps running: those of its regular containers and sidecars.
fn workload_roles(
    workload: Workload<'_, '_>,
    own: &[CustomRole],
) -> impl Iterator<Item = WorkloadRole> {
    let containers = workload.pod.containers().filter(move |container| {
        workload.is_long_running()
            && matches!(
                container.kind,
                ContainerKind::Regular | ContainerKind::Sidecar
            )
    });
    containers.filter_map(move |container| {
        let image = container.image?.text();
        let own = own_image(&image, own);
        match own.or_else(|| role_of_image(&image))? {
            WorkloadRole::Registry if is_proxy(container.node) => Some(WorkloadRole::ImageMirror),
            _ if own.is_none() && is_for_another(workload, &image) => None,
            role => Some(role),
        }
    })
}

/// Proxies that are usually service mesh sidecars. Alone in a pod, they are a gateway.
const SIDECARS: &[&str] = &["envoyproxy/envoy", "istio/proxyv2"];

/// Returns whether the image is a proxy for another container in the pod.
fn is_for_another(workload: Workload<'_, '_>, image: &str) -> bool {
    let path = ImageReference::parse(image).map(|image| image.path);
    let is_one = |proxy: &&str| path.is_some_and(|path| is_end(proxy, path));
    let is_program = |container: &Container<'_>| {
        let image = container.node.text_at("image");
        container.kind == ContainerKind::Regular
            && image.is_some_and(|image| role_of_image(&image).is_none())
    };
    SIDECARS.iter().any(is_one) && workload.pod.containers().any(|it| is_program(&it))
}

/// Returns the role of an image.
#[must_use]
pub fn role_of_image(image: &str) -> Option<WorkloadRole> {
    let image = ImageReference::parse(image)?;
    // Official Docker Hub images can omit `library/`.
    let official = !image.path.contains('/') && image.host.is_none_or(|host| host == "docker.io");
    let last = image.path.rsplit('/').next()?;
    let exact = table::IMAGES.partition_point(|(other, ..)| *other < last);
    let exact = table::IMAGES[exact..]
        .iter()
        .take_while(|(other, ..)| *other == last);
    let mut rows = exact.chain(table::OPEN_IMAGES);
    let row = rows.find(|(end, pattern, _)| {
        let is_it = || {
            is_end(pattern, image.path)
                || (official && pattern.strip_prefix("library/") == Some(image.path))
        };
        is_segment(end, last) && is_it()
    });
    row.map(|(.., role)| *role)
}

/// Returns the API groups that the operator in an image reconciles (`tables/operators.yaml`).
pub(crate) fn operated_groups(image: &str) -> impl Iterator<Item = &'static str> {
    let path = ImageReference::parse(image).map(|image| image.path);
    let rows = table::OPERATORS.iter();
    let own = rows.filter(move |(pattern, _)| path.is_some_and(|path| is_end(pattern, path)));
    own.map(|(_, group)| *group)
}

/// Returns the role of a Flux, Argo CD or k3s release.
fn release_role(object: &Object<'_>, own: &[CustomRole]) -> Option<WorkloadRole> {
    let chart = chart_name(object)?;
    let name = &*chart;
    let own = own.iter().find(|own| &*own.sign == name);
    let found = table::CHARTS.binary_search_by(|(chart, _)| (*chart).cmp(name));
    let known = || Some(table::CHARTS[found.ok()?].1);
    own.map(|own| own.role).or_else(known)
}

/// Returns the configured role of an image.
fn own_image(image: &str, own: &[CustomRole]) -> Option<WorkloadRole> {
    let path = ImageReference::parse(image)?.path;
    let found = own.iter().find(|own| is_end(&own.sign, path));
    found.map(|own| own.role)
}

/// Returns the configured role of a custom resource.
fn own_kind(object: &Object<'_>, own: &[CustomRole]) -> Option<WorkloadRole> {
    let found = own.iter().find(|own| {
        let split = own.sign.split_once('/');
        split.is_some_and(|(group, kind)| object.is(group, kind))
    });
    found.map(|own| own.role)
}

/// The roles of a release whose values list its containers.
fn values_roles(object: &Object<'_>, own: &[CustomRole]) -> Vec<WorkloadRole> {
    let controllers = ChartRelease::of(object).map(|release| release.controllers());
    let containers = controllers.into_iter().flatten().flatten();
    let images = containers.filter_map(|container| image_of_values(container.get("image")?));
    images
        .filter_map(|(_, image)| own_image(&image, own).or_else(|| role_of_image(&image)))
        .collect()
}

/// Returns the chart name of a release, without its repository: `harbor`.
#[must_use]
pub fn chart_name<'t>(object: &Object<'t>) -> Option<Cow<'t, str>> {
    let last = |name: &str| {
        let name = name.trim_end_matches('/');
        name.rsplit('/').next().unwrap_or(name).to_owned()
    };
    let written = chart_of(object)?.text();
    let address = object.chart.as_deref().unwrap_or(&written);
    match address.contains('/') {
        true => Some(last(address).into()),
        false => Some(address.to_owned().into()),
    }
}

/// An optional namespace and a chart URL.
type ChartUrl<'t> = (Option<Cow<'t, str>>, Cow<'t, str>);

/// Resolves the `OCIRepository` of each Flux release to its chart URL, because the object name is arbitrary.
pub fn name_charts(objects: &mut [Object<'_>]) {
    let mut charts: FxHashMap<Cow<'_, str>, Vec<ChartUrl<'_>>> = FxHashMap::default();
    for object in objects.iter() {
        let url = object.root.at("/spec/url");
        let url = url.filter(|_| object.is("source.toolkit.fluxcd.io", "OCIRepository"));
        if let Some(url) = url {
            let chart = (object.namespace.clone(), url.text());
            charts.entry(object.name.clone()).or_default().push(chart);
        }
    }
    if charts.is_empty() {
        return;
    }
    for object in objects {
        let Some(named) = object.root.at("/spec/chartRef") else {
            continue;
        };
        let text = |key| named.get(key).map(Node::text);
        let namespace = text("namespace").or_else(|| object.namespace.clone());
        let same = text("name").and_then(|name| charts.get(&name));
        let mut same = same.into_iter().flatten().take(MAX_CHARTS);
        let found = same.find(|(own, _)| may_share_namespace(own.as_deref(), namespace.as_deref()));
        object.chart = found.map(|(_, url)| url.clone());
    }
}

/// Upper limit for repositories with the same name.
const MAX_CHARTS: usize = 64;

/// Returns the node that names the chart of a Flux, Argo CD or k3s release.
#[must_use]
pub fn chart_of<'t>(object: &Object<'t>) -> Option<Node<'t>> {
    let pointer = match (object.group(), &*object.kind) {
        ("helm.toolkit.fluxcd.io", "HelmRelease") => "/spec/chart/spec/chart",
        ("argoproj.io", "Application") => return source_of(object)?.get("chart"),
        ("helm.cattle.io", "HelmChart") => "/spec/chart",
        _ => return None,
    };
    let by_reference = || object.root.at("/spec/chartRef/name");
    object.root.at(pointer).or_else(by_reference)
}

/// Returns the chart source of an Argo CD Application.
pub(super) fn source_of<'t>(object: &Object<'t>) -> Option<Node<'t>> {
    let one = object.root.at("/spec/source").into_iter();
    let mut sources = one.chain(select_all(object.root, "/spec/sources/*"));
    sources.find(|source| source.get("chart").is_some())
}

/// Returns the role of the pods that an operator runs for a custom resource.
#[must_use]
pub fn role_of_kind(object: &Object<'_>) -> Option<WorkloadRole> {
    let is_it = |(sign, _): &&(&str, WorkloadRole)| {
        let split = sign.split_once('/');
        split.is_some_and(|(group, kind)| object.is(group, kind))
    };
    let is_custom = object.group().contains('.');
    let mut rows = table::KINDS.iter().filter(|_| is_custom);
    rows.find(is_it).map(|(_, role)| *role)
}

/// Returns whether a path ends in the pattern's segments. `*` matches the rest of a segment.
fn is_end(pattern: &str, path: &str) -> bool {
    // Fast path for patterns without `*`.
    if !pattern.contains('*') {
        let before = path.strip_suffix(pattern);
        return before.is_some_and(|before| before.is_empty() || before.ends_with('/'));
    }
    let mut path = path.rsplit('/');
    let mut pattern = pattern.rsplit('/');
    pattern.all(|wanted| {
        path.next()
            .is_some_and(|segment| is_segment(wanted, segment))
    })
}

fn is_segment(wanted: &str, segment: &str) -> bool {
    match wanted.strip_suffix('*') {
        Some(start) => segment.starts_with(start),
        None => segment == wanted,
    }
}

/// Returns whether a registry is configured as a pull-through cache (distribution's `proxy.remoteurl`).
fn is_proxy(container: Node<'_>) -> bool {
    let variables = container.items_at("env");
    let mut names = variables.filter_map(|variable| variable.get("name"));
    names.any(|name| name.text() == "REGISTRY_PROXY_REMOTEURL")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn roles_of_images() {
        for (image, role) in [
            ("registry", Some(WorkloadRole::Registry)),
            ("registry:3.0.0", Some(WorkloadRole::Registry)),
            ("docker.io/library/registry:2", Some(WorkloadRole::Registry)),
            (
                "mirror.example/docker.io/library/registry@sha256:ab",
                Some(WorkloadRole::Registry),
            ),
            ("registry.example:5000/team/registry:1", None),
            (
                "ghcr.io/project-zot/zot-linux-amd64:v2.1.0",
                Some(WorkloadRole::Registry),
            ),
            ("ghcr.io/project-zot/zothero:1", None),
            (
                "ghcr.io/spegel-org/spegel:v0.7.4",
                Some(WorkloadRole::ImageMirror),
            ),
            ("dragonflyoss/client:v1", Some(WorkloadRole::ImageMirror)),
            (
                "registry.k8s.io/coredns/coredns:v1.12.0",
                Some(WorkloadRole::ClusterDns),
            ),
            (
                "registry.k8s.io/ingress-nginx/controller:v1",
                Some(WorkloadRole::IngressController),
            ),
            ("example.com/controller:v1", None),
            ("postgres:17", Some(WorkloadRole::Database)),
            ("", None),
        ] {
            assert_eq!(role_of_image(image), role, "{image}");
        }
    }
}
