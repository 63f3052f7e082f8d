//! The state of one evaluation, which the interpreter shares with operators and functions.

use seaworthy_base::budget::{Budget, OverBudget};

use super::Bindings;
use super::expression::Literal;
use super::shape::Shapes;
use super::value::{CelValue, EvalError};

impl From<OverBudget> for EvalError {
    fn from(_: OverBudget) -> Self {
        Self::Unknown
    }
}

/// The state of one evaluation.
pub(super) struct Evaluation<'e, 'v> {
    pub(super) shapes: &'v Shapes,
    pub(super) bindings: &'e Bindings<'v>,
    pub(super) budget: &'e Budget,
    pub(super) locals: Vec<(&'e str, CelValue<'v>)>,
    /// The current nesting depth in a value.
    pub(super) depth: u8,
}

/// Upper limit for nested values, to bound stack use.
const MAX_VALUE_DEPTH: u8 = 64;

impl Evaluation<'_, '_> {
    /// Runs a function one nesting level deeper.
    pub(super) fn deeper<T>(
        &mut self,
        look: impl FnOnce(&mut Self) -> Result<T, EvalError>,
    ) -> Result<T, EvalError> {
        if self.depth >= MAX_VALUE_DEPTH {
            return Err(EvalError::Unknown);
        }
        self.depth += 1;
        let found = look(self);
        self.depth -= 1;
        found
    }
}

pub(super) fn value_of<'v>(literal: &Literal) -> CelValue<'v> {
    match literal {
        Literal::Null => CelValue::Null,
        Literal::Bool(value) => CelValue::Bool(*value),
        Literal::Int(value) => CelValue::Int(*value),
        Literal::Uint(value) => CelValue::Uint(*value),
        Literal::Double(value) => CelValue::Double(*value),
        Literal::Text(text) => CelValue::Text(text.clone()),
        Literal::Bytes(bytes) => CelValue::Bytes(bytes.clone()),
    }
}
