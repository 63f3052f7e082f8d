//! Dates and durations. The clock is fixed and the local zone is UTC.

use jiff::Timestamp;
use jiff::fmt::strtime;
use jiff::tz::TimeZone;
use seaworthy_base::value::duration;

use super::{Call, CallResult, Dialect, Function, GoData, GoValue, SourceRole, function};

/// 20,000 days after 1970-01-01.
const NOW: i64 = 20_000 * 86_400;
/// Go's zero time, the start of year 1.
const ZERO: i64 = -62_135_596_800;
const SECOND: i64 = 1_000_000_000;

pub(super) const ALL: &[Function] = &[
    function("now", "", |c| {
        Ok(GoData::Time(NOW).at(c.site.with_role(SourceRole::Random)))
    }),
    function("date", "sa", |c| format_date(c, c.str(0), 1, "UTC")),
    function("dateInZone date_in_zone", "sas", |c| {
        format_date(c, c.str(0), 1, c.str(2))
    }),
    function("htmlDate", "a", |c| format_date(c, "2006-01-02", 0, "UTC")),
    function("htmlDateInZone", "as", |c| {
        format_date(c, "2006-01-02", 0, c.str(1))
    }),
    // Sprig's `toDate` ignores a parse error and returns the zero time.
    function("toDate", "ss", |c| {
        c.ok(GoData::Time(parse(c).unwrap_or(ZERO)))
    }),
    function("mustToDate", "ss", |c| {
        c.ok(GoData::Time(parse(c).ok_or_else(|| {
            format!("parsing time {:?} as {:?}", c.str(1), c.str(0))
        })?))
    }),
    function("unixEpoch", "t", |c| {
        c.ok_str(seconds(c.args[0]).to_string())
    }),
    // Sprig's `dateModify` returns the time unchanged if the duration is invalid.
    function("dateModify date_modify", "st", |c| {
        Ok(modify(c).unwrap_or(c.args[1]))
    }),
    function("mustDateModify must_date_modify", "st", modify),
    function("ago", "a", |c| {
        c.ok_str(duration_text(
            NOW.saturating_sub(seconds(c.args[0]))
                .saturating_mul(SECOND),
        ))
    }),
    // Sprig's `duration` accepts only a string or an `int64`. Any other number, such as one from a values file, gives `0s`.
    function("duration", "a", |c| {
        let seconds = match c.args[0].data {
            GoData::Str(text) => text.text.parse().unwrap_or_default(),
            GoData::Int64(seconds) => seconds,
            _ => 0,
        };
        c.ok_str(duration_text(seconds.wrapping_mul(SECOND)))
    }),
    function("durationRound", "a", round),
    function("mustToDuration", "a", |c| {
        c.ok(GoData::Duration(
            nanos(c.args[0]).ok_or("could not parse duration")?,
        ))
    })
    .only_in(Dialect::Helm4),
    function("durationNanoseconds", "a", |c| whole_units(c, 1)).only_in(Dialect::Helm4),
    function("durationMicroseconds", "a", |c| whole_units(c, 1_000)).only_in(Dialect::Helm4),
    function("durationMilliseconds", "a", |c| whole_units(c, 1_000_000)).only_in(Dialect::Helm4),
    function("durationSeconds", "a", |c| units(c, 1)).only_in(Dialect::Helm4),
    function("durationMinutes", "a", |c| units(c, 60)).only_in(Dialect::Helm4),
    function("durationHours", "a", |c| units(c, 3_600)).only_in(Dialect::Helm4),
    function("durationDays", "a", |c| units(c, 86_400)).only_in(Dialect::Helm4),
    function("durationWeeks", "a", |c| units(c, 604_800)).only_in(Dialect::Helm4),
    function("durationRoundTo", "aa", |c| to_multiple(c, true)).only_in(Dialect::Helm4),
    function("durationTruncateTo", "aa", |c| to_multiple(c, false)).only_in(Dialect::Helm4),
];

pub(super) const METHODS: &[Function] = &[
    function("Format", "s", |c| format_date(c, c.str(1), 0, "UTC")),
    function("String", "", |c| c.ok_str(time_text(seconds(c.args[0])))),
    function("UTC", "", |c| Ok(c.args[0])),
    function("Local", "", |c| Ok(c.args[0])),
    function("Unix", "", |c| c.ok(GoData::Int64(seconds(c.args[0])))),
    function("UnixMilli", "", |c| {
        c.ok(GoData::Int64(seconds(c.args[0]).wrapping_mul(1000)))
    }),
    function("UnixNano", "", |c| {
        c.ok(GoData::Int64(seconds(c.args[0]).wrapping_mul(SECOND)))
    }),
    function("Year", "", |c| {
        c.ok(GoData::Int(
            format("2006", seconds(c.args[0]), "UTC")
                .parse()
                .unwrap_or_default(),
        ))
    }),
    function("Before", "t", |c| {
        c.ok_bool(seconds(c.args[0]) < seconds(c.args[1]))
    }),
    function("After", "t", |c| {
        c.ok_bool(seconds(c.args[0]) > seconds(c.args[1]))
    }),
];

pub(crate) fn time_text(time: i64) -> String {
    // Go prints the current time with its fraction and its monotonic reading.
    let rest = if time == NOW {
        ".000000001 +0000 UTC m=+0.000000001"
    } else {
        " +0000 UTC"
    };
    format("2006-01-02 15:04:05", time, "UTC") + rest
}

pub(crate) fn rfc3339(time: i64) -> String {
    format("2006-01-02T15:04:05Z07:00", time, "UTC")
}

pub(crate) fn duration_text(nanos: i64) -> String {
    let (sign, size) = (if nanos < 0 { "-" } else { "" }, nanos.saturating_abs());
    let (minutes, seconds) = (size / (60 * SECOND), (size % (60 * SECOND)) as f64 / 1e9);
    match size {
        1..1_000 => format!("{sign}{size}ns"),
        1_000..1_000_000 => format!("{sign}{}µs", size as f64 / 1e3),
        1_000_000..SECOND => format!("{sign}{}ms", size as f64 / 1e6),
        _ if minutes == 0 => format!("{sign}{seconds}s"),
        _ if minutes < 60 => format!("{sign}{minutes}m{seconds}s"),
        _ => format!("{sign}{}h{}m{seconds}s", minutes / 60, minutes % 60),
    }
}

fn seconds(value: GoValue<'_>) -> i64 {
    match value.data {
        GoData::Time(seconds) => seconds,
        // Sprig's `dateInZone` uses the current time for any other type, including strings and floats.
        _ => value.as_int().unwrap_or(NOW),
    }
}

/// The elements of Go's reference time and their `strftime` directives, longer ones first.
#[rustfmt::skip]
const LAYOUT: &[(&str, &str)] = &[
    ("January", "%B"), ("Jan", "%b"), ("Monday", "%A"), ("Mon", "%a"), ("MST", "%Z"), ("_2006", "_%Y"), ("2006", "%Y"),
    (".000000000", "%.9f"), (".000000", "%.6f"), (".000", "%.3f"), (".999999999", "%.f"), (".999999", "%.f"), (".999", "%.f"),
    ("Z07:00", "%:z"), ("Z0700", "%z"), ("-07:00", "%:z"), ("-0700", "%z"), ("002", "%j"),
    ("01", "%m"), ("02", "%d"), ("03", "%I"), ("04", "%M"), ("05", "%S"), ("06", "%y"), ("15", "%H"), ("_2", "%e"),
    ("1", "%-m"), ("2", "%-d"), ("3", "%-I"), ("4", "%-M"), ("5", "%-S"), ("PM", "%p"), ("pm", "%P"), ("%", "%%"),
];

fn directives(mut layout: &str, is_utc: bool) -> String {
    let mut out = String::new();
    while let Some(first) = layout.chars().next() {
        let other = &layout[..first.len_utf8()];
        let (element, directive) = LAYOUT
            .iter()
            .copied()
            .find(|(element, _)| layout.starts_with(element))
            .unwrap_or((other, other));
        out.push_str(if is_utc && first == 'Z' {
            "Z"
        } else {
            directive
        });
        layout = &layout[element.len()..];
    }
    out
}

fn format(layout: &str, time: i64, zone: &str) -> String {
    // Sprig's `dateInZone` uses UTC if the zone is unknown.
    let zone = if zone == "UTC" {
        TimeZone::UTC
    } else {
        TimeZone::get(zone).unwrap_or(TimeZone::UTC)
    };
    let time = Timestamp::from_second(time)
        .unwrap_or_default()
        .to_zoned(zone);
    strtime::format(directives(layout, time.offset().is_zero()), &time).unwrap_or_default()
}

fn format_date<'a>(c: &Call<'_, 'a>, layout: &str, time: usize, zone: &str) -> CallResult<'a> {
    c.heap.spend(100 + 4 * layout.len());
    c.ok_str(format(layout, seconds(c.args[time]), zone))
}

fn parse(c: &Call<'_, '_>) -> Option<i64> {
    c.heap.spend(4 * c.str(0).len());
    let parsed = strtime::parse(directives(c.str(0), c.str(1).ends_with('Z')), c.str(1)).ok()?;
    let date = jiff::civil::Date::new(
        parsed.year().unwrap_or(0),
        parsed.month().unwrap_or(1),
        parsed.day().unwrap_or(1),
    )
    .ok()?;
    let offset = parsed.offset().unwrap_or(jiff::tz::Offset::UTC);
    Some(
        offset
            .to_timestamp(date.to_datetime(parsed.to_time().ok()?))
            .ok()?
            .as_second(),
    )
}

fn modify<'a>(c: &Call<'_, 'a>) -> CallResult<'a> {
    let change = duration::seconds(c.str(0))
        .ok_or_else(|| format!("time: invalid duration {:?}", c.str(0)))?;
    c.ok(GoData::Time(
        seconds(c.args[1]).saturating_add(change as i64),
    ))
}

fn round<'a>(c: &Call<'_, 'a>) -> CallResult<'a> {
    let seconds = match c.args[0].data {
        GoData::Str(text) => duration::seconds(text.text).unwrap_or_default(),
        GoData::Int64(nanos) => nanos as f64 / 1e9,
        GoData::Time(time) => NOW.saturating_sub(time) as f64,
        _ => 0.0,
    };
    let units = [
        (31_536_000.0, "y"),
        (2_592_000.0, "mo"),
        (86_400.0, "d"),
        (3_600.0, "h"),
        (60.0, "m"),
        (1.0, "s"),
    ];
    // Sprig's `durationRound` compares with `>`, so exactly one hour is `60m`.
    let unit = units.iter().find(|(size, _)| seconds.abs() > *size);
    c.ok_str(unit.map_or_else(
        || "0s".to_owned(),
        |(size, name)| format!("{}{name}", (seconds.abs() / size).floor()),
    ))
}

/// A duration, its text, or a number of seconds.
fn nanos(value: GoValue<'_>) -> Option<i64> {
    let seconds = match value.data {
        GoData::Duration(nanos) => return Some(nanos),
        GoData::Str(text) => {
            duration::seconds(text.text.trim()).or_else(|| text.text.trim().parse().ok())?
        }
        GoData::Float(seconds) => seconds,
        _ => value.as_int()? as f64,
    };
    (seconds.abs() < 9.2e9).then(|| (seconds * 1e9).round() as i64)
}

fn whole_units<'a>(c: &Call<'_, 'a>, unit_nanos: i64) -> CallResult<'a> {
    c.ok(GoData::Int64(
        nanos(c.args[0]).unwrap_or_default() / unit_nanos,
    ))
}

fn units<'a>(c: &Call<'_, 'a>, unit_seconds: i64) -> CallResult<'a> {
    c.ok(GoData::Float(
        nanos(c.args[0]).unwrap_or_default() as f64 / (unit_seconds * SECOND) as f64,
    ))
}

fn to_multiple<'a>(c: &Call<'_, 'a>, rounds: bool) -> CallResult<'a> {
    let (length, unit) = (
        nanos(c.args[0]).unwrap_or_default(),
        nanos(c.args[1]).unwrap_or(1).max(1),
    );
    let length = length.saturating_add(if rounds {
        unit / 2 * length.signum()
    } else {
        0
    });
    c.ok(GoData::Duration(length - length % unit))
}
