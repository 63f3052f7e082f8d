//! Kubernetes' named formats, and `string.format`.

use seaworthy_base::value::{Date, Grammar};
use seaworthy_yaml::base64;

use super::convert::{double_text, duration_text};
use super::strings::quoted;
use crate::state::Evaluation;
use crate::value::{CelValue, EvalError, EvalResult, error};

/// Evaluates a call, or returns `None` for other functions.
pub(super) fn call<'v>(
    evaluation: &mut Evaluation<'_, 'v>,
    function: &str,
    arguments: &[CelValue<'v>],
) -> Option<EvalResult<'v>> {
    Some(match (function, arguments) {
        ("format.named", [CelValue::Text(name)]) => {
            Ok(match NAMES.iter().find(|own| ***own == **name) {
                Some(name) => CelValue::some(CelValue::Format(name)),
                None => CelValue::Optional(None),
            })
        }
        (function, []) => {
            let name = function.strip_prefix("format.")?;
            Ok(CelValue::Format(NAMES.iter().find(|own| **own == name)?))
        }
        ("validate", [CelValue::Format(name), CelValue::Text(text)]) => validate(name, text),
        (
            "format",
            [
                CelValue::Text(text),
                list @ (CelValue::List(_) | CelValue::Items(..)),
            ],
        ) => {
            let items = match evaluation.items(list) {
                Ok(items) => items,
                Err(fail) => return Some(Err(fail)),
            };
            formatted(evaluation, text, &items)
        }
        _ => return None,
    })
}

const NAMES: &[&str] = &[
    "dns1123Label",
    "dns1123Subdomain",
    "dns1035Label",
    "qualifiedName",
    "dns1123LabelPrefix",
    "dns1123SubdomainPrefix",
    "dns1035LabelPrefix",
    "labelValue",
    "uri",
    "uuid",
    "byte",
    "date",
    "datetime",
];

/// Returns an empty optional if the text has the format, and the errors otherwise.
fn validate<'v>(name: &str, text: &str) -> EvalResult<'v> {
    // Unlike a full name, a prefix can end in a dash.
    let whole = |text: &str| match text.strip_suffix('-') {
        Some(rest) => format!("{rest}a"),
        None => text.to_owned(),
    };
    let fault = match name {
        "dns1123Label" => Grammar::Label.fault(text),
        "dns1123LabelPrefix" => Grammar::Label.fault(&whole(text)),
        "dns1123Subdomain" => Grammar::Subdomain.fault(text),
        "dns1123SubdomainPrefix" => Grammar::Subdomain.fault(&whole(text)),
        "dns1035Label" => Grammar::ServiceLabel.fault(text),
        "dns1035LabelPrefix" => Grammar::ServiceLabel.fault(&whole(text)),
        "qualifiedName" => Grammar::Qualified.fault(text),
        "labelValue" => Grammar::LabelValue.fault(text),
        "byte" if text.is_empty() => Some("invalid base64".into()),
        "byte" => base64(text).is_none().then(|| "invalid base64".into()),
        "date" => Date::parse(text).is_none().then(|| "invalid date".into()),
        _ => return Err(EvalError::Unknown),
    };
    Ok(match fault {
        None => CelValue::Optional(None),
        Some(fault) => CelValue::some(CelValue::texts([&*fault])),
    })
}

/// `'%s is %d'.format([…])`
fn formatted<'v>(
    evaluation: &mut Evaluation<'_, 'v>,
    text: &str,
    items: &[CelValue<'v>],
) -> EvalResult<'v> {
    let mut written = String::new();
    let mut items = items.iter();
    let mut rest = text;
    while let Some((before, behind)) = rest.split_once('%') {
        written.push_str(before);
        if let Some(behind) = behind.strip_prefix('%') {
            written.push('%');
            rest = behind;
            continue;
        }
        let Some(item) = items.next() else {
            return error("could not parse formatting clause: index out of range");
        };
        let (precision, behind) = precision(behind);
        let Some(verb) = behind.chars().next() else {
            return error("could not parse formatting clause: unexpected end of string");
        };
        clause(evaluation, &mut written, verb, precision, item)?;
        evaluation.budget.spend_bytes(written.len())?;
        rest = behind.get(verb.len_utf8()..).unwrap_or_default();
    }
    written.push_str(rest);
    Ok(CelValue::text(&written))
}

/// Parses a precision such as `.2`.
fn precision(text: &str) -> (Option<usize>, &str) {
    let Some(rest) = text.strip_prefix('.') else {
        return (None, text);
    };
    let end = rest
        .find(|c: char| !c.is_ascii_digit())
        .unwrap_or(rest.len());
    let (digits, behind) = rest.split_at(end);
    (digits.parse().ok().filter(|digits| *digits <= 100), behind)
}

fn clause<'v>(
    evaluation: &mut Evaluation<'_, 'v>,
    written: &mut String,
    verb: char,
    precision: Option<usize>,
    item: &CelValue<'v>,
) -> Result<(), EvalError> {
    match (verb, item) {
        ('s', CelValue::Text(text)) => written.push_str(text),
        ('s', item) => written.push_str(&shown(evaluation, item)?),
        ('d', CelValue::Int(value)) => written.push_str(&value.to_string()),
        ('d', CelValue::Uint(value)) => written.push_str(&value.to_string()),
        ('f', CelValue::Double(value)) if value.is_finite() => {
            written.push_str(&format!("{value:.*}", precision.unwrap_or(6)));
        }
        ('x', CelValue::Int(value)) if *value >= 0 => written.push_str(&format!("{value:x}")),
        ('X', CelValue::Int(value)) if *value >= 0 => written.push_str(&format!("{value:X}")),
        ('o', CelValue::Int(value)) if *value >= 0 => written.push_str(&format!("{value:o}")),
        ('b', CelValue::Int(value)) if *value >= 0 => written.push_str(&format!("{value:b}")),
        _ => return Err(EvalError::Unknown),
    }
    Ok(())
}

fn shown<'v>(
    evaluation: &mut Evaluation<'_, 'v>,
    item: &CelValue<'v>,
) -> Result<String, EvalError> {
    Ok(match item {
        CelValue::Text(text) => quoted(text),
        CelValue::Bool(value) => value.to_string(),
        CelValue::Int(value) => value.to_string(),
        CelValue::Uint(value) => value.to_string(),
        CelValue::Double(value) => double_text(*value),
        CelValue::Null => "null".into(),
        CelValue::Timestamp(time) => time.to_text(),
        CelValue::Duration(nanoseconds) => duration_text(*nanoseconds),
        CelValue::Type(name) => (*name).to_owned(),
        CelValue::List(_) | CelValue::Items(..) => {
            let mut parts = Vec::new();
            for item in evaluation.items(item)? {
                parts.push(evaluation.deeper(|it| shown(it, &item))?);
            }
            format!("[{}]", parts.join(", "))
        }
        CelValue::Map(_) | CelValue::Object(..) => {
            let mut parts = Vec::new();
            for (key, value) in evaluation.entries(item)? {
                let key = shown(evaluation, &key)?;
                let value = evaluation.deeper(|it| shown(it, &value))?;
                parts.push(format!("{key}:{value}"));
            }
            parts.sort();
            format!("{{{}}}", parts.join(", "))
        }
        _ => return Err(EvalError::Unknown),
    })
}
