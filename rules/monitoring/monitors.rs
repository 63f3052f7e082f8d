//! Resolves the targets of ServiceMonitors and PodMonitors.

use std::borrow::Cow;

use rustc_hash::FxHashMap;
use seaworthy_base::budget::MAX_COMPARED;
use seaworthy_base::value::placeholder;
use seaworthy_model::graph::may_share_namespace;
use seaworthy_model::{Object, ObjectSet, Selector};
use seaworthy_yaml::Node;

/// The API group of the Prometheus operator.
pub(super) const GROUP: &str = "monitoring.coreos.com";

/// The kind of target that a monitor scrapes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ScrapeKind {
    /// Services, by their own labels.
    Services,
    /// Pods, by those of their template.
    Pods,
}

impl ScrapeKind {
    /// Its name in messages.
    pub(super) fn describe(self) -> &'static str {
        match self {
            Self::Services => "Service",
            Self::Pods => "pod",
        }
    }
}

/// A monitor whose selector is known.
#[derive(Debug)]
pub(super) struct Monitor<'s, 't> {
    /// Its index in the set.
    pub(super) index: usize,
    pub(super) object: &'s Object<'t>,
    pub(super) scraped: ScrapeKind,
    pub(super) selector: Selector<'t>,
    /// The selector's node.
    pub(super) node: Node<'t>,
    namespaces: SearchedNamespaces<'t>,
}

/// The namespaces that a monitor searches.
#[derive(Debug)]
enum SearchedNamespaces<'t> {
    Any,
    Own,
    Named(Vec<Cow<'t, str>>),
}

/// Returns the monitors whose selectors have no placeholders.
pub(super) fn monitors<'s, 't>(set: &'s ObjectSet<'t>) -> Vec<Monitor<'s, 't>> {
    set.indexed()
        .filter_map(|(index, object)| Monitor::of(index, object))
        .collect()
}

/// Returns the monitors with an index of their targets; `None` if there is no monitor.
pub(super) fn with_targets<'s, 't>(
    set: &'s ObjectSet<'t>,
) -> Option<(Vec<Monitor<'s, 't>>, Targets<'s, 't>)> {
    let monitors = monitors(set);
    (!monitors.is_empty()).then(|| (monitors, Targets::of(set)))
}

impl<'s, 't> Monitor<'s, 't> {
    fn of(index: usize, object: &'s Object<'t>) -> Option<Self> {
        let scraped = match &*object.kind {
            "ServiceMonitor" if object.group() == GROUP => ScrapeKind::Services,
            "PodMonitor" if object.group() == GROUP => ScrapeKind::Pods,
            _ => return None,
        };
        let node = object.root.at("/spec/selector")?;
        let selector = Selector::new(Some(node))?;
        let is_known = !placeholder::is_placeholder(node.raw()) && !node.raw().contains("$(");
        let by_name = object.root.at("/spec/namespaceSelector/matchNames");
        let namespaces = match (object.root.bool_at("/spec/namespaceSelector/any"), by_name) {
            (Some(true), _) => SearchedNamespaces::Any,
            (_, Some(names)) if !names.is_empty() => {
                SearchedNamespaces::Named(names.items().map(Node::text).collect())
            }
            _ => SearchedNamespaces::Own,
        };
        is_known.then_some(Self {
            index,
            object,
            scraped,
            selector,
            node,
            namespaces,
        })
    }

    /// Whether it selects everything in its own namespace.
    pub(super) fn takes_all(&self) -> bool {
        self.selector.is_empty() && matches!(self.namespaces, SearchedNamespaces::Own)
    }

    /// Whether it searches a namespace. An unknown namespace might match.
    pub(super) fn searches(&self, namespace: Option<&str>) -> bool {
        match &self.namespaces {
            SearchedNamespaces::Any => true,
            SearchedNamespaces::Own => {
                may_share_namespace(self.object.namespace.as_deref(), namespace)
            }
            SearchedNamespaces::Named(names) => namespace.is_none_or(|namespace| {
                names
                    .iter()
                    .any(|name| name == namespace || placeholder::is_placeholder(name))
            }),
        }
    }

    /// Returns the scrape endpoints.
    pub(super) fn endpoints(&self) -> impl Iterator<Item = Node<'t>> + use<'t> {
        let list = match self.scraped {
            ScrapeKind::Services => "/spec/endpoints",
            ScrapeKind::Pods => "/spec/podMetricsEndpoints",
        };
        self.object.root.items_at(list)
    }
}

/// The possible targets of monitors, indexed by label.
#[derive(Debug)]
pub(super) struct Targets<'s, 't> {
    set: &'s ObjectSet<'t>,
    services: FxHashMap<(Cow<'t, str>, Cow<'t, str>), Vec<usize>>,
    pods: FxHashMap<(Cow<'t, str>, Cow<'t, str>), Vec<usize>>,
    /// The indexes of the Services and of the workloads.
    all: [Vec<usize>; 2],
}

impl<'s, 't> Targets<'s, 't> {
    pub(super) fn of(set: &'s ObjectSet<'t>) -> Self {
        let mut found = Self {
            set,
            services: FxHashMap::default(),
            pods: FxHashMap::default(),
            all: [Vec::new(), Vec::new()],
        };
        for (index, object) in set.indexed() {
            if object.is("", "Service") {
                found.all[0].push(index);
                file(
                    &mut found.services,
                    index,
                    object.root.at("/metadata/labels"),
                );
            }
            if let Some(workload) = set.workload(index) {
                found.all[1].push(index);
                let labels = workload.pod.labels();
                file(&mut found.pods, index, labels);
            }
        }
        found
    }

    /// Returns the labels that a monitor matches for the object at this index.
    pub(super) fn labels(&self, scraped: ScrapeKind, index: usize) -> Option<Node<'t>> {
        match scraped {
            ScrapeKind::Services => self.set.objects[index].root.at("/metadata/labels"),
            ScrapeKind::Pods => self.set.workload(index)?.pod.labels(),
        }
    }

    /// Returns the candidates in a monitor's namespaces, regardless of labels.
    pub(super) fn population(&self, monitor: &Monitor<'_, 't>) -> impl Iterator<Item = usize> {
        let all = match monitor.scraped {
            ScrapeKind::Services => &self.all[0],
            ScrapeKind::Pods => &self.all[1],
        };
        let all = all.iter().take(MAX_COMPARED).copied();
        all.filter(|&index| monitor.searches(self.set.objects[index].namespace.as_deref()))
    }

    /// Returns the objects that a monitor selects.
    pub(super) fn selected(&self, monitor: &Monitor<'_, 't>) -> Vec<usize> {
        let (by_label, all) = match monitor.scraped {
            ScrapeKind::Services => (&self.services, &self.all[0]),
            ScrapeKind::Pods => (&self.pods, &self.all[1]),
        };
        let asked = monitor.selector.equalities().map(|(key, value)| {
            let key = (Cow::Owned(key.to_owned()), Cow::Owned(value.to_owned()));
            by_label.get(&key).map_or(&[][..], Vec::as_slice)
        });
        let candidates = asked.min_by_key(|list| list.len()).unwrap_or(all);
        let is_selected = |index: &&usize| {
            let labels = self.labels(monitor.scraped, **index);
            monitor.searches(self.set.objects[**index].namespace.as_deref())
                && monitor
                    .selector
                    .matches(|key| labels.and_then(|labels| labels.get(key)).map(Node::text))
        };
        candidates
            .iter()
            .take(MAX_COMPARED)
            .filter(is_selected)
            .copied()
            .collect()
    }
}

fn file<'t>(
    map: &mut FxHashMap<(Cow<'t, str>, Cow<'t, str>), Vec<usize>>,
    index: usize,
    labels: Option<Node<'t>>,
) {
    for value in labels.into_iter().flat_map(Node::entries) {
        if let Some(key) = value.key_text() {
            map.entry((key, value.text())).or_default().push(index);
        }
    }
}
