//! The functions of CEL and of its libraries in Kubernetes.

mod convert;
mod format;
mod lists;
mod network;
mod quantity;
mod strings;
mod times;

use std::sync::Arc;

use seaworthy_base::value::pattern::Pattern;

use super::declarations::declarations;
use super::expression::Literal;
use super::state::{Evaluation, value_of};
use super::types::CelType;
use super::value::{CelValue, EvalError, EvalResult, error, no_such_overload};

/// Evaluates a call. `pattern` is the regular expression of a literal argument.
pub(super) fn call<'v>(
    evaluation: &mut Evaluation<'_, 'v>,
    function: &str,
    arguments: Vec<CelValue<'v>>,
    pattern: Option<&Pattern>,
) -> EvalResult<'v> {
    if let Some(outcome) = evaluation.operator(function, &arguments) {
        return outcome;
    }
    let found = None
        .or_else(|| sizes(evaluation, function, &arguments))
        .or_else(|| optionals(function, &arguments))
        .or_else(|| strings::call(evaluation.budget, function, &arguments, pattern))
        .or_else(|| lists::call(evaluation, function, &arguments))
        .or_else(|| convert::call(function, &arguments))
        .or_else(|| times::call(function, &arguments))
        .or_else(|| quantity::call(function, &arguments))
        .or_else(|| network::call(function, &arguments))
        .or_else(|| format::call(evaluation, function, &arguments));
    found.unwrap_or_else(|| {
        // The result is unknown if the API server has this overload but it is not implemented here.
        if takes(function, &arguments) {
            Err(EvalError::Unknown)
        } else {
            no_such_overload()
        }
    })
}

/// Returns the error if the function is a conversion that fails for this literal.
pub(super) fn conversion_error(function: &str, literal: &Literal) -> Option<String> {
    match convert::call(function, &[value_of(literal)])? {
        Err(EvalError::Error(words)) => Some(words),
        _ => None,
    }
}

/// Returns whether any overload accepts these arguments.
fn takes(function: &str, arguments: &[CelValue<'_>]) -> bool {
    declarations().of(function, u8::MAX).any(|overload| {
        overload.arguments.len() == arguments.len()
            && overload
                .arguments
                .iter()
                .zip(arguments)
                .all(|(of, value)| may_be(of, value))
    })
}

fn may_be(of: &CelType, value: &CelValue<'_>) -> bool {
    match of {
        CelType::Dyn | CelType::Param(_) => true,
        CelType::List(_) => matches!(value, CelValue::List(_) | CelValue::Items(..)),
        CelType::Map(..) => matches!(value, CelValue::Map(_) | CelValue::Object(..)),
        CelType::Optional(_) => matches!(value, CelValue::Optional(_)),
        CelType::Timestamp => matches!(value, CelValue::Timestamp(_)),
        CelType::Duration => matches!(value, CelValue::Duration(_)),
        of => of.to_string() == value.type_name(),
    }
}

fn sizes<'v>(
    evaluation: &mut Evaluation<'_, 'v>,
    function: &str,
    arguments: &[CelValue<'v>],
) -> Option<EvalResult<'v>> {
    let ("size", [value]) = (function, arguments) else {
        return None;
    };
    let size = match value {
        CelValue::Text(text) => text.chars().count(),
        CelValue::Bytes(bytes) => bytes.len(),
        // Placeholders also count as items.
        CelValue::Items(data, _) => data.items().len(),
        CelValue::List(items) => items.len(),
        map => match evaluation.entries(map) {
            Ok(entries) => entries.len(),
            Err(fail) => return Some(Err(fail)),
        },
    };
    if let Err(fail) = evaluation.budget.spend_bytes(size) {
        return Some(Err(fail.into()));
    }
    Some(Ok(CelValue::size(size)))
}

fn optionals<'v>(function: &str, arguments: &[CelValue<'v>]) -> Option<EvalResult<'v>> {
    Some(Ok(match (function, arguments) {
        ("optional.none", []) => CelValue::Optional(None),
        ("optional.of", [value]) => CelValue::some(value.clone()),
        ("optional.ofNonZeroValue", [value]) => match is_zero(value)? {
            true => CelValue::Optional(None),
            false => CelValue::some(value.clone()),
        },
        ("hasValue", [CelValue::Optional(inner)]) => CelValue::Bool(inner.is_some()),
        ("value", [CelValue::Optional(inner)]) => match inner {
            Some(inner) => CelValue::clone(inner),
            None => return Some(error("optional.none() dereference")),
        },
        ("or" | "orValue", [CelValue::Optional(Some(inner)), ..]) => match function {
            "or" => CelValue::Optional(Some(Arc::clone(inner))),
            _ => CelValue::clone(inner),
        },
        ("or" | "orValue", [CelValue::Optional(None), other]) => other.clone(),
        _ => return None,
    }))
}

/// Returns whether the value is the zero value of its type, or `None` for unsupported types.
fn is_zero(value: &CelValue<'_>) -> Option<bool> {
    Some(match value {
        CelValue::Null => true,
        CelValue::Bool(value) => !value,
        CelValue::Int(value) => *value == 0,
        CelValue::Uint(value) => *value == 0,
        CelValue::Double(value) => *value == 0.0,
        CelValue::Text(text) => text.is_empty(),
        CelValue::Bytes(bytes) => bytes.is_empty(),
        CelValue::List(items) => items.is_empty(),
        CelValue::Map(entries) => entries.is_empty(),
        CelValue::Items(data, _) => data.items().is_empty(),
        CelValue::Object(data, _) => data.entries().is_empty(),
        CelValue::Duration(nanoseconds) => *nanoseconds == 0,
        _ => return None,
    })
}
