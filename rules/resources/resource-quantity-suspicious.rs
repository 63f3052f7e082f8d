//! Quantities with a wrong unit, such as `512m` of memory.

use std::borrow::Cow;

use seaworthy_base::value::Quantity;
use seaworthy_base::value::quantity::Suffix;
use seaworthy_engine::ObjectContext;

use super::amount;
use super::places::{AmountRole, Measure, QuantityField, QuantityPurpose, places};

pub(crate) fn check(context: &ObjectContext) {
    for place in places(context) {
        let Some(text) = amount::text(place.node) else {
            continue;
        };
        let Some((case, words)) = evaluate(&place, &text) else {
            continue;
        };
        let message = format!("{} is `{text}`, {words}", place.what());
        context
            .report(place.node, message)
            .case(case)
            .container(place.container);
    }
}

fn evaluate(place: &QuantityField, text: &str) -> Option<(&'static str, Cow<'static, str>)> {
    let (Some(value), Some(suffix)) = (Quantity::parse(text), Quantity::suffix(text)) else {
        let instead =
            likely(text).map_or_else(String::new, |likely| format!("; did you mean `{likely}`?"));
        return Some(("grammar", format!("which is invalid{instead}").into()));
    };
    if value <= Quantity::from_units(0) {
        return None;
    }
    match place.measure {
        Measure::Cpu => cpu(place.bound, value, suffix, text),
        Measure::Memory | Measure::Storage | Measure::HugePages => {
            bytes(place, value, suffix, text)
        }
        Measure::Other => None,
    }
}

fn cpu(
    bound: AmountRole,
    value: Quantity,
    suffix: Suffix,
    text: &str,
) -> Option<(&'static str, Cow<'static, str>)> {
    if matches!(suffix, Suffix::Binary | Suffix::Decimal) {
        return Some(("cpu-unit", "which uses a memory unit".into()));
    }
    if value < Quantity::from_millis(1) {
        return Some(("cpu-tiny", "below the minimum of `1m`".into()));
    }
    // The kernel's smallest quota is 1 ms in 100 ms.
    if bound == AmountRole::Limit && value < Quantity::from_millis(10) {
        return Some((
            "cpu-tiny",
            "less than 1 % of a core; whole cores have no `m`".into(),
        ));
    }
    let is_many = value > Quantity::from_units(256) && bound != AmountRole::Frame;
    is_many.then(|| {
        (
            "cpu-many",
            format!("in whole cores; did you mean `{text}m`?").into(),
        )
    })
}

fn bytes(
    place: &QuantityField,
    value: Quantity,
    suffix: Suffix,
    text: &str,
) -> Option<(&'static str, Cow<'static, str>)> {
    const MEBIBYTE: Quantity = Quantity::from_units(1 << 20);
    let is_small = value < MEBIBYTE;
    if is_small && (suffix == Suffix::Fraction || !value.is_whole()) {
        let instead = text.strip_suffix('m').map_or_else(String::new, |number| {
            format!("; did you mean `{number}Mi`?")
        });
        return Some(("milli", format!("in millibytes{instead}").into()));
    }
    // A volume for one small file.
    let is_scratch = matches!(place.purpose, QuantityPurpose::SizeLimit(_))
        && suffix != Suffix::Absent
        && is_small;
    if place.measure == Measure::HugePages || is_scratch {
        return None;
    }
    if is_small && place.bound != AmountRole::Frame {
        let case = if place.bound == AmountRole::Limit {
            "tiny"
        } else {
            "tiny-request"
        };
        let unit = if suffix == Suffix::Absent {
            "which means bytes without a unit"
        } else {
            "less than 1Mi"
        };
        return Some((case, unit.into()));
    }
    let most = match place.measure {
        Measure::Memory => Quantity::from_units(1 << 40),
        _ => Quantity::from_units(1 << 50),
    };
    let is_huge = value > most && place.bound != AmountRole::Frame;
    is_huge.then(|| ("huge", "which is implausibly large".into()))
}

/// Suggests a correction for an invalid quantity such as `1GB`, `512mi` or `1 Gi`.
fn likely(text: &str) -> Option<String> {
    let compact: String = text.chars().filter(|c| !c.is_whitespace()).collect();
    let digits = compact
        .find(|c: char| !c.is_ascii_digit() && c != '.')
        .unwrap_or(compact.len());
    let (number, letters) = compact.split_at(digits);
    let unit = match letters.to_ascii_lowercase().as_str() {
        "" => "",
        "k" | "ki" | "kb" | "kib" => "Ki",
        "m" | "mi" | "mb" | "mib" => "Mi",
        "g" | "gi" | "gb" | "gib" => "Gi",
        "t" | "ti" | "tb" | "tib" => "Ti",
        _ => return None,
    };
    let likely = format!("{number}{unit}");
    Quantity::parse(&likely).map(|_| likely)
}
