//! Converts manifest data to values of the declared type (`k8s.io/apiserver/pkg/cel/common/valuesunstructured.go`).

use std::sync::LazyLock;

use seaworthy_base::value::{duration, placeholder};
use seaworthy_yaml::{Kind, Node, Scalar, base64};

use super::data::ManifestValue;
use super::shape::{Absence, ShapeKind, Shapes, field_named};
use super::time::Time;
use super::types::ShapeId;
use super::value::{CelValue, EvalError, EvalResult, error};

/// Converts data to a value. Data of the wrong type is unknown, because schema validation reports it.
pub(super) fn read<'v>(shapes: &'v Shapes, data: ManifestValue<'v>, id: ShapeId) -> EvalResult<'v> {
    let shape = shapes.get(id).ok_or(EvalError::Unknown)?;
    if data.is_null() {
        return if shape.is_nullable
            || matches!(shape.of, ShapeKind::Anything | ShapeKind::Served(_))
        {
            Ok(CelValue::Null)
        } else {
            Err(EvalError::Unknown)
        };
    }
    match (data.kind(), &shape.of) {
        (
            Kind::Mapping,
            ShapeKind::Object(_) | ShapeKind::Map(_) | ShapeKind::Anything | ShapeKind::Served(_),
        ) => Ok(CelValue::Object(data, id)),
        (Kind::Sequence, ShapeKind::List(..) | ShapeKind::Anything | ShapeKind::Served(_)) => {
            Ok(CelValue::Items(data, id))
        }
        // The API server serializes every quantity as a string.
        (Kind::Scalar, ShapeKind::Served(_)) if is_amount(data) => Ok(CelValue::text(
            &data.scalar_text().ok_or(EvalError::Unknown)?,
        )),
        (Kind::Scalar, ShapeKind::Served(_)) => scalar(
            data.scalar().ok_or(EvalError::Unknown)?,
            &ShapeKind::Anything,
        )
        .ok_or(EvalError::Unknown),
        (Kind::Scalar, of) => {
            scalar(data.scalar().ok_or(EvalError::Unknown)?, of).ok_or(EvalError::Unknown)
        }
        _ => Err(EvalError::Unknown),
    }
}

fn scalar<'v>(scalar: Scalar<'_>, of: &ShapeKind) -> Option<CelValue<'v>> {
    Some(match (of, scalar) {
        (ShapeKind::Anything | ShapeKind::Bool, Scalar::Bool(value)) => CelValue::Bool(value),
        (ShapeKind::Anything | ShapeKind::Int, Scalar::Int(value)) => CelValue::Int(value),
        (ShapeKind::Double, Scalar::Int(value)) => CelValue::Double(value as f64),
        (ShapeKind::Double | ShapeKind::Anything, Scalar::UInt(value)) => {
            CelValue::Double(value as f64)
        }
        (ShapeKind::Double | ShapeKind::Anything, Scalar::Float(value)) => CelValue::Double(value),
        (ShapeKind::String | ShapeKind::Anything, Scalar::Str(text)) => CelValue::text(&text),
        (ShapeKind::Bytes, Scalar::Str(text)) => CelValue::Bytes(base64(&text)?.into()),
        (ShapeKind::Timestamp, Scalar::Str(text)) => {
            CelValue::Timestamp(Time::parse_day_or_time(&text)?)
        }
        (ShapeKind::Duration, Scalar::Str(text)) => CelValue::Duration(nanoseconds(&text)?),
        _ => return None,
    })
}

/// Parses a Go duration; `None` on overflow.
pub(super) fn nanoseconds(text: &str) -> Option<i64> {
    let nanoseconds = (duration::seconds(text)? * 1e9).round();
    (nanoseconds.abs() < i64::MAX as f64).then_some(nanoseconds as i64)
}

/// Returns the value of a field or its default; `None` if there is neither.
pub(super) fn field<'v>(
    shapes: &'v Shapes,
    data: ManifestValue<'v>,
    id: ShapeId,
    name: &str,
) -> Result<Option<CelValue<'v>>, EvalError> {
    let (key, below) = match &shapes.get(id).ok_or(EvalError::Unknown)?.of {
        ShapeKind::Object(fields) => match field_named(fields, name) {
            Some(field) => (&*field.key, field.shape),
            None => return Ok(None),
        },
        ShapeKind::Map(below) => (name, *below),
        ShapeKind::Served(absence) => return served(shapes, data, id, name, *absence),
        _ => (name, id),
    };
    written_value(shapes, data.get(key), below)
}

/// Returns the value of a field as the API server passes it to admission.
fn served<'v>(
    shapes: &'v Shapes,
    data: ManifestValue<'v>,
    id: ShapeId,
    name: &str,
    absence: fn(Node<'_>, &str) -> Absence,
) -> Result<Option<CelValue<'v>>, EvalError> {
    static EMPTY: LazyLock<serde_json::Value> = LazyLock::new(|| serde_json::json!({}));
    let found = data.get(name).filter(|data| !data.is_null());
    match (found, data) {
        (Some(found), _) => read(shapes, found, id).map(Some),
        (None, ManifestValue::Node(node)) => match absence(node, name) {
            Absence::Nothing => Ok(None),
            Absence::Empty => Ok(Some(CelValue::Object(ManifestValue::Json(&EMPTY), id))),
            Absence::Unknown => Err(EvalError::Unknown),
        },
        (None, ManifestValue::Json(_)) => Ok(None),
    }
}

fn is_amount(data: ManifestValue<'_>) -> bool {
    const AMOUNTS: &[&str] = &["cpu", "ephemeral-storage", "memory", "sizeLimit", "storage"];
    data.key().is_some_and(|key| AMOUNTS.contains(&&*key))
}

/// Returns the value that the manifest sets, unless the API server drops it.
fn written_value<'v>(
    shapes: &'v Shapes,
    data: Option<ManifestValue<'v>>,
    id: ShapeId,
) -> Result<Option<CelValue<'v>>, EvalError> {
    let shape = shapes.get(id).ok_or(EvalError::Unknown)?;
    let keeps_null = shape.is_nullable;
    match data.filter(|data| keeps_null || !data.is_null()) {
        Some(data) => read(shapes, data, id).map(Some),
        None => match &shape.default {
            Some(default) => read(shapes, ManifestValue::Json(default), id).map(Some),
            None => Ok(None),
        },
    }
}

/// Returns the keys and values of a mapping. A placeholder in any key makes the result unknown.
pub(super) fn entries<'v>(
    shapes: &'v Shapes,
    data: ManifestValue<'v>,
    id: ShapeId,
) -> Result<Vec<(CelValue<'v>, CelValue<'v>)>, EvalError> {
    let mut found = Vec::new();
    match &shapes.get(id).ok_or(EvalError::Unknown)?.of {
        ShapeKind::Object(fields) => {
            for (name, field) in fields {
                if matches!(
                    shapes.get(field.shape).map(|shape| &shape.of),
                    Some(ShapeKind::Hidden)
                ) {
                    continue;
                }
                if let Some(value) = written_value(shapes, data.get(&field.key), field.shape)? {
                    found.push((CelValue::text(name), value));
                }
            }
        }
        of => {
            let below = if let ShapeKind::Map(below) = of {
                *below
            } else {
                id
            };
            for (key, value) in data.entries() {
                if placeholder::is_placeholder(&key) {
                    return Err(EvalError::Unknown);
                }
                if let Some(value) = written_value(shapes, Some(value), below)? {
                    found.push((CelValue::text(&key), value));
                }
            }
        }
    }
    Ok(found)
}

/// The items of a list.
pub(super) fn items<'v>(
    shapes: &'v Shapes,
    data: ManifestValue<'v>,
    id: ShapeId,
) -> Result<Vec<CelValue<'v>>, EvalError> {
    let below = match &shapes.get(id).ok_or(EvalError::Unknown)?.of {
        ShapeKind::List(below, _) => *below,
        _ => id,
    };
    let items = data.items().into_iter();
    items.map(|item| read(shapes, item, below)).collect()
}

/// Evaluates `list[index]`.
pub(super) fn item<'v>(items: &[CelValue<'v>], index: i64) -> EvalResult<'v> {
    let found = usize::try_from(index).ok().and_then(|at| items.get(at));
    match found {
        Some(value) => Ok(value.clone()),
        None => error(format!("index out of bounds: {index}")),
    }
}
