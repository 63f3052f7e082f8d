//! Kubernetes' quantities and semantic versions.

use std::cmp::Ordering;
use std::sync::Arc;

use seaworthy_base::value::{Quantity, SemVer};

use crate::value::{CelValue, EvalResult, error};

/// Evaluates a call, or returns `None` for other functions.
pub(super) fn call<'v>(function: &str, arguments: &[CelValue<'v>]) -> Option<EvalResult<'v>> {
    Some(match (function, arguments) {
        ("quantity", [CelValue::Text(text)]) => match Quantity::parse(text) {
            Some(quantity) => Ok(CelValue::Quantity(quantity)),
            None => error(
                "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'",
            ),
        },
        ("isQuantity", [CelValue::Text(text)]) => {
            Ok(CelValue::Bool(Quantity::parse(text).is_some()))
        }
        ("semver" | "isSemver", [CelValue::Text(text)]) => semver(function, text, false),
        ("semver" | "isSemver", [CelValue::Text(text), CelValue::Bool(is_lenient)]) => {
            semver(function, text, *is_lenient)
        }
        (function, [CelValue::Quantity(quantity)]) => call_on_quantity(function, *quantity)?,
        (function, [CelValue::Quantity(one), CelValue::Quantity(other)]) => {
            call_on_quantities(function, *one, *other)?
        }
        (function, [CelValue::Quantity(one), CelValue::Int(other)]) => match function {
            "add" => Ok(CelValue::Quantity(*one + Quantity::from_units(*other))),
            "sub" => Ok(CelValue::Quantity(
                *one + Quantity::from_units(*other).times(-1),
            )),
            _ => return None,
        },
        (function, [CelValue::Semver(version)]) => match function {
            "major" => Ok(number(version.numbers[0])),
            "minor" => Ok(number(version.numbers[1])),
            "patch" => Ok(number(version.numbers[2])),
            _ => return None,
        },
        (function, [CelValue::Semver(one), CelValue::Semver(other)]) => {
            compared(function, one.compare(other))?
        }
        _ => return None,
    })
}

fn number<'v>(value: u64) -> CelValue<'v> {
    CelValue::Int(i64::try_from(value).unwrap_or(i64::MAX))
}

fn semver<'v>(function: &str, text: &str, is_lenient: bool) -> EvalResult<'v> {
    let version = if is_lenient {
        SemVer::parse_strict(&normalized(text))
    } else {
        SemVer::parse_strict(text)
    };
    match (function, version) {
        ("isSemver", version) => Ok(CelValue::Bool(version.is_some())),
        (_, Some(version)) => Ok(CelValue::Semver(Arc::new(version))),
        (_, None) => error(format!("`{text}` is not a semantic version")),
    }
}

/// Turns `v1.02` into `1.2.0`. A short version with a suffix stays invalid.
fn normalized(text: &str) -> String {
    let without_zeros = |part: &str| match part.trim_start_matches('0') {
        _ if part.len() <= 1 => part.to_owned(),
        rest if rest.starts_with(|c: char| c.is_ascii_digit()) => rest.to_owned(),
        rest => format!("0{rest}"),
    };
    let text = text.strip_prefix('v').unwrap_or(text);
    let mut parts: Vec<_> = text.splitn(3, '.').map(without_zeros).collect();
    parts.resize(3, "0".to_owned());
    parts.join(".")
}

fn call_on_quantity<'v>(function: &str, quantity: Quantity) -> Option<EvalResult<'v>> {
    Some(Ok(match function {
        "sign" => CelValue::Int(quantity.sign() as i64),
        "isInteger" => CelValue::Bool(quantity.as_units().is_some()),
        "asInteger" => match quantity.as_units() {
            Some(units) => CelValue::Int(units),
            None => return Some(error("cannot convert value to integer")),
        },
        "asApproximateFloat" => CelValue::Double(quantity.divided_by(Quantity::from_units(1))?),
        _ => return None,
    }))
}

fn call_on_quantities<'v>(
    function: &str,
    one: Quantity,
    other: Quantity,
) -> Option<EvalResult<'v>> {
    match function {
        "add" => Some(Ok(CelValue::Quantity(one + other))),
        "sub" => Some(Ok(CelValue::Quantity(one + other.times(-1)))),
        _ => compared(function, one.cmp(&other)),
    }
}

fn compared<'v>(function: &str, order: Ordering) -> Option<EvalResult<'v>> {
    Some(Ok(match function {
        "isGreaterThan" => CelValue::Bool(order == Ordering::Greater),
        "isLessThan" => CelValue::Bool(order == Ordering::Less),
        "compareTo" => CelValue::Int(order as i64),
        _ => return None,
    }))
}
