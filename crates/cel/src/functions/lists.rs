//! Functions of lists: Kubernetes' library, the lists and sets extensions of `cel-go`.

use std::cmp::Ordering;

use crate::state::Evaluation;
use crate::value::{CelValue, EvalError, EvalResult, error, no_such_overload};

/// Upper limit for the length of a generated range.
const MAX_RANGE: i64 = 10_000;

/// Evaluates a call, or returns `None` for other functions.
pub(super) fn call<'v>(
    evaluation: &mut Evaluation<'_, 'v>,
    function: &str,
    arguments: &[CelValue<'v>],
) -> Option<EvalResult<'v>> {
    if let ("lists.range", [CelValue::Int(end)]) = (function, arguments) {
        return Some(range(evaluation, *end));
    }
    let (list, rest) = arguments.split_first()?;
    if !matches!(list, CelValue::List(_) | CelValue::Items(..)) {
        return None;
    }
    Some(match (function, rest) {
        ("isSorted", []) => is_sorted(evaluation, list),
        ("sum", []) => sum(evaluation, list),
        ("min", []) => extreme(evaluation, list, Ordering::Less, "min"),
        ("max", []) => extreme(evaluation, list, Ordering::Greater, "max"),
        ("indexOf", [item]) => position(evaluation, list, item, false),
        ("lastIndexOf", [item]) => position(evaluation, list, item, true),
        ("join", []) => join(evaluation, list, ""),
        ("join", [CelValue::Text(by)]) => join(evaluation, list, by),
        ("first", []) => evaluation.items(list).map(|items| optional(items.first())),
        ("last", []) => evaluation.items(list).map(|items| optional(items.last())),
        ("reverse", []) => evaluation.items(list).map(|mut items| {
            items.reverse();
            CelValue::list(items)
        }),
        ("slice", [CelValue::Int(from), CelValue::Int(to)]) => slice(evaluation, list, *from, *to),
        ("distinct", []) => distinct(evaluation, list),
        ("flatten", []) => flatten(evaluation, list),
        ("sort", []) => sort(evaluation, list),
        ("unwrapOpt" | "optional.unwrap", []) => unwrapped(evaluation, list),
        ("sets.contains", [other]) => is_subset(evaluation, other, list).map(CelValue::Bool),
        ("sets.equivalent", [other]) => match is_subset(evaluation, other, list) {
            Ok(true) => is_subset(evaluation, list, other).map(CelValue::Bool),
            outcome => outcome.map(CelValue::Bool),
        },
        ("sets.intersects", [other]) => intersects(evaluation, list, other),
        _ => return None,
    })
}

fn range<'v>(evaluation: &mut Evaluation<'_, 'v>, end: i64) -> EvalResult<'v> {
    if end > MAX_RANGE {
        return Err(EvalError::Unknown);
    }
    evaluation.budget.spend(usize::try_from(end).unwrap_or(0))?;
    Ok(CelValue::list((0..end).map(CelValue::Int).collect()))
}

fn optional<'v>(item: Option<&CelValue<'v>>) -> CelValue<'v> {
    match item {
        Some(item) => CelValue::some(item.clone()),
        None => CelValue::Optional(None),
    }
}

fn is_sorted<'v>(evaluation: &mut Evaluation<'_, 'v>, list: &CelValue<'v>) -> EvalResult<'v> {
    let items = evaluation.items(list)?;
    let mut pairs = items.iter().zip(items.iter().skip(1));
    Ok(CelValue::Bool(pairs.all(|(one, other)| {
        one.compare(other) != Some(Ordering::Greater)
    })))
}

fn sum<'v>(evaluation: &mut Evaluation<'_, 'v>, list: &CelValue<'v>) -> EvalResult<'v> {
    let items = evaluation.items(list)?;
    let mut items = items.into_iter();
    // The item type of an empty list is unknown, and so is its zero value.
    let mut total = items.next().ok_or(EvalError::Unknown)?;
    for item in items {
        total = evaluation
            .operator("_+_", &[total, item])
            .unwrap_or_else(no_such_overload)?;
    }
    Ok(total)
}

fn extreme<'v>(
    evaluation: &mut Evaluation<'_, 'v>,
    list: &CelValue<'v>,
    wanted: Ordering,
    name: &str,
) -> EvalResult<'v> {
    let items = evaluation.items(list)?;
    let best = items.into_iter().reduce(|best, item| {
        if item.compare(&best) == Some(wanted) {
            item
        } else {
            best
        }
    });
    best.map_or_else(|| error(format!("{name} called on empty list")), Ok)
}

fn position<'v>(
    evaluation: &mut Evaluation<'_, 'v>,
    list: &CelValue<'v>,
    wanted: &CelValue<'v>,
    is_last: bool,
) -> EvalResult<'v> {
    let mut found = None;
    for (at, item) in evaluation.items(list)?.iter().enumerate() {
        if evaluation.is_equal(item, wanted)? {
            found = Some(at);
            if !is_last {
                break;
            }
        }
    }
    Ok(found.map_or(CelValue::Int(-1), CelValue::size))
}

fn join<'v>(evaluation: &mut Evaluation<'_, 'v>, list: &CelValue<'v>, by: &str) -> EvalResult<'v> {
    let mut joined = String::new();
    for (at, item) in evaluation.items(list)?.iter().enumerate() {
        let CelValue::Text(text) = item else {
            return no_such_overload();
        };
        evaluation.budget.spend_bytes(text.len() + by.len())?;
        if at > 0 {
            joined.push_str(by);
        }
        joined.push_str(text);
    }
    Ok(CelValue::text(&joined))
}

fn slice<'v>(
    evaluation: &mut Evaluation<'_, 'v>,
    list: &CelValue<'v>,
    from: i64,
    to: i64,
) -> EvalResult<'v> {
    let items = evaluation.items(list)?;
    if from < 0 || to < 0 {
        return error(format!(
            "cannot slice({from}, {to}), negative indexes not supported"
        ));
    }
    if from > to {
        return error(format!(
            "cannot slice({from}, {to}), start index must be less than or equal to end index"
        ));
    }
    let bounds = usize::try_from(from).ok().zip(usize::try_from(to).ok());
    match bounds.and_then(|(from, to)| items.get(from..to)) {
        Some(part) => Ok(CelValue::list(part.to_vec())),
        None => error(format!(
            "cannot slice({from}, {to}), list is length {}",
            items.len()
        )),
    }
}

fn distinct<'v>(evaluation: &mut Evaluation<'_, 'v>, list: &CelValue<'v>) -> EvalResult<'v> {
    let mut kept: Vec<CelValue<'v>> = Vec::new();
    for item in evaluation.items(list)? {
        if !contains(evaluation, &kept, &item)? {
            kept.push(item);
        }
    }
    Ok(CelValue::list(kept))
}

fn flatten<'v>(evaluation: &mut Evaluation<'_, 'v>, list: &CelValue<'v>) -> EvalResult<'v> {
    let mut flat = Vec::new();
    for item in evaluation.items(list)? {
        match item {
            CelValue::List(_) | CelValue::Items(..) => flat.extend(evaluation.items(&item)?),
            item => flat.push(item),
        }
    }
    Ok(CelValue::list(flat))
}

fn sort<'v>(evaluation: &mut Evaluation<'_, 'v>, list: &CelValue<'v>) -> EvalResult<'v> {
    let mut items = evaluation.items(list)?;
    evaluation.budget.spend(items.len().saturating_mul(8))?;
    items.sort_by(|one, other| one.compare(other).unwrap_or(Ordering::Equal));
    Ok(CelValue::list(items))
}

fn unwrapped<'v>(evaluation: &mut Evaluation<'_, 'v>, list: &CelValue<'v>) -> EvalResult<'v> {
    let items = evaluation.items(list)?;
    let there = items.into_iter().filter_map(|item| match item {
        CelValue::Optional(inner) => inner.map(|inner| CelValue::clone(&inner)),
        item => Some(item),
    });
    Ok(CelValue::list(there.collect()))
}

fn contains<'v>(
    evaluation: &mut Evaluation<'_, 'v>,
    items: &[CelValue<'v>],
    wanted: &CelValue<'v>,
) -> Result<bool, EvalError> {
    for item in items {
        if evaluation.is_equal(item, wanted)? {
            return Ok(true);
        }
    }
    Ok(false)
}

fn is_subset<'v>(
    evaluation: &mut Evaluation<'_, 'v>,
    part: &CelValue<'v>,
    list: &CelValue<'v>,
) -> Result<bool, EvalError> {
    let items = evaluation.items(list)?;
    for item in evaluation.items(part)? {
        if !contains(evaluation, &items, &item)? {
            return Ok(false);
        }
    }
    Ok(true)
}

fn intersects<'v>(
    evaluation: &mut Evaluation<'_, 'v>,
    list: &CelValue<'v>,
    other: &CelValue<'v>,
) -> EvalResult<'v> {
    let items = evaluation.items(list)?;
    for item in evaluation.items(other)? {
        if contains(evaluation, &items, &item)? {
            return Ok(CelValue::Bool(true));
        }
    }
    Ok(CelValue::Bool(false))
}
