//! `cel:` of a rule: an expression that is true for a good target.

use seaworthy_api::{NEWEST, variables};
use seaworthy_base::budget::{Amount, Budget};
use seaworthy_cel::{Bindings, CelType, CompileError, Expression, Truth, TypeScope};
use serde_json::Value;

use super::{RuleFile, Subject};

/// Upper limit for one target.
const MAX_STEPS: usize = 100_000;

/// A boolean expression and the parameters that it can use.
#[derive(Debug)]
pub(super) struct Condition {
    expression: Expression,
    params: Vec<(String, Value)>,
}

impl Condition {
    /// Reads an expression of the rule, and checks its names and functions.
    pub(super) fn new(text: &str, file: &RuleFile) -> Result<Self, String> {
        let params = file.params.iter();
        let params = params.map(|(name, value)| (format!("params.{name}"), value.clone()));
        let params: Vec<_> = params.collect();
        let expression = Expression::parse(text).map_err(describe_error)?;
        let names = params.iter().map(|(name, _)| &**name);
        let names: Vec<_> = ["self", "pod", "object"]
            .into_iter()
            .chain(names)
            .map(|name| (name, CelType::Dyn))
            .collect();
        let scope = TypeScope {
            shapes: &variables().shapes,
            variables: &names,
            minor: NEWEST,
        };
        match expression.type_in(scope).map_err(describe_error)? {
            CelType::Bool | CelType::Dyn => Ok(Self { expression, params }),
            _ => Err("the expression must be true or false".to_owned()),
        }
    }

    /// Whether it is false for the target. Missing fields and unknown values never fail.
    pub(super) fn fails(&self, subject: &Subject<'_, '_>, budget: &Budget) -> bool {
        self.evaluate(subject, budget) == Truth::False
    }

    /// Why it cannot be evaluated on the target, such as a missing field.
    pub(super) fn evaluation_error(&self, subject: &Subject<'_, '_>) -> Option<String> {
        match self.evaluate(
            subject,
            &Budget::new(Amount::for_input(subject.node.span().len())),
        ) {
            Truth::Error(describe_error) => Some(describe_error),
            _ => None,
        }
    }

    fn evaluate(&self, subject: &Subject<'_, '_>, budget: &Budget) -> Truth {
        let known = variables();
        let as_written = known.named("dyn");
        let mut bindings = Bindings::new(&known.shapes);
        let nodes = [
            ("self", Some(subject.node)),
            ("pod", subject.workload.map(|workload| workload.pod.spec)),
            ("object", subject.object.map(|(_, object)| object.root)),
        ];
        for (name, node) in nodes {
            match node {
                Some(node) => bindings.node(name, node, as_written),
                None => bindings.unknown(name),
            }
        }
        for (name, value) in &self.params {
            bindings.json(name, value, as_written);
        }
        let own = Budget::with_steps(budget.left().steps.min(MAX_STEPS));
        let truth = self.expression.evaluate(&bindings, &own);
        // An evaluation that was cut short leaves a gap, however much the rule has left.
        let steps = if own.is_exhausted() {
            usize::MAX
        } else {
            own.charged().steps
        };
        budget.spend(steps).map_or(Truth::Unknown, |()| truth)
    }
}

fn describe_error(refusal: CompileError) -> String {
    match refusal {
        CompileError::Refused(words) => format!("invalid expression: {words}"),
        CompileError::Unsupported => "the expression is too long or too deeply nested".to_owned(),
    }
}
