//! Accessors for timestamps and durations.

use crate::value::{CelValue, EvalResult};

/// Evaluates a call, or returns `None` for other functions. The only supported time zone is UTC.
pub(super) fn call<'v>(function: &str, arguments: &[CelValue<'v>]) -> Option<EvalResult<'v>> {
    let found = match arguments {
        [CelValue::Timestamp(time)] => time.part(function)?,
        [CelValue::Timestamp(time), CelValue::Text(zone)] if matches!(&**zone, "UTC" | "") => {
            time.part(function)?
        }
        [CelValue::Duration(nanoseconds)] => {
            let by = match function {
                "getHours" => 3_600_000_000_000,
                "getMinutes" => 60_000_000_000,
                "getSeconds" => 1_000_000_000,
                "getMilliseconds" => 1_000_000,
                _ => return None,
            };
            nanoseconds / by
        }
        _ => return None,
    };
    Some(Ok(CelValue::Int(found)))
}
