//! The Common Expression Language (CEL), as the API server evaluates it in CRDs and admission policies.
//!
//! An expression is parsed, type-checked, and evaluated on the nodes of a manifest within a budget. An unsupported function, a
//! placeholder or an exhausted budget makes the result unknown. An unknown result never causes a finding.
//!
//! Start at [`Expression`]. It must not know CRDs, rules or the disk: callers describe their values as [`Shapes`].
#![forbid(unsafe_code)]

mod check;
mod comprehension;
mod data;
mod declarations;
mod depth;
mod eval;
mod expression;
mod functions;
mod infer;
mod operators;
mod read;
mod shape;
mod state;
mod syntax;
mod time;
mod types;
mod url;
mod value;

pub use check::TypeScope;
pub use shape::{Absence, ListOrder, Shape, ShapeField, ShapeKind, Shapes, escaped};
pub use types::{CelType, ShapeId};

use seaworthy_base::budget::Budget;
use seaworthy_yaml::Node;

use check::Mismatch;
use data::ManifestValue;
use expression::Expr;
use state::Evaluation;
use syntax::ParseFailure;
use value::{CelValue, EvalError, EvalResult};

/// A parsed expression.
#[derive(Debug)]
pub struct Expression(Expr);

/// The reason why an expression does not parse or type-check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CompileError {
    /// The API server rejects the expression with this message.
    Refused(String),
    /// The expression is too long, too deep, or uses an unsupported feature.
    Unsupported,
}

/// The result of a boolean expression.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Truth {
    /// The expression is true.
    True,
    /// The expression is false.
    False,
    /// Evaluation fails with this message from the API server.
    Error(String),
    /// The result cannot be determined from the files.
    Unknown,
}

impl Expression {
    /// Parses an expression.
    ///
    /// # Errors
    /// If the syntax is invalid or the expression exceeds a limit.
    pub fn parse(text: &str) -> Result<Self, CompileError> {
        match syntax::parse(text) {
            Ok(expr) => Ok(Self(expr)),
            Err(ParseFailure::Refused(words)) => Err(CompileError::Refused(words)),
            Err(ParseFailure::TooLarge) => Err(CompileError::Unsupported),
        }
    }

    /// Returns the result type.
    ///
    /// # Errors
    /// If a name is undeclared or a call has no matching overload.
    pub fn type_in(&self, scope: TypeScope<'_>) -> Result<CelType, CompileError> {
        check::check(&self.0, scope).map_err(|mismatch| match mismatch {
            Mismatch::Refused(words) => CompileError::Refused(words),
            Mismatch::TooLarge => CompileError::Unsupported,
        })
    }

    /// Returns whether the expression uses the variable.
    #[must_use]
    pub fn mentions(&self, variable: &str) -> bool {
        self.0.mentions(variable)
    }

    /// Evaluates the expression as a condition.
    #[must_use]
    pub fn evaluate(&self, bindings: &Bindings<'_>, budget: &Budget) -> Truth {
        match self.value(bindings, budget) {
            Ok(CelValue::Bool(true)) => Truth::True,
            Ok(CelValue::Bool(false)) => Truth::False,
            Ok(_) | Err(EvalError::Unknown) => Truth::Unknown,
            Err(EvalError::Error(words)) => Truth::Error(words),
        }
    }

    /// Evaluates the expression, and returns the result if it is a string.
    #[must_use]
    pub fn text(&self, bindings: &Bindings<'_>, budget: &Budget) -> Option<String> {
        match self.value(bindings, budget) {
            Ok(CelValue::Text(text)) => Some(text.to_string()),
            _ => None,
        }
    }

    fn value<'v>(&self, bindings: &Bindings<'v>, budget: &Budget) -> EvalResult<'v> {
        let mut evaluation = Evaluation {
            bindings,
            shapes: bindings.shapes,
            budget,
            locals: Vec::new(),
            depth: 0,
        };
        evaluation.expr(&self.0)
    }
}

/// The variables of an expression and their values.
#[derive(Debug)]
pub struct Bindings<'v> {
    shapes: &'v Shapes,
    values: Vec<(String, EvalResult<'v>)>,
}

impl<'v> Bindings<'v> {
    /// Creates empty bindings.
    #[must_use]
    pub fn new(shapes: &'v Shapes) -> Self {
        Self {
            shapes,
            values: Vec::new(),
        }
    }

    /// Binds a variable to a node of a manifest.
    pub fn node(&mut self, name: &str, node: Node<'v>, shape: ShapeId) {
        self.add(
            name,
            read::read(self.shapes, ManifestValue::Node(node), shape),
        );
    }

    /// Binds a variable to a JSON value.
    pub fn json(&mut self, name: &str, value: &'v serde_json::Value, shape: ShapeId) {
        self.add(
            name,
            read::read(self.shapes, ManifestValue::Json(value), shape),
        );
    }

    /// Binds a variable to null.
    pub fn null(&mut self, name: &str) {
        self.add(name, Ok(CelValue::Null));
    }

    /// Binds a variable to an empty optional.
    pub fn nothing(&mut self, name: &str) {
        self.add(name, Ok(CelValue::Optional(None)));
    }

    /// Declares a variable whose value is unknown.
    pub fn unknown(&mut self, name: &str) {
        self.add(name, Err(EvalError::Unknown));
    }

    /// Binds a variable to the result of an expression, which can use earlier variables.
    pub fn expression(&mut self, name: &str, expression: &Expression, budget: &Budget) {
        let value = expression.value(self, budget);
        self.add(name, value);
    }

    /// Wraps the variable that was added last in an optional value.
    pub fn make_last_optional(&mut self) {
        if let Some((_, Ok(value))) = self.values.last_mut() {
            *value = CelValue::Optional(Some(value.clone().into()));
        }
    }

    fn add(&mut self, name: &str, value: EvalResult<'v>) {
        self.values.push((name.to_owned(), value));
    }

    fn get(&self, name: &str) -> Option<&EvalResult<'v>> {
        self.values
            .iter()
            .find(|(own, _)| own == name)
            .map(|(_, value)| value)
    }
}
