//! Helm releases of Flux, Argo CD and the k3s Helm controller.

use std::borrow::Cow;

use seaworthy_base::finding::Confidence;
use seaworthy_base::value::placeholder;
use seaworthy_yaml::Node;

use super::graph::End;
use super::roles::source_of;
use super::{Address, Hop, HopKind, Object, canonical_host, chart_name, select_all};

/// A release of a chart, with its values.
#[derive(Clone, Debug)]
pub struct ChartRelease<'t> {
    /// The chart name without its repository: `harbor`.
    pub chart: Cow<'t, str>,
    /// The merged values; `None` if there are none or they are unreadable.
    pub values: Option<Node<'t>>,
    /// Whether all values were read. Some might be in a Secret or another repository.
    pub is_whole: bool,
}

/// `tables/charts.yaml`, as `build.rs` sorted it.
mod table {
    include!(concat!(env!("OUT_DIR"), "/charts.rs"));
}

/// The values that control whether a chart installs its CRDs.
const DEFINITIONS: &[&str] = &[
    "/installCRDs",
    "/crds/enabled",
    "/crds/create",
    "/crds/install",
];

/// Looks up a chart in a table.
fn row<'a>(table: &'a [(&str, &'a [&'a str])], chart: &str) -> &'a [&'a str] {
    let found = table.binary_search_by(|(name, _)| (*name).cmp(chart));
    found.map_or(&[], |found| table[found].1)
}

impl<'t> ChartRelease<'t> {
    /// Returns the object as a release.
    #[must_use]
    pub fn of(object: &Object<'t>) -> Option<Self> {
        let chart = chart_name(object)?;
        let (values, is_whole) = match object.values {
            Some(values) => (values.root(), values.is_whole()),
            None => (own_values(object), true),
        };
        Some(Self {
            chart,
            values,
            is_whole,
        })
    }

    /// The API groups whose kinds exist once it is installed.
    #[must_use]
    pub fn defines(&self) -> &'static [&'static str] {
        let is = |wanted: bool| {
            let mut switches = DEFINITIONS.iter().filter_map(|pointer| self.value(pointer));
            switches.any(|switch| switch.as_bool() == Some(wanted))
        };
        // Only cert-manager does not install its CRDs by default:
        // <https://cert-manager.io/docs/installation/helm/#crd-considerations>.
        if is(false) || (self.chart == "cert-manager" && !is(true)) {
            return &[];
        }
        row(table::DEFINES, &self.chart)
    }

    /// Returns the backup destinations in the values.
    #[must_use]
    pub fn backup_targets(&self) -> Vec<Node<'t>> {
        self.known_values(table::BACKUPS)
    }

    /// Returns the containers and init containers of each controller, for charts such as
    /// <https://bjw-s-labs.github.io/helm-charts/docs/app-template/> that list them in their values.
    #[must_use]
    pub fn controllers(&self) -> Vec<Vec<Node<'t>>> {
        let controllers = self.value("/controllers").into_iter();
        let lists = ["containers", "initContainers"];
        let containers = |controller: Node<'t>| {
            let lists = lists.iter().filter_map(|list| controller.get(list));
            lists.flat_map(Node::entries).collect()
        };
        controllers
            .flat_map(Node::entries)
            .map(containers)
            .collect()
    }

    /// Returns the values at the pointers that a table lists for this chart.
    fn known_values(&self, table: &[(&str, &[&str])]) -> Vec<Node<'t>> {
        let values = self.values.into_iter();
        let pointers = row(table, &self.chart).iter();
        values
            .flat_map(|values| {
                pointers
                    .clone()
                    .flat_map(move |pointer| select_all(values, pointer))
            })
            .collect()
    }

    /// The value at a JSON pointer.
    #[must_use]
    pub fn value(&self, pointer: &str) -> Option<Node<'t>> {
        self.values?.at(pointer)
    }
}

/// Returns the inline values of a release.
pub(super) fn own_values<'t>(object: &Object<'t>) -> Option<Node<'t>> {
    match &*object.kind {
        "HelmRelease" => object.root.at("/spec/values"),
        "Application" => source_of(object)?.at("/helm/valuesObject"),
        _ => None,
    }
}

/// Returns the image that values define with `repository` and optional `registry`, without its tag.
#[must_use]
pub fn image_of_values<'t>(image: Node<'t>) -> Option<(Node<'t>, Cow<'t, str>)> {
    let repository = image.get("repository")?;
    let path = repository.as_str().filter(|path| !path.is_empty())?;
    match image
        .get("registry")
        .and_then(|node| Some((node, node.as_str()?)))
    {
        Some((node, host)) if !host.is_empty() => Some((node, format!("{host}/{path}").into())),
        _ => Some((repository, path)),
    }
}

/// Returns the external addresses in the values of a known chart.
#[must_use]
pub fn addresses_of_release<'t>(object: &Object<'t>, index: usize) -> Vec<Address<'t>> {
    let Some(release) = ChartRelease::of(object) else {
        return Vec::new();
    };
    let mut nodes = release.known_values(table::HOSTS);
    if release.value("/controllers").is_some() {
        let routed = ["/route/*/hostnames/*", "/ingress/*/hosts/*/host"];
        let values = release.values.into_iter();
        nodes.extend(values.flat_map(|values| {
            let hosts = routed
                .iter()
                .flat_map(move |pointer| select_all(values, pointer));
            // The result of a template is unknown.
            hosts.filter(|host| !host.raw().contains("{{"))
        }));
    }
    nodes
        .into_iter()
        .filter_map(|node| address(index, node))
        .collect()
}

fn address<'t>(object: usize, node: Node<'t>) -> Option<Address<'t>> {
    let text = node.as_str()?;
    let host = text.split_once("://").map_or(&*text, |(_, rest)| rest);
    let host = host.split('/').next().filter(|host| !host.is_empty())?;
    let (host, port) = match host.rsplit_once(':') {
        Some((host, port)) if !placeholder::is_placeholder(host) => (host, port.parse().ok()),
        _ => (host, None),
    };
    let hop = Hop {
        end: End { object, node },
        via: HopKind::Declared,
    };
    Some(Address {
        host: canonical_host(host).into_owned().into(),
        port,
        hops: vec![hop],
        confidence: Confidence::Certain,
    })
}
