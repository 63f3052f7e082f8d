//! PodDisruptionBudgets and the pods that they protect.

use seaworthy_base::budget::MAX_COMPARED;

use super::index::HashIndex;
use super::pods::{label, labels};
use super::{Edge, Graph, may_share_namespace};
use crate::{Object, ObjectSet, Selector, Workload};

/// An index between budgets and workloads.
#[derive(Debug)]
pub(super) struct Budgets {
    /// Sorted pairs of budget index and workload index.
    by_budget: Vec<(u32, u32)>,
    /// Sorted pairs of workload index and budget index.
    by_workload: Vec<(u32, u32)>,
    /// Every budget, whatever it selects.
    by_namespace: HashIndex,
}

/// Upper limit for budgets kept per workload, to bound the work on hostile input.
const MAX_COUNT: usize = 32;

impl<'s, 't> Graph<'s, 't> {
    /// The budgets that protect the pods of a workload, in the order of the set: from the selector to the labels.
    pub fn budgets_of(self, workload: Workload<'s, 't>) -> impl Iterator<Item = Edge<'t>> {
        let pairs = under(&self.budgets().by_workload, workload.index);
        pairs.map(move |budget| self.selection(budget, workload))
    }

    /// The workloads whose pods a budget protects, in the order of the set: from the selector to the labels.
    pub fn budgeted(self, budget: usize) -> impl Iterator<Item = (Workload<'s, 't>, Edge<'t>)> {
        let pairs = under(&self.budgets().by_budget, budget);
        let workloads = pairs.filter_map(move |index| self.workload(index));
        workloads.map(move |workload| (workload, self.selection(budget, workload)))
    }

    /// Returns whether the set contains any budget in the namespace.
    #[must_use]
    pub fn has_budgets(self, namespace: Option<&str>) -> bool {
        let budgets = &self.budgets().by_namespace;
        budgets.find(namespace, ()).next().is_some()
    }

    fn budgets(self) -> &'s Budgets {
        self.index.budgets.get_or_init(|| Budgets::of(self.set))
    }
}

/// The second halves of the pairs whose first half is this.
fn under(pairs: &[(u32, u32)], first: usize) -> impl Iterator<Item = usize> + use<'_> {
    let first = first as u32;
    let start = pairs.partition_point(|(one, _)| *one < first);
    let pairs = pairs[start..].iter();
    let pairs = pairs.take_while(move |(one, _)| *one == first);
    pairs.map(|(_, other)| *other as usize)
}

impl Budgets {
    fn of(set: &ObjectSet<'_>) -> Self {
        let budgets = || set.of_kind("policy", "PodDisruptionBudget");
        let by_namespace =
            budgets().map(|(index, budget)| (index, budget.namespace.as_deref(), ()));
        let by_namespace = HashIndex::new(by_namespace);
        let selectors: Vec<_> = budgets()
            .filter_map(|(index, budget)| Some((index, selector_of(budget)?)))
            .collect();
        let namespace = |at: usize| set.objects[selectors[at].0].namespace.as_deref();
        let every = || selectors.iter().enumerate();
        let asked = HashIndex::new(every().flat_map(|(at, (_, selector))| {
            let labels = selector.equalities();
            labels.map(move |label| (at, namespace(at), label))
        }));
        // Index each budget by its rarest required label. Budgets without one are kept separately.
        let rarest = |at: usize, selector: &'_ Selector<'_>| {
            let counts = selector
                .equalities()
                .map(|label| asked.count(namespace(at), label));
            counts.enumerate().min_by_key(|(_, count)| *count)
        };
        let by_label = HashIndex::new(every().filter_map(|(at, (_, selector))| {
            let (nth, _) = rarest(at, selector)?;
            Some((at, namespace(at), selector.equalities().nth(nth)?))
        }));
        let open = every().filter(|(_, (_, selector))| selector.equalities().next().is_none());
        let open = HashIndex::new(open.map(|(at, _)| (at, namespace(at), ())));
        let mut by_workload = Vec::new();
        for workload in set.workloads() {
            let mut found = candidates(workload, &by_label, &open);
            found.retain(|&at| {
                let own = workload.object.namespace.as_deref();
                may_share_namespace(namespace(at), own)
                    && selectors[at].1.matches(|key| label(workload, key))
            });
            let found = found.into_iter().take(MAX_COUNT);
            by_workload.extend(found.map(|at| (workload.index as u32, selectors[at].0 as u32)));
        }
        by_workload.sort_unstable();
        let swapped = by_workload
            .iter()
            .map(|&(workload, budget)| (budget, workload));
        let mut by_budget: Vec<_> = swapped.collect();
        by_budget.sort_unstable();
        Self {
            by_budget,
            by_workload,
            by_namespace,
        }
    }
}

/// Returns the budgets that might select a workload's pods.
fn candidates(workload: Workload<'_, '_>, by_label: &HashIndex, open: &HashIndex) -> Vec<usize> {
    let namespace = workload.object.namespace.as_deref();
    let mut found: Vec<usize> = open.find(namespace, ()).take(MAX_COUNT).collect();
    for (key, value) in labels(workload) {
        let budgets = by_label.find(namespace, (&*key, &*value));
        found.extend(budgets.take(MAX_COMPARED));
    }
    found.sort_unstable();
    found.dedup();
    found
}

/// In `policy/v1beta1`, an empty selector selects nothing.
fn selector_of<'t>(budget: &Object<'t>) -> Option<Selector<'t>> {
    let selector = Selector::new(budget.root.at("/spec/selector"))?;
    let is_old = budget.api_version == "policy/v1beta1";
    (!is_old || !selector.is_empty()).then_some(selector)
}
