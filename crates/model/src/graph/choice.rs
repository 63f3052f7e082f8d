//! Finds the pods that a selector matches or nearly matches.

use seaworthy_base::budget::MAX_COMPARED;
use seaworthy_base::value::near;
use seaworthy_yaml::Node;

use super::index::HashIndex;
use super::pods::{self, label, stem};
use super::{Graph, may_share_namespace, products};
use crate::{Object, Selector, Workload};

/// A workload that a selector would match if one label had another value.
#[derive(Clone, Copy, Debug)]
pub struct NearMiss<'s, 't> {
    /// The workload.
    pub workload: Workload<'s, 't>,
    /// The actual value of that label.
    pub label: Node<'t>,
}

impl<'s, 't> Graph<'s, 't> {
    /// Returns the workloads in the namespace whose pods match a selector.
    pub fn chosen<'w>(
        self,
        selector: &'w Selector<'_>,
        namespace: Option<&'w str>,
    ) -> impl Iterator<Item = Workload<'s, 't>> + use<'s, 't, 'w> {
        let by_label = self.labelled();
        let labels = selector
            .equalities()
            .map(|(key, value)| (key, stem(key, value)));
        let rarest = labels.min_by_key(|&label| by_label.count(namespace, label));
        let candidates = match rarest {
            Some(label) => by_label.find(namespace, label),
            None => self.by_namespace().find(namespace, ()),
        };
        let workloads = candidates.filter_map(move |index| self.workload(index));
        workloads.filter(move |workload| {
            may_share_namespace(workload.object.namespace.as_deref(), namespace)
                && selector.matches(|key| label(*workload, key))
        })
    }

    /// Returns whether a selector matches nothing in the namespace; `false` if there are too many candidates.
    #[must_use]
    pub fn selects_none(self, selector: &Selector<'_>, namespace: Option<&str>) -> bool {
        let by_label = self.labelled();
        let labels = selector
            .equalities()
            .map(|(key, value)| by_label.count(namespace, (key, stem(key, value))));
        let candidates = labels
            .min()
            .unwrap_or_else(|| self.by_namespace().count(namespace, ()));
        candidates <= MAX_COMPARED && self.chosen(selector, namespace).next().is_none()
    }

    /// Returns the first required label that no pod in the namespace has.
    #[must_use]
    pub fn unknown_label<'l>(
        self,
        selector: &'l Selector<'_>,
        namespace: Option<&str>,
    ) -> Option<(&'l str, &'l str)> {
        let known = self.labelled();
        let mut labels = selector.equalities();
        labels.find(|&(key, value)| known.count(namespace, (key, stem(key, value))) == 0)
    }

    /// Returns the first workload in the namespace that matches a selector except for one misspelled label.
    #[must_use]
    pub fn nearly_selected(
        self,
        selector: &Selector<'_>,
        namespace: Option<&str>,
    ) -> Option<NearMiss<'s, 't>> {
        let candidates = self.by_namespace().find(namespace, ()).take(MAX_COMPARED);
        let mut workloads = candidates.filter_map(|index| self.workload(index));
        workloads.find_map(|workload| {
            let own = |key: &str| pods::label(workload, key);
            let (key, wanted) = selector.only_failing(own)?;
            let labels = workload.pod.labels()?;
            let node = labels.get(key)?;
            let is_there = may_share_namespace(workload.object.namespace.as_deref(), namespace);
            let found = NearMiss {
                workload,
                label: node,
            };
            (is_there && near::is_typo(wanted, &node.text())).then_some(found)
        })
    }

    /// Returns the first workload in the namespace that has a pod template.
    #[must_use]
    pub fn first_workload_in(self, namespace: Option<&str>) -> Option<Workload<'s, 't>> {
        let mut workloads = self.workloads_in(namespace);
        workloads.find(|workload| workload.pod.is_written())
    }

    /// Returns the workloads in the namespace.
    pub(super) fn workloads_in(
        self,
        namespace: Option<&str>,
    ) -> impl Iterator<Item = Workload<'s, 't>> {
        let found = self.by_namespace().find(namespace, ());
        found.filter_map(move |index| self.workload(index))
    }

    /// Returns whether an operator or another subject in the set might create pods at run time, with unknown labels.
    #[must_use]
    pub fn makes_pods(self) -> bool {
        *self.index.makes_pods.get_or_init(|| {
            let mut objects = self.set.objects.iter();
            objects.any(|object| products::may_make_anything(object) || may_create_pods(object))
        })
    }

    /// Every workload by its namespace.
    fn by_namespace(self) -> &'s HashIndex {
        self.index.by_namespace.get_or_init(|| {
            let workloads = self.set.workloads();
            HashIndex::new(
                workloads
                    .map(|workload| (workload.index, workload.object.namespace.as_deref(), ())),
            )
        })
    }
}

/// Resources that are pods or start some.
const POD_MAKERS: &[&str] = &[
    "*",
    "daemonsets",
    "deployments",
    "jobs",
    "pods",
    "replicasets",
    "statefulsets",
];

/// Returns whether the object is a role that can create pods or workloads.
fn may_create_pods(object: &Object<'_>) -> bool {
    let is_role = object.group() == "rbac.authorization.k8s.io"
        && matches!(&*object.kind, "Role" | "ClusterRole");
    let rules = object.root.get("rules").filter(|_| is_role).into_iter();
    let mut rules = rules.flat_map(Node::items);
    let lists = |rule: Node<'_>, list: &str, words: &[&str]| {
        super::items(rule, list).any(|item| words.contains(&&*item.text()))
    };
    rules.any(|rule| lists(rule, "verbs", &["*", "create"]) && lists(rule, "resources", POD_MAKERS))
}
