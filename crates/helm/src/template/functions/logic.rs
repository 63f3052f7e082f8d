//! Conditions, comparisons, defaults and types.

use std::cmp::Ordering;

use super::{Call, CallResult, Function, GoData, GoValue, MapKind, function};

pub(super) const ALL: &[Function] = &[
    // The engine evaluates these itself; the table has only their parameters.
    function("and or", "aa*", |c| Ok(c.args[0])),
    function("include", "sa", |c| Ok(c.args[0])),
    function("tpl", "sa", |c| Ok(c.args[0])),
    function("call", "aa*", |c| {
        Err(format!("non-function of type {}", c.args[0].type_name()))
    }),
    function("not empty", "a", |c| c.ok_bool(!c.args[0].is_true())),
    function("eq", "aa*", |c| c.ok_bool(equals_any(c)?)),
    function("ne", "aa", |c| c.ok_bool(!equals_any(c)?)),
    function("lt", "aa", |c| compare(c, Ordering::is_lt)),
    function("le", "aa", |c| compare(c, Ordering::is_le)),
    function("gt", "aa", |c| compare(c, Ordering::is_gt)),
    function("ge", "aa", |c| compare(c, Ordering::is_ge)),
    function("deepEqual", "da", |c| {
        c.ok_bool(c.args[0].equals(&c.args[1]))
    }),
    function("all", "a*", |c| {
        c.ok_bool(c.args.iter().all(GoValue::is_true))
    }),
    function("any", "a*", |c| {
        c.ok_bool(c.args.iter().any(GoValue::is_true))
    }),
    function("default", "aa*", |c| {
        Ok(c.args
            .get(1)
            .copied()
            .filter(GoValue::is_true)
            .unwrap_or(c.args[0]))
    }),
    function("coalesce", "a*", |c| {
        Ok(c.args
            .iter()
            .copied()
            .find(GoValue::is_true)
            .unwrap_or_default())
    }),
    function("ternary", "aab", |c| {
        let chosen = c.args[usize::from(!c.args[2].is_true())];
        Ok(if c.args[2].is_unknown() {
            c.args[2]
        } else {
            chosen
        })
    }),
    // Helm's `required` fails only for nil and the empty string. It accepts `0`, `false` and an empty list.
    function("required", "sa", |c| match c.args[1] {
        value if value.is_nil() || value.as_str() == Some("") => Err(c.str(0).to_owned()),
        value => Ok(value),
    }),
    function("fail", "s", |c| Err(c.str(0).to_owned())),
    function("typeOf", "a", |c| c.ok_str(c.args[0].type_name())),
    function("kindOf", "a", |c| c.ok_str(c.args[0].kind_name())),
    function("typeIs", "sa", |c| {
        c.ok_bool(c.str(0) == c.args[1].type_name())
    }),
    function("typeIsLike", "sa", |c| {
        let name = c.args[1].type_name();
        c.ok_bool([name, name.trim_start_matches('*')].contains(&c.str(0)))
    }),
    function("kindIs", "sa", |c| {
        c.ok_bool(c.str(0) == c.args[1].kind_name())
    }),
    // Like `helm template`, these two see no cluster and no network.
    function("lookup", "ssss", |c| {
        c.effects.has_lookup.set(true);
        c.ok_map(MapKind::Any, [])
    }),
    function("getHostByName", "s", |c| c.ok_str("")),
];

fn equals_any(c: &Call<'_, '_>) -> Result<bool, String> {
    if c.args.len() < 2 {
        return Err("missing argument for comparison".to_owned());
    }
    let first = c.args[0];
    for other in &c.args[1..] {
        let is_equal = match (first.data, other.data) {
            (GoData::Nil, _)
            | (_, GoData::Nil)
            | (GoData::Bool(_), GoData::Bool(_))
            | (GoData::Time(_), GoData::Time(_)) => first.equals(other),
            _ => order(first, *other)?.is_eq(),
        };
        if is_equal {
            return Ok(true);
        }
    }
    Ok(false)
}

fn compare<'a>(c: &Call<'_, 'a>, holds: fn(Ordering) -> bool) -> CallResult<'a> {
    c.ok_bool(holds(order(c.args[0], c.args[1])?))
}

fn order(a: GoValue<'_>, b: GoValue<'_>) -> Result<Ordering, String> {
    match (a.data, b.data, a.as_int().zip(b.as_int())) {
        (_, _, Some((a, b))) => Ok(a.cmp(&b)),
        (GoData::Float(a), GoData::Float(b), _) => {
            Ok(a.partial_cmp(&b).unwrap_or(Ordering::Greater))
        }
        (GoData::Str(a), GoData::Str(b), _) => Ok(a.text.cmp(b.text)),
        _ if a.is_nil() || b.is_nil() || a.kind_name() == b.kind_name() => {
            Err("invalid type for comparison".to_owned())
        }
        // Go does not compare an integer with a float, so `eq .Values.replicas 1` fails for a number from a values file.
        _ => Err(format!(
            "incompatible types for comparison: {} and {}",
            a.type_name(),
            b.type_name()
        )),
    }
}
