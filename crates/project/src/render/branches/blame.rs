//! Decides whether a defect is the chart's fault. It is not if an invented value causes it, or if the values are only half finished.

use std::sync::Arc;

use rustc_hash::FxHashSet;
use seaworthy_base::span::{RenderedText, Span};
use seaworthy_helm::{ErrorKind, ValueKey};
use serde_json::Value;

use super::assignment::{INVENTED, ValueAssignment, is_empty};
use super::destination::OutputLine;
use super::search::BranchSearch;
use super::variant::{RenderedTemplate, Variant};
use super::{Defect, DefectId, defect_id, failure_id, failure_place};

/// How many other keys are filled to see whether a defect goes away.
const MAX_NEIGHBORS: usize = 24;

/// A defect that is the chart's fault, the object that it misses, and the fewest assignments that show it.
pub(super) type Blamed = (
    DefectId,
    Option<(String, String)>,
    Vec<Arc<ValueAssignment>>,
);

/// A defect of a variant.
pub(super) struct Suspect {
    pub(super) id: DefectId,
    /// The name of the template that has it.
    template: String,
    stage: SuspectStage,
    /// Whether an invented value is itself the problem.
    is_invented: bool,
    absent: Option<(String, String)>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum SuspectStage {
    /// The template stops.
    Execution,
    /// Its output is not YAML.
    Syntax,
    /// An object is invalid.
    Object,
    /// An object refers to something that is not there.
    Reference,
}

impl BranchSearch<'_, '_> {
    /// Returns the new defects of a variant that are the chart's fault.
    pub(super) fn blame(&mut self, variant: &Variant) -> Vec<Blamed> {
        let mut blamed = Vec::new();
        for suspect in self.suspects(variant, true) {
            // The same place can be broken for a better reason in another variant.
            if suspect.is_invented || !self.decided.insert(suspect.id.clone()) {
                continue;
            }
            if !self.depends_on_shape(variant, &suspect)
                && !self.is_half_finished(variant, &suspect)
            {
                let assignments = self.fewest(variant, &suspect);
                blamed.push((suspect.id, suspect.absent, assignments));
            }
        }
        blamed
    }

    /// The defects in the chart's own templates. A failed template makes other objects look orphaned, so it hides everything else.
    pub(super) fn suspects(&mut self, variant: &Variant, skips_known: bool) -> Vec<Suspect> {
        if variant.errors().next().is_some() {
            let own = variant
                .errors()
                .filter(|(template, _)| self.is_own(template));
            return own
                .filter_map(|(template, error)| self.failure(variant, template, error))
                .collect();
        }
        let defects = self.inspect(variant, skips_known).defects.into_iter();
        let own = defects.filter(|defect| self.is_own(&variant.templates[defect.at.0]));
        own.filter_map(|defect| suspect(variant, defect)).collect()
    }

    fn failure(
        &self,
        variant: &Variant,
        template: &RenderedTemplate,
        error: &seaworthy_helm::Error,
    ) -> Option<Suspect> {
        let stage = match error.kind {
            ErrorKind::Execution => SuspectStage::Execution,
            ErrorKind::Output => SuspectStage::Syntax,
            _ => return None,
        };
        let place = failure_place(error)?;
        let mut places = error
            .place
            .iter()
            .chain(error.related.iter().map(|(place, _)| place));
        // A field that is missing in an invented value has no place of its own.
        let reads_invented = template.run.reads.last().is_some_and(|read| {
            template.run.output.files[read.file as usize] == place.path
                && place.span.contains(read.span)
                && self
                    .values(variant)
                    .is_invented(&self.trials.keys().path(read.key))
        });
        let is_invented = stage == SuspectStage::Execution
            && (reads_invented || places.any(|place| &*place.path == INVENTED));
        Some(Suspect {
            id: failure_id(error)?,
            template: template.name.clone(),
            stage,
            is_invented,
            absent: None,
        })
    }

    /// Whether a defect goes away if a value of unknown shape gets another one.
    fn depends_on_shape(&mut self, variant: &Variant, suspect: &Suspect) -> bool {
        for (index, assignment) in variant.assignments.iter().enumerate() {
            for shape in &assignment.other_shapes {
                let before = Variant {
                    assignments: variant.assignments[..index].to_vec(),
                    templates: Vec::new(),
                };
                let Some(other) = assignment.with_value(self.values(&before), shape.clone()) else {
                    continue;
                };
                let mut assignments = variant.assignments.clone();
                assignments[index] = Arc::new(other);
                if let Some(other) = variant.with(self.trials, assignments, &[assignment.key], true)
                    && other.errors().next().is_none()
                    && !self.has(&other, suspect)
                {
                    return true;
                }
            }
        }
        false
    }

    /// Whether a defect goes away if the user also fills the empty values that the chart offers.
    fn is_half_finished(&mut self, variant: &Variant, suspect: &Suspect) -> bool {
        let around = self.branches.iter().rfind(|branch| {
            let span = branch.place.span;
            branch.place.path == suspect.id.1 && (span.start..=span.end).contains(&suspect.id.2)
        });
        // A value that turns the place off does not repair it.
        let reaches_place = |variant: &Variant| {
            let template = variant
                .templates
                .iter()
                .find(|template| template.name == suspect.template);
            template.is_some_and(|template| {
                around.is_none_or(|branch| template.run.branches.contains(&branch.id))
            })
        };
        let mut filled = variant.clone();
        for key in self.neighbors(variant, suspect) {
            let Some(assignment) = self.changes(&filled, key).into_iter().next() else {
                continue;
            };
            let next = filled
                .and(self.trials, Arc::new(assignment), true)
                .and_then(|next| self.with_required(next));
            let Some(next) = next.filter(reaches_place) else {
                continue;
            };
            let stops_elsewhere = next
                .errors()
                .any(|(_, error)| failure_id(error).as_ref() != Some(&suspect.id));
            if self.has(&next, suspect) {
                filled = next;
            } else if !stops_elsewhere || self.has_passed(&next, suspect) {
                return true;
            }
        }
        // Without the budget to find out, the defect is not proven.
        self.is_exhausted()
    }

    /// Whether a template that stopped at a suspect now stops further down, at the next empty value.
    fn has_passed(&self, variant: &Variant, suspect: &Suspect) -> bool {
        let mut places = variant.errors().filter_map(|(_, error)| failure_id(error));
        matches!(
            suspect.stage,
            SuspectStage::Execution | SuspectStage::Syntax
        ) && places.all(|(_, path, start)| path != suspect.id.1 || start > suspect.id.2)
    }

    /// The empty keys that can have to do with a defect, the nearest first. For a reference, switches that are off count too.
    fn neighbors(&self, variant: &Variant, suspect: &Suspect) -> Vec<ValueKey> {
        let (keys, values) = (self.trials.keys(), self.values(variant));
        let is_reference = suspect.stage == SuspectStage::Reference;
        let templates = variant.templates.iter().filter(|template| {
            template.name == suspect.template || is_reference && self.is_own(template)
        });
        let assigned = variant
            .assignments
            .iter()
            .flat_map(|assignment| keys.ancestors(assignment.key));
        let assigned: FxHashSet<_> = assigned.collect();
        let mut ranked = Vec::new();
        for template in templates {
            for read in &template.run.reads {
                let is_in_file = template.run.output.files[read.file as usize] == suspect.id.1;
                let distance = if is_in_file {
                    read.span.start.abs_diff(suspect.id.2)
                } else {
                    u32::MAX
                };
                let shared_depth = keys
                    .ancestors(read.key)
                    .filter(|above| assigned.contains(above))
                    .count();
                ranked.push((
                    distance > 200,
                    std::cmp::Reverse(shared_depth),
                    distance,
                    read.key,
                ));
            }
        }
        ranked.sort();
        let mut seen = FxHashSet::default();
        let is_open = |key: &ValueKey| {
            let path = keys.path(*key);
            let value = values.at(&path);
            is_empty(value) || is_reference && value == Some(&Value::Bool(false))
        };
        ranked
            .into_iter()
            .map(|(.., key)| key)
            .filter(|key| seen.insert(*key))
            .filter(is_open)
            .take(MAX_NEIGHBORS)
            .collect()
    }

    /// Drops each assignment that the defect does not need.
    fn fewest(&mut self, variant: &Variant, suspect: &Suspect) -> Vec<Arc<ValueAssignment>> {
        let mut smallest = variant.clone();
        for assignment in variant
            .assignments
            .iter()
            .rev()
            .filter(|_| variant.assignments.len() > 1)
        {
            let others = smallest
                .assignments
                .iter()
                .filter(|other| !Arc::ptr_eq(other, assignment));
            if let Some(smaller) = smallest.with(
                self.trials,
                others.cloned().collect(),
                &[assignment.key],
                true,
            ) && smaller.refusal().is_none()
                && self.has(&smaller, suspect)
            {
                smallest = smaller;
            }
        }
        smallest.assignments
    }

    fn has(&mut self, variant: &Variant, suspect: &Suspect) -> bool {
        let is_failure = matches!(
            suspect.stage,
            SuspectStage::Execution | SuspectStage::Syntax
        );
        // The rules need not run to see that a failure is gone.
        (!is_failure || variant.errors().next().is_some())
            && self
                .suspects(variant, false)
                .iter()
                .any(|other| other.id == suspect.id && !other.is_invented)
    }
}

fn suspect(variant: &Variant, defect: Defect) -> Option<Suspect> {
    let template = &variant.templates[defect.at.0];
    let mut causes = defect.rests_on.iter().chain([&defect.at]);
    let is_invented =
        causes.any(|(text, span)| has_invented(&variant.templates[*text].run.output, *span));
    Some(Suspect {
        id: defect_id(&defect.rule, &template.run.output, defect.at.1)?,
        template: template.name.clone(),
        stage: if defect.is_reference {
            SuspectStage::Reference
        } else {
            SuspectStage::Object
        },
        is_invented: is_invented
            && (defect.is_reference || !has_left_its_field(variant, &template.run.output, &defect)),
        absent: defect.absent,
    })
}

fn has_invented(output: &RenderedText, span: Span) -> bool {
    let pieces = output.origins.within(span.first_line(&output.text));
    let mut first = pieces.filter_map(|(_, id)| output.origins.chain(id).next());
    first.any(|origin| &*output.files[origin.location.source.0 as usize] == INVENTED)
}

/// Whether the sample for a field has landed outside that field, because it is not indented far enough.
fn has_left_its_field(variant: &Variant, output: &RenderedText, defect: &Defect) -> bool {
    let start = defect.at.1.start as usize;
    let (mut end, above) = output.text[..start]
        .rfind('\n')
        .map_or((0, ""), |end| (end, &output.text[..end]));
    let mut lines = above.rsplit('\n').filter(|line| {
        let span = Span::new(end - line.len(), end);
        end = end.saturating_sub(line.len() + 1);
        !line.trim().is_empty() && !has_invented(output, span)
    });
    let field = lines
        .next()
        .map(OutputLine::new)
        .filter(|line| line.rest.is_empty())
        .and_then(|line| line.key);
    field.is_some_and(|field| {
        has_invented(output, defect.at.1)
            && variant
                .assignments
                .iter()
                .flat_map(|assignment| &assignment.destinations)
                .any(|known| known == field)
            && defect.pointer.split('/').all(|step| step != field)
    })
}
