//! Conversions between types.

use crate::read::nanoseconds;
use crate::time::Time;
use crate::value::{CelValue, EvalError, EvalResult, error};

/// Evaluates a call, or returns `None` for other functions.
pub(super) fn call<'v>(function: &str, arguments: &[CelValue<'v>]) -> Option<EvalResult<'v>> {
    let [value] = arguments else {
        return None;
    };
    Some(match (function, value) {
        ("dyn", value) => Ok(value.clone()),
        ("type", value) => Ok(CelValue::Type(value.type_name())),
        ("bool", CelValue::Bool(_))
        | ("int", CelValue::Int(_))
        | ("uint", CelValue::Uint(_))
        | ("double", CelValue::Double(_))
        | ("string", CelValue::Text(_))
        | ("bytes", CelValue::Bytes(_))
        | ("timestamp", CelValue::Timestamp(_))
        | ("duration", CelValue::Duration(_)) => Ok(value.clone()),
        ("bool", CelValue::Text(text)) => boolean(text),
        ("int", value) => int(value)?,
        ("uint", value) => uint(value)?,
        ("double", value) => double(value)?,
        ("string", value) => string(value)?,
        ("bytes", CelValue::Text(text)) => Ok(CelValue::Bytes(text.as_bytes().into())),
        ("timestamp", CelValue::Int(seconds)) => {
            let time = Time::from_seconds(*seconds).map(CelValue::Timestamp);
            time.map_or_else(|| error("timestamp overflow"), Ok)
        }
        ("timestamp", CelValue::Text(text)) => Time::parse(text)
            .map(CelValue::Timestamp)
            .map_or_else(|| invalid_time(text), Ok),
        ("duration", CelValue::Text(text)) => nanoseconds(text)
            .map(CelValue::Duration)
            .map_or_else(|| error(format!("time: invalid duration \"{text}\"")), Ok),
        ("duration", CelValue::Int(nanoseconds)) => Ok(CelValue::Duration(*nanoseconds)),
        _ => return None,
    })
}

/// Go accepts more formats than this parser, so text that resembles a timestamp has an unknown result.
fn invalid_time<'v>(text: &str) -> EvalResult<'v> {
    if text.len() >= 10 && text.contains('T') && text.contains(':') {
        return Err(EvalError::Unknown);
    }
    error(format!(
        "parsing time \"{text}\" as \"2006-01-02T15:04:05Z07:00\": cannot parse"
    ))
}

/// `strconv.ParseBool`.
fn boolean<'v>(text: &str) -> EvalResult<'v> {
    match text {
        "1" | "t" | "T" | "true" | "TRUE" | "True" => Ok(CelValue::Bool(true)),
        "0" | "f" | "F" | "false" | "FALSE" | "False" => Ok(CelValue::Bool(false)),
        _ => error(format!("type conversion error from '{text}' to 'bool'")),
    }
}

fn int<'v>(value: &CelValue<'v>) -> Option<EvalResult<'v>> {
    let overflow = || error("integer overflow");
    Some(match value {
        CelValue::Uint(value) => {
            i64::try_from(*value).map_or_else(|_| overflow(), |value| Ok(CelValue::Int(value)))
        }
        CelValue::Double(value)
            if *value > -9.223_372_036_854_776e18 && *value < 9.223_372_036_854_776e18 =>
        {
            Ok(CelValue::Int(*value as i64))
        }
        CelValue::Double(_) => overflow(),
        CelValue::Text(text) => text.parse().map_or_else(
            |_| {
                error(format!(
                    "strconv.ParseInt: parsing \"{text}\": invalid syntax"
                ))
            },
            |value| Ok(CelValue::Int(value)),
        ),
        CelValue::Timestamp(time) => Ok(CelValue::Int(time.seconds)),
        CelValue::Duration(nanoseconds) => Ok(CelValue::Int(*nanoseconds)),
        _ => return None,
    })
}

fn uint<'v>(value: &CelValue<'v>) -> Option<EvalResult<'v>> {
    let overflow = || error("unsigned integer overflow");
    Some(match value {
        CelValue::Int(value) => {
            u64::try_from(*value).map_or_else(|_| overflow(), |value| Ok(CelValue::Uint(value)))
        }
        CelValue::Double(value) if *value >= 0.0 && *value < 1.844_674_407_370_955_2e19 => {
            Ok(CelValue::Uint(*value as u64))
        }
        CelValue::Double(_) => overflow(),
        CelValue::Text(text) if text.starts_with('+') => Err(EvalError::Unknown),
        CelValue::Text(text) => text.parse().map_or_else(
            |_| {
                error(format!(
                    "strconv.ParseUint: parsing \"{text}\": invalid syntax"
                ))
            },
            |value| Ok(CelValue::Uint(value)),
        ),
        _ => return None,
    })
}

fn double<'v>(value: &CelValue<'v>) -> Option<EvalResult<'v>> {
    Some(match value {
        CelValue::Int(value) => Ok(CelValue::Double(*value as f64)),
        CelValue::Uint(value) => Ok(CelValue::Double(*value as f64)),
        CelValue::Text(text) => {
            let is_plain = text.bytes().all(|byte| {
                byte.is_ascii_digit() || matches!(byte, b'.' | b'-' | b'+' | b'e' | b'E')
            });
            match text.parse() {
                Ok(value) if is_plain => Ok(CelValue::Double(value)),
                Err(_) if is_plain || !text.contains(['x', 'X', '_', 'i', 'I', 'n', 'N']) => error(
                    format!("strconv.ParseFloat: parsing \"{text}\": invalid syntax"),
                ),
                // Hexadecimal, infinite and similar values are not supported.
                _ => Err(EvalError::Unknown),
            }
        }
        _ => return None,
    })
}

fn string<'v>(value: &CelValue<'v>) -> Option<EvalResult<'v>> {
    Some(Ok(match value {
        CelValue::Bool(value) => CelValue::text(if *value { "true" } else { "false" }),
        CelValue::Int(value) => CelValue::text(&value.to_string()),
        CelValue::Uint(value) => CelValue::text(&value.to_string()),
        CelValue::Double(value) => CelValue::text(&double_text(*value)),
        CelValue::Bytes(bytes) => match std::str::from_utf8(bytes) {
            Ok(text) => CelValue::text(text),
            Err(_) => return Some(error("invalid UTF-8 in bytes, cannot convert to string")),
        },
        CelValue::Timestamp(time) => CelValue::text(&time.to_text()),
        CelValue::Duration(nanoseconds) => CelValue::text(&duration_text(*nanoseconds)),
        CelValue::Ip(address) => CelValue::text(&address.to_string()),
        CelValue::Cidr(address, bits) => CelValue::text(&format!("{address}/{bits}")),
        _ => return None,
    }))
}

/// `strconv.FormatFloat(value, 'g', -1, 64)`.
pub(super) fn double_text(value: f64) -> String {
    if value.is_nan() {
        return "NaN".into();
    }
    if value.is_infinite() {
        return if value > 0.0 { "+Inf" } else { "-Inf" }.into();
    }
    seaworthy_yaml::write::float(value)
}

/// Formats a duration in seconds, without trailing zeros.
pub(super) fn duration_text(nanoseconds: i64) -> String {
    let sign = if nanoseconds < 0 { "-" } else { "" };
    let all = nanoseconds.unsigned_abs();
    let fraction = format!(".{:09}", all % 1_000_000_000);
    let fraction = fraction.trim_end_matches('0').trim_end_matches('.');
    format!("{sign}{}{fraction}s", all / 1_000_000_000)
}
