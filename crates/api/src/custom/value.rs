//! Validates a single value of a custom resource.

use std::borrow::Cow;
use std::cmp::Ordering;

use seaworthy_base::value::{near, placeholder};
use seaworthy_yaml::{Kind, Node, Scalar};

use super::format::StringFormat;
use super::lower::{
    Checks, EnumValue, NumberLimit, SchemaId, SchemaType, Schemas, ValueSchema, word,
};
use crate::scalar;
use crate::walk::{Fault, FaultKind};

pub(super) fn wrong_type(
    node: Node<'_>,
    of: SchemaType,
    schema: &ValueSchema,
) -> Option<Cow<'static, str>> {
    let scalar = node.scalar();
    let is_right = match (node.kind(), of) {
        (Kind::Mapping, SchemaType::Object) | (Kind::Sequence, SchemaType::Array) => true,
        (Kind::Mapping | Kind::Sequence, _) => false,
        (Kind::Scalar, _) => match (&scalar, of) {
            (Scalar::Null, _) => schema.is_nullable,
            (Scalar::Str(_), SchemaType::String | SchemaType::IntOrString)
            | (Scalar::Bool(_), SchemaType::Boolean)
            | (Scalar::Int(_) | Scalar::UInt(_) | Scalar::Float(_), SchemaType::Number) => true,
            (Scalar::Int(value), SchemaType::Integer | SchemaType::IntOrString) => {
                let is_small = schema.checks.format == Some(StringFormat::Int32);
                !is_small || i32::try_from(*value).is_ok()
            }
            _ => false,
        },
    };
    if is_right {
        return None;
    }
    let wanted = match of {
        SchemaType::Object => "a mapping",
        SchemaType::Array => "a list",
        SchemaType::String => "a string",
        SchemaType::Integer if schema.checks.format.is_some() => "a 32-bit integer",
        SchemaType::Integer => "an integer",
        SchemaType::Number => "a number",
        SchemaType::Boolean => "a boolean",
        SchemaType::IntOrString => "an integer or a string",
    };
    let what = match node.kind() {
        Kind::Mapping => "a mapping",
        Kind::Sequence => "a list",
        Kind::Scalar => scalar::what(&scalar),
    };
    if matches!(scalar, Scalar::Int(_) | Scalar::UInt(_)) && wanted.contains("integer") {
        return Some(format!("is out of range for {wanted}").into());
    }
    Some(format!("must be {wanted}, not {what}").into())
}

pub(super) fn wrong_text(text: &str, checks: &Checks) -> Option<Cow<'static, str>> {
    if let Some(words) = wrong_count(text.chars().count(), checks.letters, "characters") {
        return Some(words);
    }
    if let Some(pattern) = checks
        .pattern
        .as_ref()
        .filter(|pattern| pattern.matches(text) == Some(false))
    {
        return Some(format!("must match `{}`", pattern.text()).into());
    }
    let format = checks.format.filter(|format| !format.matches(text))?;
    Some(format!("must be {}", format.name()).into())
}

pub(super) fn wrong_number(value: f64, checks: &Checks) -> Option<Cow<'static, str>> {
    let crosses = |bound: &NumberLimit, beyond: Ordering| match value.partial_cmp(&bound.value) {
        Some(Ordering::Equal) => bound.is_exclusive,
        order => order == Some(beyond),
    };
    if let Some(bound) = checks.least.filter(|bound| crosses(bound, Ordering::Less)) {
        let than = if bound.is_exclusive {
            "more than"
        } else {
            "at least"
        };
        return Some(format!("must be {than} {}", bound.value).into());
    }
    if let Some(bound) = checks
        .most
        .filter(|bound| crosses(bound, Ordering::Greater))
    {
        let than = if bound.is_exclusive {
            "less than"
        } else {
            "at most"
        };
        return Some(format!("must be {than} {}", bound.value).into());
    }
    let of = checks.multiple_of.filter(|of| {
        let times = value / of;
        (times - times.round()).abs() > 1e-9
    })?;
    Some(format!("must be a multiple of {of}").into())
}

pub(super) fn wrong_count(
    count: usize,
    (least, most): (Option<usize>, Option<usize>),
    what: &str,
) -> Option<Cow<'static, str>> {
    if let Some(least) = least.filter(|least| count < *least) {
        return Some(format!("must have {least} or more {what}, but has {count}").into());
    }
    let most = most.filter(|most| count > *most)?;
    Some(format!("must have {most} or fewer {what}, but has {count}").into())
}

pub(super) fn one_of(words: &[EnumValue]) -> Cow<'static, str> {
    let shown = words.iter().filter_map(|word| match word {
        EnumValue::Text(text) => Some(format!("`{text}`")),
        EnumValue::Number(value) => Some(format!("`{value}`")),
        EnumValue::Bool(value) => Some(format!("`{value}`")),
        EnumValue::Null | EnumValue::Other => None,
    });
    format!("must be one of {}", shown.collect::<Vec<_>>().join(", ")).into()
}

/// Describes `anyOf` or `oneOf`, by field names if each branch requires one field.
pub(super) fn describe_choice(schemas: &Schemas, count: &str, branches: &[SchemaId]) -> String {
    let branches = branches.iter().filter_map(|id| schemas.get(*id));
    // Protobuf's `oneof` becomes one branch per field, and a `not` branch for none of them.
    let (negated, plain): (Vec<_>, Vec<_>) = branches.partition(|it| it.checks.not.is_some());
    let fields = plain.iter().map(|branch| match &*branch.checks.required {
        [field] => Some(format!("`{field}`")),
        _ => None,
    });
    match fields.collect::<Option<Vec<_>>>().filter(|it| it.len() > 1) {
        Some(fields) if negated.is_empty() => format!("must set {count} of {}", fields.join(", ")),
        Some(fields) => format!("must set only one of {}", fields.join(", ")),
        None => format!("must match {count} of the alternatives in its schema"),
    }
}

/// Returns the known name that `name` is a typo of.
pub(super) fn near_match<'k>(
    name: &str,
    known: impl Iterator<Item = &'k str> + Clone,
) -> Option<&'k str> {
    let other_case = known.clone().find(|known| known.eq_ignore_ascii_case(name));
    other_case.or_else(|| near::within(name, known, name.len().div_ceil(4).min(3)))
}

/// The work of checking a node, without its children.
pub(super) fn steps(schemas: &Schemas, node: Node<'_>, schema: &ValueSchema) -> usize {
    let checks = &schema.checks;
    let length = if node.kind() == Kind::Scalar {
        node.raw().len()
    } else {
        0
    };
    let searching = match &checks.pattern {
        Some(pattern) if schemas.is_affordable => pattern.size().searching(length),
        Some(_) => usize::MAX,
        None => 0,
    };
    searching.saturating_add(10 + length / 8 + 4 * (checks.words.len() + checks.required.len()))
}

/// Returns a comparison key for a scalar; `None` for collections and placeholders.
pub(super) fn word_key(node: Node<'_>) -> Option<String> {
    let is_known = node.kind() == Kind::Scalar && !placeholder::is_placeholder(&node.text());
    is_known.then(|| format!("{:?}", word(node)))
}

/// Reports an object with neither `name` nor `generateName`.
pub(super) fn nameless(root: Node<'_>) -> Option<Fault<'_>> {
    let metadata = root.get("metadata");
    let is_named = ["name", "generateName"].into_iter().any(|field| {
        let name = metadata.and_then(|metadata| metadata.get(field));
        name.is_some_and(|name| name.kind() != Kind::Scalar || !name.text().is_empty())
    });
    let problem = FaultKind::Missing("name".into());
    (!is_named).then_some(Fault {
        node: metadata.unwrap_or(root),
        correction: None,
        problem,
    })
}
