//! The operators.

use std::cmp::Ordering;
use std::sync::Arc;

use super::read;
use super::shape::{ListOrder, ShapeKind, Shapes, field_named};
use super::state::Evaluation;
use super::value::{CelValue, EvalError, EvalResult, error, no_such_overload};

/// Returns whether the second argument is evaluated only if the first is empty.
pub(super) fn is_lazy(function: &str) -> bool {
    matches!(function, "or" | "orValue")
}

/// Whether the fields of a value are not declared.
pub(super) fn is_dynamic(operand: &CelValue<'_>, shapes: &Shapes) -> bool {
    let CelValue::Object(_, shape) = operand else {
        return true;
    };
    let of = shapes.get(*shape).map(|shape| &shape.of);
    matches!(of, Some(ShapeKind::Anything | ShapeKind::Served(_)))
}

/// Returns whether the field is present, with any value.
pub(super) fn is_written(operand: &CelValue<'_>, shapes: &Shapes, field: &str) -> bool {
    let CelValue::Object(data, shape) = operand else {
        return false;
    };
    let key = match shapes.get(*shape).map(|shape| &shape.of) {
        Some(ShapeKind::Object(fields)) => field_named(fields, field).map(|field| &*field.key),
        _ => Some(field),
    };
    key.and_then(|key| data.get(key))
        .is_some_and(|data| !data.is_null())
}

impl<'v> Evaluation<'_, 'v> {
    /// Evaluates an operator, or returns `None` for other functions.
    pub(super) fn operator(
        &mut self,
        function: &str,
        arguments: &[CelValue<'v>],
    ) -> Option<EvalResult<'v>> {
        Some(match (function, arguments) {
            ("_==_", [one, other]) => self.is_equal(one, other).map(CelValue::Bool),
            ("_!=_", [one, other]) => self
                .is_equal(one, other)
                .map(|equal| CelValue::Bool(!equal)),
            ("_<_", [one, other]) => ordered(one, other, |order| order == Ordering::Less),
            ("_<=_", [one, other]) => ordered(one, other, |order| order != Ordering::Greater),
            ("_>_", [one, other]) => ordered(one, other, |order| order == Ordering::Greater),
            ("_>=_", [one, other]) => ordered(one, other, |order| order != Ordering::Less),
            ("!_", [value]) => value.as_bool().map(|value| CelValue::Bool(!value)),
            ("-_", [value]) => negated(value),
            ("_+_", [one, other]) => self.sum(one, other),
            ("_-_" | "_*_" | "_/_" | "_%_", [one, other]) => arithmetic(function, one, other),
            ("@in", [item, range]) => self.is_in(item, range).map(CelValue::Bool),
            ("_[_]", [range, index]) => self.indexed(range, index),
            ("_[?_]", [range, index]) => self.optionally_indexed(range, index),
            _ => return None,
        })
    }

    pub(super) fn is_equal(
        &mut self,
        one: &CelValue<'v>,
        other: &CelValue<'v>,
    ) -> Result<bool, EvalError> {
        self.budget.spend(1)?;
        if let (CelValue::Text(one), CelValue::Text(other)) = (one, other) {
            self.budget.spend_bytes(one.len().min(other.len()))?;
        }
        if let Some(equal) = one.is_equal_leaf(other) {
            return Ok(equal);
        }
        match (one, other) {
            (CelValue::Optional(None), CelValue::Optional(None)) => Ok(true),
            (CelValue::Optional(Some(one)), CelValue::Optional(Some(other))) => {
                self.deeper(|it| it.is_equal(one, other))
            }
            (CelValue::List(_) | CelValue::Items(..), CelValue::List(_) | CelValue::Items(..)) => {
                self.deeper(|it| it.is_equal_list(one, other))
            }
            (CelValue::Map(_) | CelValue::Object(..), CelValue::Map(_) | CelValue::Object(..)) => {
                self.deeper(|it| it.is_equal_map(one, other))
            }
            _ => Ok(false),
        }
    }

    fn is_equal_list(
        &mut self,
        one: &CelValue<'v>,
        other: &CelValue<'v>,
    ) -> Result<bool, EvalError> {
        let order = self.order(one);
        let (one, other) = (self.items(one)?, self.items(other)?);
        if one.len() != other.len() {
            return Ok(false);
        }
        if order != ListOrder::Atomic {
            for item in &other {
                if self.position(&one, item, &order)?.is_none() {
                    return Ok(false);
                }
            }
            return Ok(true);
        }
        for (one, other) in one.iter().zip(&other) {
            if !self.is_equal(one, other)? {
                return Ok(false);
            }
        }
        Ok(true)
    }

    fn order(&self, list: &CelValue<'v>) -> ListOrder {
        match list {
            CelValue::Items(_, shape) => match self.shapes.get(*shape).map(|shape| &shape.of) {
                Some(ShapeKind::List(_, order)) => order.clone(),
                _ => ListOrder::Atomic,
            },
            _ => ListOrder::Atomic,
        }
    }

    /// Returns the position of an equal item in an unordered list.
    fn position(
        &mut self,
        items: &[CelValue<'v>],
        wanted: &CelValue<'v>,
        _: &ListOrder,
    ) -> Result<Option<usize>, EvalError> {
        for (at, item) in items.iter().enumerate() {
            if self.is_equal(item, wanted)? {
                return Ok(Some(at));
            }
        }
        Ok(None)
    }

    fn is_equal_map(
        &mut self,
        one: &CelValue<'v>,
        other: &CelValue<'v>,
    ) -> Result<bool, EvalError> {
        let (one, other) = (self.entries(one)?, self.entries(other)?);
        if one.len() != other.len() {
            return Ok(false);
        }
        for (key, value) in &one {
            self.budget.spend(other.len())?;
            let found = other
                .iter()
                .find(|(own, _)| own.is_equal_leaf(key) == Some(true));
            match found {
                Some((_, other)) if self.is_equal(value, other)? => {}
                _ => return Ok(false),
            }
        }
        Ok(true)
    }

    fn sum(&mut self, one: &CelValue<'v>, other: &CelValue<'v>) -> EvalResult<'v> {
        match (one, other) {
            (CelValue::Text(one), CelValue::Text(other)) => {
                self.budget.spend_bytes(one.len() + other.len())?;
                Ok(CelValue::Text(format!("{one}{other}").into()))
            }
            (CelValue::Bytes(one), CelValue::Bytes(other)) => {
                self.budget.spend_bytes(one.len() + other.len())?;
                Ok(CelValue::Bytes([&**one, &**other].concat().into()))
            }
            (CelValue::List(_) | CelValue::Items(..), CelValue::List(_) | CelValue::Items(..)) => {
                self.joined_lists(one, other)
            }
            (one, other) => arithmetic("_+_", one, other),
        }
    }

    /// Concatenates lists. Sets drop duplicates, and in keyed lists a later item replaces the item with the same keys.
    fn joined_lists(&mut self, one: &CelValue<'v>, other: &CelValue<'v>) -> EvalResult<'v> {
        let order = self.order(one);
        let (mut joined, added) = (self.items(one)?, self.items(other)?);
        match order {
            ListOrder::Atomic => joined.extend(added),
            ListOrder::Set => {
                for item in added {
                    if self.position(&joined, &item, &ListOrder::Set)?.is_none() {
                        joined.push(item);
                    }
                }
            }
            // The result would still be compared by keys, which a plain list cannot represent.
            ListOrder::Keys(_) => return Err(EvalError::Unknown),
        }
        Ok(CelValue::list(joined))
    }

    fn is_in(&mut self, item: &CelValue<'v>, range: &CelValue<'v>) -> Result<bool, EvalError> {
        match range {
            CelValue::List(_) | CelValue::Items(..) => {
                for other in self.items(range)? {
                    if self.is_equal(item, &other)? {
                        return Ok(true);
                    }
                }
                Ok(false)
            }
            CelValue::Map(_) | CelValue::Object(..) => Ok(self.under(range, item)?.is_some()),
            _ => no_such_overload(),
        }
    }

    /// Looks up a key in a map.
    fn under(
        &mut self,
        map: &CelValue<'v>,
        key: &CelValue<'v>,
    ) -> Result<Option<CelValue<'v>>, EvalError> {
        match (map, key) {
            (CelValue::Object(data, shape), CelValue::Text(key)) => {
                let shape_of = self.shapes.get(*shape).map(|shape| &shape.of);
                if matches!(shape_of, Some(ShapeKind::Object(_))) {
                    return no_such_overload();
                }
                self.budget.spend(data.len() / 8)?;
                read::field(self.shapes, *data, *shape, key)
            }
            (CelValue::Object(..), _) => no_such_overload(),
            (CelValue::Map(entries), key) => {
                self.budget.spend(entries.len())?;
                let found = entries
                    .iter()
                    .find(|(own, _)| own.is_equal_leaf(key) == Some(true));
                Ok(found.map(|(_, value)| value.clone()))
            }
            _ => no_such_overload(),
        }
    }

    fn indexed(&mut self, range: &CelValue<'v>, index: &CelValue<'v>) -> EvalResult<'v> {
        match range {
            CelValue::List(_) | CelValue::Items(..) => {
                let items = self.items(range)?;
                read::item(&items, whole(index)?)
            }
            CelValue::Map(_) | CelValue::Object(..) => match self.under(range, index)? {
                Some(value) => Ok(value),
                None => error(format!("no such key: {}", shown(index))),
            },
            CelValue::Optional(Some(inner)) => self.optionally_indexed(inner, index),
            CelValue::Optional(None) => Ok(CelValue::Optional(None)),
            _ => no_such_overload(),
        }
    }

    fn optionally_indexed(&mut self, range: &CelValue<'v>, index: &CelValue<'v>) -> EvalResult<'v> {
        let found = match range {
            CelValue::List(_) | CelValue::Items(..) => {
                let at = usize::try_from(whole(index)?).ok();
                let items = self.items(range)?;
                at.and_then(|at| items.get(at).cloned())
            }
            CelValue::Map(_) | CelValue::Object(..) => self.under(range, index)?,
            CelValue::Optional(Some(inner)) => return self.optionally_indexed(inner, index),
            CelValue::Optional(None) => None,
            _ => return no_such_overload(),
        };
        Ok(CelValue::Optional(found.map(Arc::new)))
    }
}

fn whole(index: &CelValue<'_>) -> Result<i64, EvalError> {
    match index {
        CelValue::Int(value) => Ok(*value),
        CelValue::Uint(value) => i64::try_from(*value).or_else(|_| no_such_overload()),
        CelValue::Double(value) if value.fract() == 0.0 && value.abs() < 1e15 => Ok(*value as i64),
        _ => no_such_overload(),
    }
}

fn shown(key: &CelValue<'_>) -> String {
    match key {
        CelValue::Text(text) => text.to_string(),
        CelValue::Int(value) => value.to_string(),
        CelValue::Uint(value) => value.to_string(),
        CelValue::Bool(value) => value.to_string(),
        _ => "…".to_owned(),
    }
}

fn ordered<'v>(
    one: &CelValue<'v>,
    other: &CelValue<'v>,
    holds: impl Fn(Ordering) -> bool,
) -> EvalResult<'v> {
    match one.compare(other) {
        Some(order) => Ok(CelValue::Bool(holds(order))),
        // NaN.
        None if one.is_number() && other.is_number() => Ok(CelValue::Bool(false)),
        None => no_such_overload(),
    }
}

fn negated<'v>(value: &CelValue<'v>) -> EvalResult<'v> {
    match value {
        CelValue::Int(value) => checked(value.checked_neg().map(CelValue::Int)),
        CelValue::Double(value) => Ok(CelValue::Double(-value)),
        CelValue::Duration(value) => checked(value.checked_neg().map(CelValue::Duration)),
        _ => no_such_overload(),
    }
}

fn checked(value: Option<CelValue<'_>>) -> EvalResult<'_> {
    value.map_or_else(|| error("integer overflow"), Ok)
}

fn arithmetic<'v>(function: &str, one: &CelValue<'v>, other: &CelValue<'v>) -> EvalResult<'v> {
    match (one, other) {
        (CelValue::Int(one), CelValue::Int(other)) => match (function, other) {
            ("_/_", 0) => error("division by zero"),
            ("_%_", 0) => error("modulus by zero"),
            _ => checked(integers(function, *one, *other).map(CelValue::Int)),
        },
        (CelValue::Uint(one), CelValue::Uint(other)) => match (function, other) {
            ("_/_", 0) => error("division by zero"),
            ("_%_", 0) => error("modulus by zero"),
            _ => match unsigned(function, *one, *other) {
                Some(value) => Ok(CelValue::Uint(value)),
                None => error("unsigned integer overflow"),
            },
        },
        (CelValue::Double(one), CelValue::Double(other)) => match function {
            "_+_" => Ok(CelValue::Double(one + other)),
            "_-_" => Ok(CelValue::Double(one - other)),
            "_*_" => Ok(CelValue::Double(one * other)),
            "_/_" => Ok(CelValue::Double(one / other)),
            _ => no_such_overload(),
        },
        _ => times(function, one, other),
    }
}

fn integers(function: &str, one: i64, other: i64) -> Option<i64> {
    match function {
        "_+_" => one.checked_add(other),
        "_-_" => one.checked_sub(other),
        "_*_" => one.checked_mul(other),
        "_/_" => one.checked_div(other),
        _ => one.checked_rem(other),
    }
}

fn unsigned(function: &str, one: u64, other: u64) -> Option<u64> {
    match function {
        "_+_" => one.checked_add(other),
        "_-_" => one.checked_sub(other),
        "_*_" => one.checked_mul(other),
        "_/_" => one.checked_div(other),
        _ => one.checked_rem(other),
    }
}

fn times<'v>(function: &str, one: &CelValue<'v>, other: &CelValue<'v>) -> EvalResult<'v> {
    let found = match (function, one, other) {
        ("_+_", CelValue::Duration(one), CelValue::Duration(other)) => {
            one.checked_add(*other).map(CelValue::Duration)
        }
        ("_-_", CelValue::Duration(one), CelValue::Duration(other)) => {
            one.checked_sub(*other).map(CelValue::Duration)
        }
        ("_+_", CelValue::Timestamp(time), CelValue::Duration(by))
        | ("_+_", CelValue::Duration(by), CelValue::Timestamp(time)) => {
            time.plus(i128::from(*by)).map(CelValue::Timestamp)
        }
        ("_-_", CelValue::Timestamp(time), CelValue::Duration(by)) => {
            time.plus(-i128::from(*by)).map(CelValue::Timestamp)
        }
        ("_-_", CelValue::Timestamp(one), CelValue::Timestamp(other)) => {
            one.since(*other).map(CelValue::Duration)
        }
        _ => return no_such_overload(),
    };
    found.map_or_else(|| error("timestamp overflow"), Ok)
}
