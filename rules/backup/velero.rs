//! Reads Velero schedules and server settings.

use std::borrow::Cow;

use seaworthy_base::value::{glob, placeholder};
use seaworthy_model::{ChartRelease, ObjectSet, Selector};
use seaworthy_yaml::Node;

/// Maximum number of schedules, to bound the work on hostile input.
const MAX_SCHEDULES: usize = 64;

/// A schedule that is not paused.
#[derive(Debug)]
pub(super) struct Schedule<'t> {
    /// Its index in the set.
    pub(super) object: usize,
    /// `spec.template`, or the whole object if that is missing.
    pub(super) template: Node<'t>,
    included: Vec<Cow<'t, str>>,
    excluded: Vec<Cow<'t, str>>,
    /// An object must match one of these. If there are none, all objects match.
    selectors: Vec<Selector<'t>>,
}

/// The schedules of a set: resources, and those in the values of Velero's chart
/// (<https://github.com/vmware-tanzu/helm-charts/tree/main/charts/velero>).
pub(super) fn schedules<'t>(set: &ObjectSet<'t>) -> Vec<Schedule<'t>> {
    let is_set = |node: Node, switch: &str| node.get(switch).and_then(Node::as_bool) == Some(true);
    let objects = set.indexed();
    let all = objects.flat_map(|(index, object)| {
        if object.is("velero.io", "Schedule") {
            let spec = object.root.get("spec").unwrap_or(object.root);
            let template = spec.get("template").unwrap_or(object.root);
            return (!is_set(spec, "paused"))
                .then(|| Schedule::new(index, template))
                .into_iter()
                .collect();
        }
        let release = ChartRelease::of(object).filter(|release| release.chart == "velero");
        let listed = release
            .and_then(|release| release.value("/schedules"))
            .into_iter();
        let running = listed
            .flat_map(Node::entries)
            .filter(|entry| !is_set(*entry, "disabled") && !is_set(*entry, "paused"));
        let template = |entry: Node<'t>| entry.get("template").unwrap_or(entry);
        running
            .map(|entry| Schedule::new(index, template(entry)))
            .collect::<Vec<_>>()
    });
    all.take(MAX_SCHEDULES).collect()
}

impl<'t> Schedule<'t> {
    fn new(object: usize, template: Node<'t>) -> Self {
        let selectors = template.get("labelSelector").into_iter();
        let more = template.items_at("orLabelSelectors");
        Self {
            object,
            template,
            included: texts(template, "includedNamespaces"),
            excluded: texts(template, "excludedNamespaces"),
            selectors: selectors
                .chain(more)
                .filter(|node| !node.is_empty())
                .filter_map(|node| Selector::new(Some(node)))
                .collect(),
        }
    }
}

impl Schedule<'_> {
    /// Whether the schedule includes a namespace. An unknown namespace might match.
    pub(super) fn takes(&self, namespace: Option<&str>) -> bool {
        let Some(namespace) = namespace else {
            return true;
        };
        let is_in = |list: &[Cow<'_, str>]| list.iter().any(|glob| is_named(glob, namespace));
        (self.included.is_empty() || is_in(&self.included)) && !is_in(&self.excluded)
    }

    /// Whether the schedule selects objects with one of these label sets.
    pub(super) fn selects(&self, labels: &[Option<Node>]) -> bool {
        let matches = |selector: &Selector| {
            labels.iter().any(|labels| {
                selector.matches(|key| labels.and_then(|labels| labels.get(key)).map(Node::text))
            })
        };
        self.selectors.is_empty() || self.selectors.iter().any(matches)
    }

    /// Returns a boolean field of the template.
    pub(super) fn switch(&self, name: &str) -> Option<bool> {
        self.template.get(name)?.as_bool()
    }
}

/// Velero supports `*` in namespace names. A placeholder might match any name.
fn is_named(glob: &str, namespace: &str) -> bool {
    glob::matches(glob, namespace) || placeholder::is_placeholder(glob)
}

/// The settings of the Velero servers in a set.
#[derive(Debug, Default)]
pub(super) struct VeleroServers {
    /// The indexes of their Deployments.
    pub(super) workloads: Vec<usize>,
    /// Their flags, each as written.
    flags: Vec<String>,
}

/// The last segment of Velero's image: <https://hub.docker.com/r/velero/velero>.
const IMAGE: &str = "velero/velero";

impl VeleroServers {
    /// The servers of a set.
    pub(super) fn of(set: &ObjectSet) -> Self {
        let mut found = Self::default();
        for workload in set
            .workloads()
            .filter(|workload| workload.object.kind == "Deployment")
        {
            for container in workload.pod.containers() {
                let image = container.node.text_or_empty("image");
                if !image.split(['@', ':']).any(|part| part.ends_with(IMAGE)) {
                    continue;
                }
                found.workloads.push(workload.index);
                found.flags.extend(
                    texts(container.node, "args")
                        .into_iter()
                        .map(Cow::into_owned),
                );
            }
        }
        found
    }

    /// Returns the value of a flag, or `true` if it has none.
    pub(super) fn flag(&self, name: &str) -> Option<&str> {
        self.flags.iter().find_map(|flag| {
            let rest = flag.strip_prefix("--")?.strip_prefix(name)?;
            match rest.strip_prefix('=') {
                Some(value) => Some(value),
                None => rest.is_empty().then_some("true"),
            }
        })
    }
}

pub(super) fn texts<'t>(node: Node<'t>, list: &str) -> Vec<Cow<'t, str>> {
    node.items_at(list).map(Node::text).collect()
}
