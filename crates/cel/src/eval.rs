//! Evaluates an expression within a budget, because input can contain extremely expensive expressions.

use std::sync::Arc;

use super::expression::{Expr, ListItem, MapEntry};
use super::state::{Evaluation, value_of};
use super::types::CelType;
use super::value::{CelValue, EvalError, EvalResult, error, no_such_overload};
use super::{functions, operators, read};

impl<'e, 'v> Evaluation<'e, 'v> {
    pub(super) fn expr(&mut self, expr: &'e Expr) -> EvalResult<'v> {
        self.budget.spend(1)?;
        match expr {
            Expr::Literal(literal) => Ok(value_of(literal)),
            Expr::Name(name) => self.name(name),
            Expr::Select {
                operand,
                field,
                is_optional,
            } => self.select(expr, operand, field, *is_optional),
            Expr::Has { operand, field } => self.has(operand, field),
            Expr::Call {
                function,
                arguments,
                pattern,
                ..
            } => match (&**function, arguments.as_slice()) {
                ("_&&_", [one, other]) => self.both(one, other, false),
                ("_||_", [one, other]) => self.both(one, other, true),
                ("_?_:_", [condition, then, otherwise]) => {
                    let holds = self.expr(condition)?.as_bool()?;
                    self.expr(if holds { then } else { otherwise })
                }
                (function, arguments) => {
                    // `or` and `orValue` evaluate their argument lazily.
                    let lazy = operators::is_lazy(function) && arguments.len() == 2;
                    let mut values = Vec::with_capacity(arguments.len());
                    for argument in arguments {
                        values.push(self.expr(argument)?);
                        if lazy && matches!(values.as_slice(), [CelValue::Optional(Some(_))]) {
                            break;
                        }
                    }
                    functions::call(self, function, values, pattern.as_ref())
                }
            },
            Expr::List(items) => self.list(items),
            Expr::Map(entries) => self.map(entries),
            Expr::Loop {
                kind,
                range,
                names,
                filter,
                body,
            } => self.comprehension(*kind, range, names, filter.as_deref(), body),
            Expr::OptMap {
                operand,
                name,
                body,
                is_flat,
            } => {
                let CelValue::Optional(inner) = self.expr(operand)? else {
                    return no_such_overload();
                };
                let Some(inner) = inner else {
                    return Ok(CelValue::Optional(None));
                };
                self.locals.push((name, CelValue::clone(&inner)));
                let value = self.expr(body);
                self.locals.pop();
                Ok(if *is_flat {
                    value?
                } else {
                    CelValue::some(value?)
                })
            }
            Expr::Struct => Err(EvalError::Unknown),
        }
    }

    fn name(&mut self, name: &str) -> EvalResult<'v> {
        if let Some((_, value)) = self.locals.iter().rev().find(|(local, _)| *local == name) {
            return Ok(value.clone());
        }
        let name = name.strip_prefix('.').unwrap_or(name);
        if let Some(value) = self.bindings.get(name) {
            return value.clone();
        }
        match type_named(name) {
            Some(name) => Ok(CelValue::Type(name)),
            None => Err(EvalError::Unknown),
        }
    }

    /// Evaluates logical AND or OR. An operand that decides the result takes precedence over an error in the other.
    fn both(&mut self, one: &'e Expr, other: &'e Expr, decides: bool) -> EvalResult<'v> {
        let one = self.expr(one).and_then(|value| value.as_bool());
        if one == Ok(decides) {
            return Ok(CelValue::Bool(decides));
        }
        let other = self.expr(other).and_then(|value| value.as_bool());
        match (one, other) {
            (_, Ok(value)) if value == decides => Ok(CelValue::Bool(decides)),
            (Ok(_), Ok(_)) => Ok(CelValue::Bool(!decides)),
            (Err(EvalError::Unknown), _) | (_, Err(EvalError::Unknown)) => Err(EvalError::Unknown),
            (Err(fail), _) | (_, Err(fail)) => Err(fail),
        }
    }

    fn select(
        &mut self,
        expr: &'e Expr,
        operand: &'e Expr,
        field: &str,
        is_optional: bool,
    ) -> EvalResult<'v> {
        if !is_optional && let Some(name) = expr.qualified_name() {
            if let Some(value) = self.bindings.get(&name) {
                return value.clone();
            }
            if let Some(name) = type_named(&name) {
                return Ok(CelValue::Type(name));
            }
        }
        let operand = self.expr(operand)?;
        let (operand, was_optional) = match operand {
            CelValue::Optional(None) => return Ok(CelValue::Optional(None)),
            CelValue::Optional(Some(inner)) => (CelValue::clone(&inner), true),
            operand => (operand, false),
        };
        let found = match self.field(&operand, field) {
            // The operand has no fields, so this field is absent.
            Err(EvalError::Error(_)) if is_optional || was_optional => None,
            found => found?,
        };
        match (found, is_optional || was_optional) {
            (Some(value), false) => Ok(value),
            (None, false) => error(format!("no such key: {field}")),
            // A declared field that is null is absent.
            (Some(CelValue::Null), true) if !operators::is_dynamic(&operand, self.shapes) => {
                Ok(CelValue::Optional(None))
            }
            (found, true) => Ok(CelValue::Optional(found.map(Arc::new))),
        }
    }

    fn has(&mut self, operand: &'e Expr, field: &str) -> EvalResult<'v> {
        let operand = match self.expr(operand)? {
            CelValue::Optional(None) => return Ok(CelValue::Bool(false)),
            CelValue::Optional(Some(inner)) => CelValue::clone(&inner),
            operand => operand,
        };
        match self.field(&operand, field) {
            Ok(found) => Ok(CelValue::Bool(match found {
                // A declared field that is null is absent.
                Some(CelValue::Null) => operators::is_dynamic(&operand, self.shapes),
                found => found.is_some(),
            })),
            // The field is present, although its value is unknown.
            Err(EvalError::Unknown) if operators::is_written(&operand, self.shapes, field) => {
                Ok(CelValue::Bool(true))
            }
            Err(fail) => Err(fail),
        }
    }

    /// Returns the value of a field or map key.
    pub(super) fn field(
        &mut self,
        operand: &CelValue<'v>,
        field: &str,
    ) -> Result<Option<CelValue<'v>>, EvalError> {
        match operand {
            CelValue::Object(data, shape) => {
                self.budget.spend(data.len() / 8)?;
                read::field(self.shapes, *data, *shape, field)
            }
            CelValue::Map(entries) => {
                self.budget.spend(entries.len())?;
                let is_it =
                    |key: &CelValue<'_>| matches!(key, CelValue::Text(text) if **text == *field);
                Ok(entries
                    .iter()
                    .find(|(key, _)| is_it(key))
                    .map(|(_, value)| value.clone()))
            }
            _ => no_such_overload(),
        }
    }

    fn list(&mut self, items: &'e [ListItem]) -> EvalResult<'v> {
        let mut values = Vec::with_capacity(items.len());
        for item in items {
            match self.expr(&item.value)? {
                CelValue::Optional(inner) if item.is_optional => {
                    values.extend(inner.map(|inner| CelValue::clone(&inner)));
                }
                _ if item.is_optional => return no_such_overload(),
                value => values.push(value),
            }
        }
        Ok(CelValue::list(values))
    }

    fn map(&mut self, entries: &'e [MapEntry]) -> EvalResult<'v> {
        let mut values = Vec::with_capacity(entries.len());
        for entry in entries {
            let key = self.expr(&entry.key)?;
            let value = match self.expr(&entry.value)? {
                CelValue::Optional(None) if entry.is_optional => continue,
                CelValue::Optional(Some(inner)) if entry.is_optional => CelValue::clone(&inner),
                _ if entry.is_optional => return no_such_overload(),
                value => value,
            };
            values.push((key, value));
        }
        Ok(CelValue::Map(Arc::new(values)))
    }
}

/// Returns the result of `type()` for the type with this name.
fn type_named(name: &str) -> Option<&'static str> {
    const OTHERS: &[&str] = &[
        "list",
        "map",
        "type",
        "optional_type",
        "kubernetes.Quantity",
        "kubernetes.URL",
        "kubernetes.Semver",
        "net.IP",
        "net.CIDR",
    ];
    Some(match CelType::named(name) {
        Some(CelType::Bool) => "bool",
        Some(CelType::Int) => "int",
        Some(CelType::Uint) => "uint",
        Some(CelType::Double) => "double",
        Some(CelType::String) => "string",
        Some(CelType::Bytes) => "bytes",
        Some(CelType::Null) => "null_type",
        Some(CelType::Timestamp) => "google.protobuf.Timestamp",
        Some(CelType::Duration) => "google.protobuf.Duration",
        _ => OTHERS.iter().find(|own| **own == name)?,
    })
}
