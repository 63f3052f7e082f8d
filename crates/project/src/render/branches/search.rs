//! Tries values breadth first, so that a defect is found with the fewest of them. The order depends only on the chart.

use std::collections::VecDeque;
use std::rc::Rc;
use std::sync::Arc;

use rustc_hash::FxHashSet;
use seaworthy_base::budget::Budget;
use seaworthy_helm::{
    BranchId, Chart, KeyStep, KeyUsage, TemplateBranch, Trials, ValueKey, ValueRead,
};
use serde_json::Value;

use super::assignment::{CurrentValues, ValueAssignment, is_empty};
use super::fill::Skeleton;
use super::variant::{RenderedTemplate, Variant};
use super::{DefectId, Inspect, Inspection, NO_START, TemplateText};

/// Upper limit for the values that `required` and `fail` can ask for in one variant.
const MAX_REQUIRED: usize = 16;
/// How many of the last keys before such a refusal are tried.
const MAX_CAUSES: usize = 4;
/// Upper limit for the switches and values around one branch, without those that the defaults already require.
const MAX_ASSIGNMENTS: usize = 8;
/// Upper limit for the broken variants of one chart. Each is checked in full.
const MAX_BROKEN: usize = 50;

/// Values that break a chart.
pub(super) struct Broken {
    pub(super) assignments: Vec<Arc<ValueAssignment>>,
    pub(super) defects: Vec<DefectId>,
}

/// The result of a search.
#[derive(Default)]
pub(super) struct SearchResult {
    pub(super) broken: Vec<Broken>,
    pub(super) reached: FxHashSet<BranchId>,
    pub(super) stopped: Option<&'static str>,
}

pub(super) struct BranchSearch<'s, 't> {
    pub(super) chart: &'s Chart,
    pub(super) trials: &'s mut Trials<'t>,
    budget: &'s Budget,
    inspect: &'s Inspect<'s>,
    pub(super) branches: &'s [TemplateBranch],
    /// The directory of the chart's own templates.
    templates: &'s str,
    defaults: Value,
    /// The defects that need no further look.
    pub(super) decided: FxHashSet<DefectId>,
    /// The objects that any variant creates.
    created: FxHashSet<(String, String)>,
    /// Each key, with the variant in which an expression first read it.
    pending: VecDeque<(Rc<Variant>, ValueKey)>,
    reads: FxHashSet<ValueRead>,
    /// The hashes of the outputs that were inspected.
    inspected: FxHashSet<u64>,
    reached: FxHashSet<BranchId>,
}

impl<'s, 't> BranchSearch<'s, 't> {
    pub(super) fn new(
        chart: &'s Chart,
        trials: &'s mut Trials<'t>,
        budget: &'s Budget,
        inspect: &'s Inspect<'s>,
        branches: &'s [TemplateBranch],
        templates: &'s str,
    ) -> Self {
        Self {
            chart,
            defaults: trials.defaults(),
            trials,
            budget,
            inspect,
            branches,
            templates,
            decided: FxHashSet::default(),
            created: FxHashSet::default(),
            pending: VecDeque::new(),
            reads: FxHashSet::default(),
            inspected: FxHashSet::default(),
            reached: FxHashSet::default(),
        }
    }

    /// `reported` are the defects that the check of the defaults already has.
    pub(super) fn run(mut self, reported: FxHashSet<DefectId>) -> SearchResult {
        let start = Variant::default().with(self.trials, Vec::new(), &[], true);
        let entered = start
            .iter()
            .flat_map(|start| &start.templates)
            .flat_map(|template| &template.run.branches);
        self.reached.extend(entered);
        let Some(start) = start
            .and_then(|start| self.with_required(start))
            .filter(|start| start.errors().next().is_none())
        else {
            return SearchResult {
                reached: self.reached,
                stopped: Some(NO_START),
                ..SearchResult::default()
            };
        };
        let limit = start.assignments.len() + MAX_ASSIGNMENTS;
        self.decided = reported;
        let known = self
            .suspects(&start, false)
            .into_iter()
            .map(|suspect| suspect.id);
        self.decided.extend(known.collect::<Vec<_>>());
        self.visit(start, &Variant::default());
        let (mut tried, mut found) = (FxHashSet::default(), Vec::new());
        while let Some((parent, key)) = self
            .pending
            .pop_front()
            .filter(|_| !self.budget.is_exhausted() && found.len() < MAX_BROKEN)
        {
            let is_new = |identity| {
                let mut all: Vec<_> = parent
                    .assignments
                    .iter()
                    .map(|one| one.identity())
                    .chain([identity])
                    .collect();
                all.sort();
                all
            };
            if parent.assignments.len() >= limit || !tried.insert(is_new((key, "?".to_owned()))) {
                continue;
            }
            for assignment in self.changes(&parent, key) {
                if tried.insert(is_new(assignment.identity()))
                    && let Some(variant) = parent.and(self.trials, Arc::new(assignment), true)
                    && let Some(variant) = self.with_required(variant)
                {
                    found.extend(self.blame(&variant));
                    self.visit(variant, &parent);
                }
            }
        }
        let is_complete = !self.budget.is_exhausted() && found.len() < MAX_BROKEN;
        // The user can switch such an object on, or bring their own.
        found.retain(|(_, absent, _)| {
            absent
                .as_ref()
                .is_none_or(|object| !self.created.contains(object))
        });
        let mut broken: Vec<Broken> = Vec::new();
        for (id, _, assignments) in found {
            let is_same = |other: &&mut Broken| {
                other
                    .assignments
                    .iter()
                    .map(Arc::as_ptr)
                    .eq(assignments.iter().map(Arc::as_ptr))
            };
            match broken.iter_mut().find(is_same) {
                Some(same) => same.defects.push(id),
                None => broken.push(Broken {
                    assignments,
                    defects: vec![id],
                }),
            }
        }
        SearchResult {
            broken,
            reached: self.reached,
            stopped: (!is_complete).then_some("the search reached its limit"),
        }
    }

    /// Notes the branches of a variant, and queues the keys that it reads at new places.
    fn visit(&mut self, variant: Variant, parent: &Variant) {
        let variant = Rc::new(variant);
        let known: FxHashSet<_> = parent.templates.iter().map(Arc::as_ptr).collect();
        for template in variant
            .templates
            .iter()
            .filter(|template| !known.contains(&Arc::as_ptr(template)))
        {
            self.reached.extend(&template.run.branches);
            if self.is_own(template) {
                let new = template
                    .run
                    .reads
                    .iter()
                    .filter(|read| self.reads.insert(**read));
                self.pending
                    .extend(new.map(|read| (variant.clone(), read.key)));
            }
        }
    }

    /// Whether a template belongs to the chart itself, and not to a subchart.
    pub(super) fn is_own(&self, template: &RenderedTemplate) -> bool {
        template.path.starts_with(self.templates)
    }

    pub(super) fn is_exhausted(&self) -> bool {
        self.budget.is_exhausted()
    }

    pub(super) fn values<'v>(&'v self, variant: &'v Variant) -> CurrentValues<'v> {
        CurrentValues {
            defaults: &self.defaults,
            assignments: &variant.assignments,
        }
    }

    /// The other values that a key can have.
    pub(super) fn changes(&mut self, variant: &Variant, key: ValueKey) -> Vec<ValueAssignment> {
        let (path, values) = (self.trials.keys().path(key), self.values(variant));
        if path.is_empty() || values.has_changed(&path) {
            return Vec::new();
        }
        let (current, usage) = (values.at(&path), self.chart.usage_of(&path));
        // A chart does not vouch for a mapping that it only passes on, and the type of an absent key is a guess.
        let is_passed_on = (1..path.len()).any(|depth| {
            self.chart
                .usage_of(&path[..depth])
                .is_some_and(KeyUsage::is_used_whole)
        });
        let chosen = |value: Value| {
            let chosen = ValueAssignment::new(values, key, &path, value, false)?;
            Some(match is_passed_on || current.is_none() {
                true => chosen.taking_blame(),
                false => chosen,
            })
        };
        // A template that compares the items of a list looks for one of them.
        let is_data =
            path.iter().any(|step| matches!(step, KeyStep::Item(_))) && !values.is_invented(&path);
        let choices = usage
            .filter(|_| !is_data)
            .into_iter()
            .flat_map(|usage| usage.choices());
        let choices: Vec<_> = choices
            .filter(|choice| current.is_none_or(|own| own != choice))
            .collect();
        match current {
            Some(Value::Bool(own)) => chosen(Value::Bool(!own)).into_iter().collect(),
            None | Some(Value::Null | Value::String(_)) if !choices.is_empty() => choices
                .into_iter()
                .filter_map(|choice| chosen(choice.into()))
                .collect(),
            None if !values.is_invented(&path) && !self.chart.offers(&path) => Vec::new(),
            _ if is_empty(current) => {
                let skeleton = Skeleton::new(usage, current);
                match skeleton.is_switch() {
                    true => chosen(Value::Bool(true)),
                    false => self.filled(variant, key, &path, &skeleton),
                }
                .into_iter()
                .collect()
            }
            _ => Vec::new(),
        }
    }

    /// Invents a value for an empty key.
    fn filled(
        &mut self,
        variant: &Variant,
        key: ValueKey,
        path: &[KeyStep],
        skeleton: &Skeleton,
    ) -> Option<ValueAssignment> {
        let probe = ValueAssignment::new(self.values(variant), key, path, skeleton.probe(), true)?;
        let printed = variant.and(self.trials, Arc::new(probe), false)?;
        let texts: Vec<_> = printed
            .templates
            .iter()
            .filter(|template| self.is_own(template))
            .map(|template| &*template.run.printed)
            .collect();
        let filling = skeleton.fill(&texts);
        let mut assignment =
            ValueAssignment::new(self.values(variant), key, path, filling.value, true)?;
        (assignment.destinations, assignment.other_shapes) =
            (filling.destinations, filling.other_shapes);
        Some(assignment)
    }

    /// Fills what `required` and `fail` ask for. `None` if the chart still refuses the values.
    pub(super) fn with_required(&mut self, mut variant: Variant) -> Option<Variant> {
        for _ in 0..MAX_REQUIRED {
            let Some((template, error)) = variant.refusal() else {
                return Some(variant);
            };
            self.reached.extend(&template.run.branches);
            let mut seen = FxHashSet::default();
            let keys = template
                .run
                .reads
                .iter()
                .rev()
                .map(|read| read.key)
                .filter(|key| seen.insert(*key));
            let is_unset =
                |key: &ValueKey| is_empty(self.values(&variant).at(&self.trials.keys().path(*key)));
            let causes: Vec<_> = keys.take(MAX_CAUSES).filter(is_unset).collect();
            variant = causes.into_iter().find_map(|key| {
                let assignment = self.changes(&variant, key).into_iter().next()?;
                let next = variant.and(self.trials, Arc::new(assignment), true)?;
                let remains = next
                    .errors()
                    .any(|(_, other)| other.place == error.place && other.message == error.message);
                (!remains).then_some(next)
            })?;
        }
        None
    }

    /// Runs the rules. With `skips_known`, an output that was inspected before counts only as a target of references.
    pub(super) fn inspect(&mut self, variant: &Variant, skips_known: bool) -> Inspection {
        let mut texts = Vec::new();
        for template in &variant.templates {
            let is_new =
                self.is_own(template) && (self.inspected.insert(template.hash) || !skips_known);
            texts.push(TemplateText {
                tree: &template.tree,
                is_new,
                release_names: &template.release_names,
            });
        }
        let cost =
            |text: &TemplateText<'_>| text.tree.text().len() / if text.is_new { 1 } else { 4 };
        let is_unchanged = texts.iter().all(|text| !text.is_new);
        if is_unchanged || self.budget.spend(texts.iter().map(cost).sum()).is_err() {
            return Inspection::default();
        }
        let mut inspection = (self.inspect)(&texts);
        self.created.extend(inspection.created.drain(..));
        inspection
    }
}
