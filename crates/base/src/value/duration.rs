//! Durations in the syntax of Go (`1m30s`) and of Prometheus (`2w`).

/// Parses a duration into seconds, as Go's `time.ParseDuration` does.
#[must_use]
pub fn seconds(text: &str) -> Option<f64> {
    let (sign, rest) = match text.strip_prefix('-') {
        Some(rest) => (-1, rest),
        None => (1, text.strip_prefix('+').unwrap_or(text)),
    };
    // Go accepts `0` without a unit, but no other number.
    if rest == "0" {
        return Some(0.0);
    }
    in_seconds(sign * sum(rest, unit_nanos)?)
}

/// Parses a duration such as `1d12h` into seconds, as `ParseDuration` of prometheus/common/model does.
#[must_use]
pub fn prometheus_seconds(text: &str) -> Option<f64> {
    if text == "0" {
        return Some(0.0);
    }
    // Units must be unique and in descending order, with integer values.
    let mut before = i128::MAX;
    let nanos = sum(text, |unit| {
        let size = match unit {
            "ms" | "s" | "m" | "h" => unit_nanos(unit)?,
            "d" => 24 * HOUR,
            "w" => 7 * 24 * HOUR,
            "y" => 365 * 24 * HOUR,
            _ => return None,
        };
        (size < std::mem::replace(&mut before, size)).then_some(size)
    });
    in_seconds(nanos.filter(|_| !text.contains('.'))?)
}

/// Go rejects durations that overflow 64-bit nanoseconds.
fn in_seconds(nanos: i128) -> Option<f64> {
    i64::try_from(nanos).ok().map(|_| nanos as f64 / 1e9)
}

/// The sum of numbers, each with its unit, in nanoseconds.
fn sum(text: &str, mut nanos_of: impl FnMut(&str) -> Option<i128>) -> Option<i128> {
    let mut rest = text;
    let mut total = 0i128;
    while !rest.is_empty() {
        let digits = rest
            .find(|c: char| !c.is_ascii_digit() && c != '.')
            .unwrap_or(rest.len());
        let (number, behind) = rest.split_at(digits);
        let letters = behind
            .find(|c: char| c.is_ascii_digit() || c == '.')
            .unwrap_or(behind.len());
        let (unit, behind) = behind.split_at(letters);
        total = total.checked_add(product(number, nanos_of(unit)?)?)?;
        rest = behind;
    }
    (!text.is_empty()).then_some(total)
}

/// `1.5` times a unit.
fn product(number: &str, unit: i128) -> Option<i128> {
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    if whole.is_empty() && fraction.is_empty() {
        return None;
    }
    let whole: i128 = format!("0{whole}").parse().ok()?;
    let fraction: f64 = format!("0.{fraction}0").parse().ok()?;
    whole
        .checked_mul(unit)?
        .checked_add((fraction * unit as f64).round() as i128)
}

const HOUR: i128 = 3_600_000_000_000;

fn unit_nanos(unit: &str) -> Option<i128> {
    Some(match unit {
        "ns" => 1,
        // Go accepts both the micro sign (U+00B5) and the Greek letter mu (U+03BC).
        "us" | "µs" | "μs" => 1_000,
        "ms" => 1_000_000,
        "s" => 1_000_000_000,
        "m" => HOUR / 60,
        "h" => HOUR,
        _ => return None,
    })
}

/// Formats seconds in the largest unit that divides them.
#[must_use]
pub fn in_words(seconds: u64) -> String {
    let units = [(86_400, "day"), (3600, "hour"), (60, "minute")];
    let mut whole = units
        .into_iter()
        .filter(|(size, _)| seconds >= *size && seconds.is_multiple_of(*size));
    let (size, unit) = whole.next().unwrap_or((1, "second"));
    let number = seconds / size;
    let plural = if number == 1 { "" } else { "s" };
    format!("{number} {unit}{plural}")
}

#[cfg(test)]
mod tests {
    use super::seconds;

    /// From `time_test.go` of Go.
    #[test]
    fn durations() {
        for (text, expected) in [
            ("5s", Some(5.0)),
            ("-5s", Some(-5.0)),
            ("3h30m", Some(12_600.0)),
            (".5s", Some(0.5)),
            ("1.s", Some(1.0)),
            ("+0", Some(0.0)),
            ("-", None),
            ("s", None),
            (".", None),
            ("-.", None),
            (".s", None),
            ("3000000x", None),
            ("300s", Some(300.0)),
            ("1m30s", Some(90.0)),
            ("1.5h", Some(5400.0)),
            ("0", Some(0.0)),
            ("-1s", Some(-1.0)),
            ("100ms", Some(0.1)),
            ("60", None),
            ("", None),
            ("5 m", None),
            ("1d", None),
        ] {
            assert_eq!(seconds(text), expected, "{text}");
        }
    }

    #[test]
    fn durations_of_prometheus() {
        for (text, expected) in [
            ("1h30m", Some(5400.0)),
            ("1d12h", Some(129_600.0)),
            ("2w", Some(1_209_600.0)),
            ("0", Some(0.0)),
            ("", None),
            ("fast", None),
            ("5", None),
        ] {
            assert_eq!(super::prometheus_seconds(text), expected, "{text}");
        }
    }

    #[test]
    fn words() {
        for (number, expected) in [
            (86_400, "1 day"),
            (172_800, "2 days"),
            (90_000, "25 hours"),
            (61, "61 seconds"),
            (0, "0 seconds"),
        ] {
            assert_eq!(super::in_words(number), expected);
        }
    }
}
