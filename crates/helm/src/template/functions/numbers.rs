//! Conversions and arithmetic. Integers wrap around, as in Go.

use super::{Call, CallResult, Function, GoData, GoValue, ListKind, function};
use crate::template::lex;

pub(super) const ALL: &[Function] = &[
    function("int", "a", |c| c.ok(GoData::Int(to_int(c.args[0])))),
    function("int64", "a", |c| c.ok(GoData::Int64(to_int(c.args[0])))),
    function("float64", "a", |c| c.ok(GoData::Float(to_float(c.args[0])))),
    // Sprig ignores the error of `strconv.Atoi`, which returns 0 for invalid text and the nearest limit on overflow.
    function("atoi", "s", |c| {
        c.ok(GoData::Int(
            c.str(0)
                .parse::<i128>()
                .unwrap_or_default()
                .clamp(i64::MIN.into(), i64::MAX.into()) as i64,
        ))
    }),
    // Sprig's `toDecimal` reads an octal number, such as a file mode.
    function("toDecimal", "a", |c| {
        c.ok(GoData::Int64(
            i64::from_str_radix(c.to_text(c.args[0]).text, 8).unwrap_or_default(),
        ))
    }),
    function("add1", "a", |c| {
        c.ok(GoData::Int64(to_int(c.args[0]).wrapping_add(1)))
    }),
    function("add", "a*", |c| integers(c, i64::wrapping_add)),
    function("sub", "aa", |c| integers(c, i64::wrapping_sub)),
    function("mul", "aa*", |c| integers(c, i64::wrapping_mul)),
    function("div", "aa", |c| divide(c, i64::wrapping_div)),
    function("mod", "aa", |c| divide(c, i64::wrapping_rem)),
    function("max biggest", "aa*", |c| integers(c, i64::max)),
    function("min", "aa*", |c| integers(c, i64::min)),
    function("add1f", "a", |c| {
        c.ok(GoData::Float(add(to_float(c.args[0]), 1.0)))
    }),
    function("addf", "a*", |c| floats(c, add)),
    function("subf", "aa*", |c| floats(c, |a, b| add(a, -b))),
    function("mulf", "aa*", |c| {
        floats(c, |a, b| with_decimals(a * b, decimals(a) + decimals(b)))
    }),
    function("divf", "aa*", |c| {
        if c.args[1..].iter().any(|divisor| to_float(*divisor) == 0.0) {
            return Err("decimal division by 0".to_owned());
        }
        floats(c, quotient)
    }),
    function("maxf", "aa*", |c| floats(c, f64::max)),
    function("minf", "aa*", |c| floats(c, f64::min)),
    function("floor", "a", |c| {
        c.ok(GoData::Float(to_float(c.args[0]).floor()))
    }),
    function("ceil", "a", |c| {
        c.ok(GoData::Float(to_float(c.args[0]).ceil()))
    }),
    // Sprig compares the signed fraction with the threshold, so a negative number is rounded down.
    function("round", "aif*", |c| {
        let scale = 10_f64.powf(c.int(1) as f64);
        let (scaled, threshold) = (
            to_float(c.args[0]) * scale,
            c.args.get(2).copied().map_or(0.5, to_float),
        );
        c.ok(GoData::Float(
            if scaled.fract() >= threshold {
                scaled.ceil()
            } else {
                scaled.floor()
            } / scale,
        ))
    }),
    function("until", "i", |c| {
        c.ok_list(
            ListKind::Ints,
            steps(0, c.int(0), c.int(0).signum()).map(|number| GoData::Int(number).into()),
        )
    }),
    function("untilStep", "iii", |c| {
        c.ok_list(
            ListKind::Ints,
            steps(c.int(0), c.int(1), c.int(2)).map(|number| GoData::Int(number).into()),
        )
    }),
    function("seq", "i*", seq),
];

/// Converts as `github.com/spf13/cast` does; 0 if it cannot.
pub(super) fn to_int(value: GoValue<'_>) -> i64 {
    match value.data {
        GoData::Bool(value) => value.into(),
        GoData::Float(number) if number.abs() < -(i64::MIN as f64) => number as i64,
        // On amd64, Go converts a float that is out of range to the smallest integer.
        GoData::Float(_) => i64::MIN,
        GoData::Str(text) => {
            // `cast` removes a fraction of zeros and parses with base 0: `"3.0"` is 3, `"3.9"` is 0, and `"010"` is 8.
            let whole = text
                .text
                .strip_suffix('0')
                .and_then(|rest| rest.trim_end_matches('0').strip_suffix('.'));
            lex::integer(whole.unwrap_or(text.text)).unwrap_or_default()
        }
        _ => value.as_int().unwrap_or_default(),
    }
}

fn to_float(value: GoValue<'_>) -> f64 {
    match value.data {
        GoData::Float(number) => number,
        GoData::Str(text) => text
            .text
            .parse()
            .ok()
            .filter(|number: &f64| number.is_finite() || !text.text.contains('e'))
            .unwrap_or_default(),
        _ => to_int(value) as f64,
    }
}

fn integers<'a>(c: &Call<'_, 'a>, combine: fn(i64, i64) -> i64) -> CallResult<'a> {
    c.ok(GoData::Int64(
        c.args
            .iter()
            .copied()
            .map(to_int)
            .reduce(combine)
            .unwrap_or_default(),
    ))
}

fn divide<'a>(c: &Call<'_, 'a>, combine: fn(i64, i64) -> i64) -> CallResult<'a> {
    if to_int(c.args[1]) == 0 {
        Err("runtime error: integer divide by zero".to_owned())
    } else {
        integers(c, combine)
    }
}

fn floats<'a>(c: &Call<'_, 'a>, combine: fn(f64, f64) -> f64) -> CallResult<'a> {
    c.heap.spend(16 * c.args.len());
    c.ok(GoData::Float(
        c.args
            .iter()
            .copied()
            .map(to_float)
            .reduce(combine)
            .unwrap_or_default(),
    ))
}

/// Sprig calculates with decimals, so that 0.1 + 0.2 is 0.3.
fn add(a: f64, b: f64) -> f64 {
    with_decimals(a + b, decimals(a).max(decimals(b)))
}

/// The decimal quotient, rounded to 16 places.
fn quotient(a: f64, b: f64) -> f64 {
    let places = decimals(a).max(decimals(b));
    let scaled = |number: f64| {
        format!("{:.places$}", number.abs())
            .replace('.', "")
            .parse::<u64>()
            .ok()
            .map(u128::from)
    };
    let exact = scaled(a)
        .zip(scaled(b))
        .and_then(|(a, b)| (a * 10_u128.pow(16) + b / 2).checked_div(b));
    exact
        .and_then(|digits| format!("{digits}e-16").parse::<f64>().ok())
        .map_or(a / b, |size| size.copysign(a / b))
}

fn decimals(number: f64) -> usize {
    number
        .to_string()
        .split_once('.')
        .map_or(0, |(_, fraction)| fraction.len())
}

fn with_decimals(number: f64, places: usize) -> f64 {
    format!("{number:.places$}").parse().unwrap_or(number)
}

fn steps(start: i64, stop: i64, step: i64) -> impl Iterator<Item = i64> {
    let numbers = std::iter::successors(Some(start), move |number| number.checked_add(step));
    numbers.take_while(move |number| step != 0 && stop.cmp(number) == step.cmp(&0))
}

fn seq<'a>(c: &Call<'_, 'a>) -> CallResult<'a> {
    let (start, step, end) = match c.args.len() {
        1 => (1, None, c.int(0)),
        2 => (c.int(0), None, c.int(1)),
        3 => (c.int(0), Some(c.int(1)), c.int(2)),
        _ => return c.ok_str(""),
    };
    let direction = if end < start { -1 } else { 1 };
    let numbers = steps(
        start,
        end.saturating_add(direction),
        step.unwrap_or(direction),
    )
    .take_while(|_| c.heap.spend(16));
    c.ok_str(
        numbers
            .map(|number| number.to_string())
            .collect::<Vec<_>>()
            .join(" "),
    )
}
