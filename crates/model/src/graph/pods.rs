//! Services and the pods they select.

use std::borrow::Cow;

use seaworthy_base::budget::MAX_COMPARED;
use seaworthy_yaml::Node;

use super::index::HashIndex;
use super::{Edge, End, Graph, may_share_namespace};
use crate::{Object, ObjectSet, Selector, Workload};

/// The label that the StatefulSet controller gives every pod: the name of the set, a dash, a number.
const POD_NAME: &str = "statefulset.kubernetes.io/pod-name";

/// The selectors of all Services.
#[derive(Debug)]
pub(super) struct Selectors<'t> {
    /// Each Service, indexed by its rarest required label.
    by_label: HashIndex,
    /// Sorted by the index of the Service.
    all: Vec<(usize, Selector<'t>)>,
}

/// Upper limit for Services kept per workload, to bound the work on hostile input.
const MAX_COUNT: usize = 32;

impl<'s, 't> Graph<'s, 't> {
    /// The Services that send traffic to the pods of a workload: from the selector to the labels.
    pub fn services_of(self, workload: Workload<'s, 't>) -> impl Iterator<Item = Edge<'t>> {
        let selectors = self.selectors();
        let namespace = workload.object.namespace.as_deref();
        let mut found: Vec<usize> = Vec::new();
        for (key, value) in labels(workload) {
            let candidates = selectors.by_label.find(namespace, (&*key, &*value));
            let selecting = candidates
                .take(MAX_COMPARED)
                .filter(|&service| self.selects(service, workload));
            found.extend(selecting.take(MAX_COUNT));
        }
        found.sort_unstable();
        found.dedup();
        let found = found.into_iter().take(MAX_COUNT);
        found.map(move |service| self.selection(service, workload))
    }

    /// The workloads whose pods a Service sends traffic to: from the selector to the labels.
    pub fn workloads_of(self, service: usize) -> impl Iterator<Item = Edge<'t>> {
        let by_label = self.labelled();
        let namespace = self.set.objects[service].namespace.as_deref();
        let rarest = self.selectors().of(service).and_then(|selector| {
            let labels = selector
                .equalities()
                .map(|(key, value)| (key, stem(key, value)));
            labels.min_by_key(|&label| by_label.count(namespace, label))
        });
        let candidates = rarest.map(|label| by_label.find(namespace, label));
        let workloads = candidates
            .into_iter()
            .flatten()
            .filter_map(move |index| self.workload(index));
        let selected = workloads.filter(move |workload| self.selects(service, *workload));
        selected.map(move |workload| self.selection(service, workload))
    }

    /// Like [`Self::workloads_of`], with each workload. Returns at most 256, to bound the work on hostile input.
    pub fn selected_by(self, service: usize) -> Vec<(Edge<'t>, Workload<'s, 't>)> {
        let with_workload = |edge: Edge<'t>| Some((edge, self.workload(edge.to.object)?));
        let edges = self.workloads_of(service).take(256);
        edges.filter_map(with_workload).collect()
    }

    /// Every workload under each label of its pods.
    pub(super) fn labelled(self) -> &'s HashIndex {
        self.index.labels.get_or_init(|| labelled(self.set))
    }

    fn selectors(self) -> &'s Selectors<'t> {
        let selectors = &self.index.selectors;
        selectors.get_or_init(|| Selectors::new(self.set))
    }

    fn selects(self, service: usize, workload: Workload<'_, 't>) -> bool {
        let namespace = self.set.objects[service].namespace.as_deref();
        let Some(selector) = self.selectors().of(service) else {
            return false;
        };
        may_share_namespace(namespace, workload.object.namespace.as_deref())
            && selector
                .equalities()
                .all(|(key, value)| label(workload, key).is_some_and(|own| own == stem(key, value)))
    }

    /// The edge from the selector of a Service or disruption budget to the labels of the pods.
    pub(super) fn selection(self, owner: usize, workload: Workload<'_, 't>) -> Edge<'t> {
        let root = self.set.objects[owner].root;
        let labels = workload.pod.labels();
        Edge {
            from: End {
                object: owner,
                node: root.at("/spec/selector").unwrap_or(root),
            },
            to: End {
                object: workload.index,
                node: labels.unwrap_or(workload.pod.spec),
            },
        }
    }
}

impl<'t> Selectors<'t> {
    fn new(set: &ObjectSet<'t>) -> Self {
        let services = set.of_kind("", "Service");
        let selectors: Vec<_> = services
            .filter_map(|(index, service)| Some((index, selector_of(service)?)))
            .collect();
        let namespace = |index: usize| set.objects[index].namespace.as_deref();
        let asked = HashIndex::new(selectors.iter().flat_map(|(index, selector)| {
            let labels = selector.equalities();
            labels.map(move |(key, value)| (*index, namespace(*index), (key, stem(key, value))))
        }));
        let rarest = selectors.iter().filter_map(|(index, selector)| {
            let labels = selector
                .equalities()
                .map(|(key, value)| (key, stem(key, value)));
            let rarest = labels.min_by_key(|&label| asked.count(namespace(*index), label))?;
            Some((*index, namespace(*index), rarest))
        });
        Self {
            by_label: HashIndex::new(rarest),
            all: selectors,
        }
    }

    fn of(&self, service: usize) -> Option<&Selector<'t>> {
        let found = self.all.binary_search_by_key(&service, |(index, _)| *index);
        Some(&self.all[found.ok()?].1)
    }
}

fn labelled(set: &ObjectSet<'_>) -> HashIndex {
    HashIndex::new(set.workloads().flat_map(|workload| {
        let namespace = workload.object.namespace.as_deref();
        labels(workload).map(move |label| (workload.index, namespace, label))
    }))
}

/// An `ExternalName` Service ignores its selector.
fn selector_of<'t>(service: &Object<'t>) -> Option<Selector<'t>> {
    let spec = service.root.get("spec")?;
    let is_alias = spec.has_text("type", "ExternalName");
    Selector::from_map(spec.get("selector").filter(|_| !is_alias))
}

/// The labels of a workload's pods: those of its template, and the one that a StatefulSet's controller adds.
pub(super) fn labels<'t>(
    workload: Workload<'_, 't>,
) -> impl Iterator<Item = (Cow<'t, str>, Cow<'t, str>)> {
    let written = written_labels(workload).into_iter().flat_map(Node::entries);
    let written = written.filter_map(|value| Some((value.key_text()?, value.text())));
    let added = label(workload, POD_NAME).map(|value| (Cow::Borrowed(POD_NAME), value));
    written.chain(added)
}

/// Returns the value of a pod label. For the pod name label, returns the prefix that all pods share.
pub(super) fn label<'t>(workload: Workload<'_, 't>, key: &str) -> Option<Cow<'t, str>> {
    if key == POD_NAME && workload.object.is("apps", "StatefulSet") {
        return Some(workload.object.name.clone());
    }
    written_labels(workload)?.get(key).map(Node::text)
}

/// Returns the labels of the template, or those of the selector if there is no template.
fn written_labels<'t>(workload: Workload<'_, 't>) -> Option<Node<'t>> {
    let labels = workload.pod.labels();
    let asked = || workload.object.root.at("/spec/selector/matchLabels");
    labels.or_else(|| asked().filter(|_| !workload.pod.is_written()))
}

/// Returns a selector value. For the pod name label, returns the prefix that all pods share.
pub(super) fn stem<'v>(key: &str, value: &'v str) -> &'v str {
    if key != POD_NAME {
        return value;
    }
    match value.rsplit_once('-') {
        Some((stem, number)) if number.parse::<u32>().is_ok() => stem,
        _ => value,
    }
}
