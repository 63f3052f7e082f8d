//! The state of one evaluation, which the interpreter shares with operators and functions.

use super::Bindings;
use super::expression::Literal;
use super::shape::Shapes;
use super::value::{EvalError, Value};

/// The remaining steps. A step is about one expression node or 16 scanned bytes.
#[derive(Debug)]
pub struct Budget {
    left: u64,
}

impl Budget {
    /// Creates a budget of `steps` steps.
    #[must_use]
    pub const fn of_steps(steps: u64) -> Self {
        Self { left: steps }
    }

    pub(super) fn spend(&mut self, steps: usize) -> Result<(), EvalError> {
        match self.left.checked_sub(steps as u64) {
            Some(left) => {
                self.left = left;
                Ok(())
            }
            None => {
                self.left = 0;
                Err(EvalError::Unknown)
            }
        }
    }

    /// Charges the cost of scanning `bytes` bytes.
    pub(super) fn spend_bytes(&mut self, bytes: usize) -> Result<(), EvalError> {
        self.spend(1 + bytes / 16)
    }
}

/// The state of one evaluation.
pub(super) struct Evaluation<'e, 'v> {
    pub(super) shapes: &'v Shapes,
    pub(super) bindings: &'e Bindings<'v>,
    pub(super) budget: &'e mut Budget,
    pub(super) locals: Vec<(&'e str, Value<'v>)>,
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

pub(super) fn value_of<'v>(literal: &Literal) -> Value<'v> {
    match literal {
        Literal::Null => Value::Null,
        Literal::Bool(value) => Value::Bool(*value),
        Literal::Int(value) => Value::Int(*value),
        Literal::Uint(value) => Value::Uint(*value),
        Literal::Double(value) => Value::Double(*value),
        Literal::Text(text) => Value::Text(text.clone()),
        Literal::Bytes(bytes) => Value::Bytes(bytes.clone()),
    }
}
