//! Calculates the longest interval between two runs of a schedule.

/// Returns the longest interval in minutes, or `None` if the schedule is invalid or never runs.
///
/// `@every 6h` gives its duration. `TZ=` and `CRON_TZ=` do not affect the result.
#[must_use]
pub fn longest_gap(schedule: &str) -> Option<u64> {
    let schedule = schedule.trim();
    if let Some(length) = schedule.strip_prefix("@every ") {
        let seconds = crate::value::duration::seconds(length).filter(|&seconds| seconds >= 0.0);
        return seconds.map(|seconds| (seconds / 60.0).ceil() as u64);
    }
    let (minutes, hours, days) = read(schedule)?;
    let (times, running): (Vec<_>, Vec<_>) =
        (times(minutes, hours), days.matching_days().collect());
    let (first, last) = (*times.first()?, *times.last()?);
    let within = times
        .windows(2)
        .map(|pair| pair[1] - pair[0])
        .max()
        .unwrap_or(0);
    let between = running
        .windows(2)
        .map(|pair| (pair[1] - pair[0]) * DAY + first - last)
        .max()?;
    Some(between.max(within))
}

/// Returns whether the scheduled day does not exist, such as February 30.
#[must_use]
pub fn never_runs(schedule: &str) -> bool {
    read(schedule.trim()).is_some_and(|(.., days)| days.matching_days().next().is_none())
}

/// Parses the minutes, hours and days of a schedule.
fn read(schedule: &str) -> Option<(u64, u64, Days)> {
    let schedule = match schedule {
        "@yearly" | "@annually" => "0 0 1 1 *",
        "@monthly" => "0 0 1 * *",
        "@weekly" => "0 0 * * 0",
        "@daily" | "@midnight" => "0 0 * * *",
        "@hourly" => "0 * * * *",
        _ => schedule,
    };
    let is_zone = |word: &&str| word.starts_with("TZ=") || word.starts_with("CRON_TZ=");
    let fields: Vec<&str> = schedule.split_whitespace().skip_while(is_zone).collect();
    let [minutes, hours, days, months, weekdays] = fields.as_slice() else {
        return None;
    };
    let on = Days {
        days: bits(days, 1, 31, &[])?,
        months: bits(months, 1, 12, MONTHS)?,
        weekdays: bits(weekdays, 0, 7, WEEKDAYS)?,
        is_either: !is_any(days) && !is_any(weekdays),
    };
    Some((bits(minutes, 0, 59, &[])?, bits(hours, 0, 23, &[])?, on))
}

const DAY: u64 = 24 * 60;
const MONTHS: &[&str] = &[
    "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec",
];
const WEEKDAYS: &[&str] = &["sun", "mon", "tue", "wed", "thu", "fri", "sat"];

/// Minutes of a day, in order.
fn times(minutes: u64, hours: u64) -> Vec<u64> {
    let all = (0..24).filter(|hour| hours >> hour & 1 == 1);
    let all = all.flat_map(|hour| {
        (0..60)
            .filter(move |minute| minutes >> minute & 1 == 1)
            .map(move |minute| hour * 60 + minute)
    });
    all.collect()
}

/// Matches `*` and `?`, with or without a step.
fn is_any(field: &str) -> bool {
    field.starts_with(['*', '?'])
}

/// Returns the values of a field as a bit set. Names are numbered from the field's minimum.
fn bits(field: &str, least: u64, most: u64, names: &[&str]) -> Option<u64> {
    let number = |text: &str| {
        let text = text.to_ascii_lowercase();
        let named = names.iter().position(|name| *name == text);
        let number = match named {
            Some(at) => at as u64 + least,
            None => text.parse().ok()?,
        };
        (least..=most).contains(&number).then_some(number)
    };
    let mut bits = 0_u64;
    for part in field.split(',') {
        let (range, step) = match part.split_once('/') {
            Some((range, step)) => (
                range,
                Some(step.parse::<usize>().ok().filter(|&step| step > 0)?),
            ),
            None => (part, None),
        };
        let (from, to) = match range.split_once('-') {
            _ if is_any(range) => (least, most),
            Some((from, to)) => (number(from)?, number(to)?),
            // `5/15` runs from five to the end.
            None if step.is_some() => (number(range)?, most),
            None => (number(range)?, number(range)?),
        };
        for number in (from..=to).step_by(step.unwrap_or(1)) {
            bits |= 1 << number;
        }
    }
    Some(bits)
}

/// The days on which a schedule runs.
struct Days {
    days: u64,
    months: u64,
    weekdays: u64,
    /// If both the day of the month and the weekday are set, either one matches.
    is_either: bool,
}

impl Days {
    /// Returns the matching days of 2023 to 2025, numbered from Sunday, January 1, 2023. The period includes a leap day.
    fn matching_days(&self) -> impl Iterator<Item = u64> {
        let months = (2023..=2025).flat_map(|year| {
            let february = 28 + u64::from(year == 2024);
            [31, february, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31]
        });
        let months = months.zip((1..=12).cycle());
        let days = months.flat_map(|(length, month)| (1..=length).map(move |day| (month, day)));
        let numbered = days.zip(0..);
        let on = numbered.filter(|((month, day), number)| self.has(*month, *day, number % 7));
        on.map(|(_, number)| number)
    }

    fn has(&self, month: u64, day: u64, weekday: u64) -> bool {
        let of_month = self.days >> day & 1 == 1;
        // Sunday is both 0 and 7.
        let of_week =
            self.weekdays >> weekday & 1 == 1 || (weekday == 0 && self.weekdays >> 7 & 1 == 1);
        let is_day = if self.is_either {
            of_month || of_week
        } else {
            of_month && of_week
        };
        self.months >> month & 1 == 1 && is_day
    }
}

#[cfg(test)]
mod tests {
    use super::{longest_gap, never_runs};

    #[test]
    fn impossible_days() {
        for never in ["0 0 30 2 *", "0 0 31 2,4,6,9,11 *", "0 0 30-31 feb ?"] {
            assert!(never_runs(never), "{never}");
        }
        for runs in [
            "0 0 29 2 *",
            "0 0 30 2 mon",
            "0 0 31 * *",
            "@monthly",
            "0 0 30",
            "",
        ] {
            assert!(!never_runs(runs), "{runs}");
        }
    }

    #[test]
    fn gaps() {
        for (schedule, expected) in [
            ("0 2 * * *", Some(24 * 60)),
            ("*/15 * * * *", Some(15)),
            ("0 */6 * * *", Some(6 * 60)),
            ("0 0,1 * * *", Some(23 * 60)),
            ("0 3 * * 0", Some(7 * 24 * 60)),
            ("0 3 * * 7", Some(7 * 24 * 60)),
            ("0 3 * * MON-FRI", Some(3 * 24 * 60)),
            ("0 0 1 * *", Some(31 * 24 * 60)),
            ("0 0 1,15 * *", Some(17 * 24 * 60)),
            ("0 0 1 * 0", Some(7 * 24 * 60)),
            ("@daily", Some(24 * 60)),
            ("@every 36h", Some(36 * 60)),
            ("CRON_TZ=Europe/Berlin 0 2 * * *", Some(24 * 60)),
            ("0 0 30 2 *", None),
            ("0 0 2 * * *", None),
            ("61 * * * *", None),
            ("0 0 * * * /", None),
            ("*/0 * * * *", None),
            ("5-1 * * * *", None),
            ("", None),
        ] {
            assert_eq!(longest_gap(schedule), expected, "{schedule}");
        }
    }
}
