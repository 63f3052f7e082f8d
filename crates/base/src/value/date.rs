//! A day of the calendar, as `YYYY-MM-DD`.

use std::time::{SystemTime, UNIX_EPOCH};

use jiff::{SignedDuration, civil};

/// A day, counted from 1970-01-01 (UTC).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Date(i64);

const EPOCH: civil::Date = civil::date(1970, 1, 1);
const SECONDS_A_DAY: u64 = 86_400;

impl Date {
    /// Parses `YYYY-MM-DD`; `None` if the date is invalid.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        // ISO 8601 has more forms, and `jiff` accepts them.
        let is_plain = matches!(text.as_bytes(), [_, _, _, _, b'-', _, _, b'-', _, _]);
        let date: civil::Date = text.parse().ok().filter(|_| is_plain)?;
        Some(Self(date.duration_since(EPOCH).as_hours() / 24))
    }

    /// Days since 1970-01-01.
    #[must_use]
    pub const fn since_1970(self) -> i64 {
        self.0
    }

    /// The year, month and day of a day counted from 1970-01-01. Saturates at the year 9999.
    #[must_use]
    pub fn civil_from_days(day: i64) -> (i64, i64, i64) {
        let date = EPOCH.saturating_add(SignedDuration::from_secs(day.saturating_mul(86_400)));
        (date.year().into(), date.month().into(), date.day().into())
    }

    /// Returns the current date in UTC.
    #[must_use]
    pub fn today() -> Self {
        let since = SystemTime::now().duration_since(UNIX_EPOCH);
        let days = since.map_or(0, |since| since.as_secs() / SECONDS_A_DAY);
        Self(i64::try_from(days).unwrap_or(i64::MAX))
    }
}

#[cfg(test)]
mod tests {
    use super::Date;

    /// Days as `date -u -d YYYY-MM-DD +%s` counts them, divided by 86400.
    #[test]
    fn counts_days() {
        let cases = [
            ("1970-01-01", 0),
            ("2000-02-29", 11016),
            ("2024-12-31", 20088),
            ("1969-12-31", -1),
        ];
        for (text, days) in cases {
            assert_eq!(Date::parse(text), Some(Date(days)), "{text}");
        }
    }

    #[test]
    fn rejects_invalid_dates() {
        for text in [
            "2023-02-29",
            "1900-02-29",
            "2024-13-01",
            "2024-00-10",
            "2024-04-31",
            "2024-1-1",
            "24-01-01",
            "2024-01-01-",
            "+024-01-01",
            "tomorrow",
            "",
        ] {
            assert_eq!(Date::parse(text), None, "{text}");
        }
    }
}
