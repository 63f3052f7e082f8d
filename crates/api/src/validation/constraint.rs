//! Table-driven field constraints. Generated from `schemas/constraints/*.txt` at build time.

use std::cmp::Ordering;

use seaworthy_base::value::{Grammar, Quantity, ip};
use seaworthy_yaml::{Kind, Node, Scalar, is_same_key};

use super::read::{is_blank, is_zero};
use super::validator::{Validator, quoted_list};
use crate::{Definition, name_index};

/// A constraint on a field. Absent and empty values satisfy all but the first three. In a list, every item is checked, even if
/// empty.
#[derive(Clone, Copy, Debug)]
pub(super) enum FieldConstraint {
    /// The field is set, and not to the zero value.
    Required,
    /// The field is set.
    Present,
    /// If the field is set, it is not empty.
    Filled,
    /// An integer in this inclusive range.
    Range(i64, i64),
    /// An integer with this minimum.
    Min(i64),
    /// One of these values.
    OneOf(&'static [&'static str]),
    /// A text that follows the grammar.
    Is(Grammar),
    /// The metadata of an object whose name follows the grammar.
    Named(Grammar),
    /// The maximum length in bytes.
    MaxLength(i64),
    /// The maximum number of items.
    MaxItems(i64),
    /// The items are unique, as a whole or by these fields.
    Unique(&'static [&'static str]),
    /// A relative path without `..` segments.
    Relative,
    /// A relative path that does not start with `..`.
    NonReserved,
    /// A path without `..` segments.
    NoBacksteps,
    /// A path that starts with `/`.
    Absolute,
    /// An IP address.
    Ip,
    /// A CIDR.
    Network,
    /// Keys and values of labels.
    Labels,
    /// A non-negative integer or a percentage.
    IntOrPercent,
    /// A percentage of 100 at most, or an integer.
    AtMostAll,
    /// A quantity of zero or more.
    NotNegative,
    /// A quantity of more than zero.
    Positive,
    /// Exactly one of these fields is set.
    Exactly(&'static [&'static str]),
    /// At least one of these fields is set.
    Any(&'static [&'static str]),
}

/// A field and its constraints.
#[derive(Debug)]
pub(super) struct ConstrainedField {
    /// From the definition to the field; empty for the value itself.
    path: &'static [&'static str],
    constraints: &'static [FieldConstraint],
}

/// A definition with constraints.
#[derive(Debug)]
struct Constrained {
    name: &'static str,
    /// The API group that the rows apply to; empty for all other groups.
    group: &'static str,
    rows: &'static [ConstrainedField],
}

include!(concat!(env!("OUT_DIR"), "/constraints.rs"));

/// Returns the constraints of a definition in an API group.
pub(super) fn rows(name: &str, group: &str) -> &'static [ConstrainedField] {
    let is_at = |row| {
        let row: Option<&Constrained> = CONSTRAINED.get(row);
        row.is_some_and(|row| is_same_key(row.name.as_bytes(), name.as_bytes()))
    };
    let Some(first) = name_index::first(PLACES, name, is_at) else {
        return &[];
    };
    let named = CONSTRAINED.iter().skip(first);
    let mut named = named.take_while(|row| is_same_key(row.name.as_bytes(), name.as_bytes()));
    let of_all = named.clone().find(|row| row.group.is_empty());
    let of_group = named.find(|row| row.group == group);
    of_group.or(of_all).map_or(&[], |found| found.rows)
}

/// The grammar of the names of objects of the kind.
pub(super) fn grammar_of_names(kind: &str, group: &str) -> Grammar {
    let constraints = rows(kind, group).iter().flat_map(|row| row.constraints);
    let mut named = constraints.filter_map(|constraint| match constraint {
        FieldConstraint::Named(grammar) => Some(*grammar),
        _ => None,
    });
    named.next().unwrap_or(Grammar::Subdomain)
}

/// Validates a value against a row, unless the API server drops the row's field.
#[inline]
pub(super) fn validate<'t>(
    validator: &mut Validator<'t>,
    node: Node<'t>,
    definition: &Definition,
    row: &ConstrainedField,
) {
    let Some((field, above)) = row.path.split_last() else {
        for constraint in row.constraints {
            together(validator, node, *constraint);
        }
        return;
    };
    let Some(parent) = above.iter().try_fold(node, |node, name| node.get(name)) else {
        return;
    };
    let value = parent.get(field);
    let is_required = || {
        row.constraints
            .iter()
            .any(|it| matches!(it, FieldConstraint::Required | FieldConstraint::Present))
    };
    let is_kept = || {
        definition
            .field(above.first().unwrap_or(field), validator.minor)
            .is_some_and(|field| field.is_kept(validator.minor))
    };
    if value.is_none() && !is_required() || !is_kept() {
        return;
    }
    for constraint in row.constraints {
        match (constraint, value) {
            (FieldConstraint::Required, Some(value)) if !is_zero(value) => {}
            (FieldConstraint::Required, _) | (FieldConstraint::Present, None) => {
                validator.required(parent, *field, "")
            }
            (FieldConstraint::Filled, Some(value)) if is_zero(value) => {
                validator.invalid(value, "must not be empty")
            }
            (FieldConstraint::Unique(by), Some(value)) => unique(validator, value, by),
            (FieldConstraint::MaxItems(most), Some(value)) if value.len() as i64 > *most => {
                validator.invalid(value, format!("must have at most {most} items"));
            }
            (FieldConstraint::Labels, Some(value)) => validator.labels(value),
            (constraint, Some(value)) if value.kind() == Kind::Sequence => {
                for item in value.items() {
                    match is_blank(item) {
                        true => text(validator, item, "", *constraint),
                        false => one(validator, item, *constraint),
                    }
                }
            }
            (constraint, Some(value)) => one(validator, value, *constraint),
            (_, None) => {}
        }
    }
}

/// Checks a constraint across several fields.
fn together<'t>(validator: &mut Validator<'t>, node: Node<'t>, constraint: FieldConstraint) {
    let there = |fields: &'static [&'static str]| {
        fields
            .iter()
            .filter_map(|field| node.get(field))
            .filter(|value| !(value.kind() == Kind::Sequence && value.is_empty()))
    };
    match constraint {
        FieldConstraint::Exactly(fields) | FieldConstraint::Any(fields)
            if there(fields).next().is_none() =>
        {
            validator.invalid(node, format!("one of {} is required", quoted_list(fields)));
        }
        FieldConstraint::Exactly(fields) => {
            for other in there(fields).skip(1) {
                validator.forbidden(
                    other,
                    format!("only one of {} may be set", quoted_list(fields)),
                );
            }
        }
        _ => {}
    }
}

/// Checks a constraint on one value.
fn one<'t>(validator: &mut Validator<'t>, node: Node<'t>, constraint: FieldConstraint) {
    match constraint {
        FieldConstraint::Range(..) | FieldConstraint::Min(_) => {
            if let Some(value) = node.as_i64() {
                integer(validator, node, value, constraint);
            }
        }
        FieldConstraint::NotNegative => quantity(validator, node, Ordering::Equal),
        FieldConstraint::Positive => quantity(validator, node, Ordering::Greater),
        FieldConstraint::IntOrPercent | FieldConstraint::AtMostAll => {
            int_or_percent(validator, node, constraint)
        }
        _ => {
            if let Some(text) = node.as_str().filter(|text| !text.is_empty()) {
                self::text(validator, node, &text, constraint);
            }
        }
    }
}

fn integer<'t>(
    validator: &mut Validator<'t>,
    node: Node<'t>,
    value: i64,
    constraint: FieldConstraint,
) {
    match constraint {
        FieldConstraint::Range(low, high) if !(low..=high).contains(&value) => {
            validator.invalid(node, format!("must be between {low} and {high}, inclusive"));
        }
        FieldConstraint::Min(low) if value < low => {
            validator.invalid(node, format!("must be greater than or equal to {low}"))
        }
        _ => {}
    }
}

fn quantity<'t>(validator: &mut Validator<'t>, node: Node<'t>, least: Ordering) {
    let Some(amount) = super::read::quantity(node) else {
        return;
    };
    if amount.sign() < least {
        let error = if least == Ordering::Equal {
            "must be greater than or equal to 0"
        } else {
            "must be greater than zero"
        };
        validator.invalid(node, error);
    }
}

fn int_or_percent<'t>(validator: &mut Validator<'t>, node: Node<'t>, constraint: FieldConstraint) {
    match (node.scalar(), constraint) {
        (Scalar::Int(value), FieldConstraint::IntOrPercent) if value < 0 => {
            validator.invalid(node, "must be greater than or equal to 0")
        }
        (Scalar::Str(text), _) => match (percent(&text), constraint) {
            (None, FieldConstraint::IntOrPercent) => validator.invalid(
                node,
                "a valid percent string must be a numeric string followed by an ending '%'",
            ),
            (Some(value), FieldConstraint::AtMostAll) if value > 100 => {
                validator.invalid(node, "must not be greater than 100%")
            }
            _ => {}
        },
        _ => {}
    }
}

/// The number of `25%`.
pub(super) fn percent(text: &str) -> Option<i64> {
    let digits = text.strip_suffix('%')?;
    let is_number = seaworthy_base::value::is_digits(digits);
    is_number.then(|| digits.parse().unwrap_or(i64::MAX))
}

fn text<'t>(
    validator: &mut Validator<'t>,
    node: Node<'t>,
    text: &str,
    constraint: FieldConstraint,
) {
    let goes_up = || text.split('/').any(|part| part == "..");
    let error = match constraint {
        FieldConstraint::Is(grammar) => {
            if let Some(error) = grammar.fault(text) {
                validator.invalid(node, error);
            }
            return;
        }
        FieldConstraint::OneOf(words) if !words.contains(&text) => {
            return validator.unsupported(node, words);
        }
        FieldConstraint::MaxLength(most) if text.len() as i64 > most => {
            return validator.invalid(node, format!("may not be more than {most} bytes"));
        }
        FieldConstraint::Relative | FieldConstraint::NonReserved if text.starts_with('/') => {
            "must be a relative path"
        }
        FieldConstraint::Relative | FieldConstraint::NonReserved | FieldConstraint::NoBacksteps
            if goes_up() =>
        {
            "must not contain '..'"
        }
        FieldConstraint::NonReserved if text.starts_with("..") => "must not start with '..'",
        FieldConstraint::Absolute if !text.starts_with('/') => "must be an absolute path",
        FieldConstraint::Ip if ip::parse(text).is_none() => {
            "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)"
        }
        FieldConstraint::Network if ip::parse_network(text).is_none() => {
            "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)"
        }
        _ => return,
    };
    validator.invalid(node, error);
}

/// Reports duplicate items.
fn unique<'t>(validator: &mut Validator<'t>, node: Node<'t>, by: &[&str]) {
    let mut seen = rustc_hash::FxHashSet::default();
    for item in node.items() {
        let (place, key) = match by {
            [] => (item, item.text()),
            [only] => match item.get(only) {
                Some(value) => (value, value.text()),
                None => continue,
            },
            fields => (
                item,
                fields
                    .iter()
                    .map(|field| super::read::text(item, field) + "\n")
                    .collect::<String>()
                    .into(),
            ),
        };
        if !key.is_empty() && !seen.insert(key) {
            validator.duplicate(place);
        }
    }
}

/// Parses a quantity. Null is zero, as in every map.
pub(super) fn amount(node: Node<'_>) -> Option<Quantity> {
    if node.is_null() {
        return Some(Quantity::from_units(0));
    }
    super::read::quantity(node)
}
