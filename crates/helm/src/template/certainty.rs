//! Decides whether a failure also happens with the cluster, and with the dependencies that are missing.

use super::exec::Executor;
use super::scope::RunningTemplate;
use super::syntax::{Branch, OperandBase, Pipeline, TemplateNode};
use super::text::TextBuilder;
use super::variation::{Variation, is_mutation};

impl<'a> Executor<'a> {
    /// Whether the last failure has neither read a value that varies or is unknown, nor depends on a decision that did.
    pub(crate) fn is_failure_certain(&self) -> bool {
        self.guesses == 0 && self.heap.variation.get() == Variation::None
    }

    /// Ends the guess of a branch, unless its outcome also matters after it. `mutations` is their number before the branch.
    pub(super) fn end_guess(&mut self, branch: &Branch, mutations: usize) {
        if self.mutations == mutations && !self.branch_has_effects(branch) {
            self.guesses -= 1;
        }
    }

    /// Records that an action has met something unknown. A missing helper that is not called for its text can set any value.
    pub(super) fn note_unknown(
        &mut self,
        scope: &RunningTemplate<'_, 'a>,
        pipeline: Option<&Pipeline>,
        out: &TextBuilder,
    ) {
        let sets_values = || match pipeline.and_then(|pipeline| pipeline.variables.first()) {
            Some(variable) => scope.slice(*variable) == "$_",
            None => {
                let is_blank = |line: &str| {
                    self.heap.spend(1) && line.trim_start().is_empty()
                        || line.starts_with(['#', '-'])
                };
                scope.frame == 0 && out.text.lines().all(is_blank)
            }
        };
        if self.guesses == 0 && sets_values() {
            self.guesses += 1;
        }
    }

    fn branch_has_effects(&self, branch: &Branch) -> bool {
        let mut nodes = branch.body.iter().chain(&branch.otherwise);
        nodes.any(|node| match node {
            _ if !self.heap.spend(1) => true,
            TemplateNode::Text(_) | TemplateNode::Template { .. } => false,
            TemplateNode::Action(pipeline) => self.pipeline_has_effects(pipeline),
            TemplateNode::If(inner) | TemplateNode::With(inner) | TemplateNode::Range(inner) => {
                self.pipeline_has_effects(&inner.pipeline) || self.branch_has_effects(inner)
            }
            TemplateNode::Break | TemplateNode::Continue => true,
        })
    }

    fn pipeline_has_effects(&self, pipeline: &Pipeline) -> bool {
        let mut operands = pipeline.commands.iter().flatten();
        pipeline.is_assignment
            || operands.any(|operand| match &operand.base {
                _ if !self.heap.spend(1) => true,
                OperandBase::Function(function) => is_mutation(function.name),
                OperandBase::Pipeline(inner) => self.pipeline_has_effects(inner),
                _ => false,
            })
    }
}
