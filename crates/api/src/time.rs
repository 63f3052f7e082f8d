//! Validates times as Go's `time.Parse` does for `metav1.Time` and `metav1.MicroTime`.

/// Follows `time.Parse(time.RFC3339, …)`, which also allows a one-digit hour and a comma before the fraction.
pub(super) fn is_time(text: &str) -> bool {
    parts(text).is_some_and(|(fraction, zone)| fraction != Some("") && is_zone(zone))
}

/// Like [`is_time`], with exactly six fractional digits: `2006-01-02T15:04:05.000000Z07:00`.
pub(super) fn is_micro_time(text: &str) -> bool {
    parts(text)
        .is_some_and(|(fraction, zone)| fraction.is_some_and(|f| f.len() == 6) && is_zone(zone))
}

/// Returns the fractional digits and the zone.
fn parts(text: &str) -> Option<(Option<&str>, &str)> {
    let (date, clock) = text.split_once('T')?;
    let (hour, rest) = clock.split_once(':')?;
    let is_date = is_date(date);
    let is_hour = matches!(hour.len(), 1 | 2) && number(hour, 23).is_some();
    let is_minute = number(rest.get(..2)?, 59).is_some() && rest.get(2..3)? == ":";
    let is_second = number(rest.get(3..5)?, 59).is_some();
    if !(is_date && is_hour && is_minute && is_second) {
        return None;
    }
    let rest = rest.get(5..)?;
    let Some(digits) = rest.strip_prefix(['.', ',']) else {
        return Some((None, rest));
    };
    let zone = digits.trim_start_matches(|c: char| c.is_ascii_digit());
    Some((digits.get(..digits.len() - zone.len()), zone))
}

/// `2025-01-02`.
pub(super) fn is_date(date: &str) -> bool {
    seaworthy_base::value::Date::parse(date).is_some()
}

/// `Z` or `+02:00`; Go's largest offset is `24:60`.
fn is_zone(zone: &str) -> bool {
    let Some(offset) = zone.strip_prefix(['+', '-']) else {
        return zone == "Z";
    };
    let below = |part: &str, most: u32| part.len() == 2 && number(part, most).is_some();
    let parts = offset.split_once(':');
    parts.is_some_and(|(hours, minutes)| below(hours, 24) && below(minutes, 60))
}

/// Parses digits, up to a maximum value.
fn number(digits: &str, most: u32) -> Option<u32> {
    let all = digits.bytes().all(|byte| byte.is_ascii_digit());
    let number = all.then(|| digits.parse().ok()).flatten();
    number.filter(|number| *number <= most)
}

#[cfg(test)]
mod tests {
    use super::{is_micro_time, is_time};

    /// Expected values are from Go 1.26, for both formats.
    #[test]
    fn times_of_go() {
        for (text, time, micro_time) in [
            ("2025-01-02T15:04:05Z", true, false),
            ("2024-02-29T00:00:00.123+02:00", true, false),
            ("2025-01-02T5:04:05Z", true, false),
            ("2025-01-02T15:04:05,5Z", true, false),
            ("2025-01-02T15:04:05+24:60", true, false),
            ("2025-01-02T15:04:05-00:00", true, false),
            ("0000-01-01T00:00:00Z", true, false),
            ("2025-01-02T15:04:05.123456Z", true, true),
            ("2025-01-02T15:04:05,123456Z", true, true),
            ("2025-01-02T5:04:05.123456Z", true, true),
            ("2025-01-02T15:04:05.12345Z", true, false),
            ("2025-01-02T15:04:05.1234567891234Z", true, false),
            ("", false, false),
            ("2025-02-29T00:00:00Z", false, false),
            ("2025-01-02", false, false),
            ("2025-01-02T15:04:05", false, false),
            ("2025-01-02T25:00:00Z", false, false),
            ("2025-01-02T24:00:00Z", false, false),
            ("2025-01-02T15:4:05Z", false, false),
            ("2025-01-02T15:04:60Z", false, false),
            ("2025-01-02T15:04:05.Z", false, false),
            ("2025-01-02T15:04:05+25:00", false, false),
            ("2025-01-02T15:04:05.123456+0200", false, false),
            ("2025-01-02t15:04:05z", false, false),
            ("2025-13-02T15:04:05Z", false, false),
            ("2025-00-02T15:04:05Z", false, false),
            ("12025-01-02T15:04:05Z", false, false),
        ] {
            assert_eq!(is_time(text), time, "{text}");
            assert_eq!(is_micro_time(text), micro_time, "{text}");
        }
    }
}
