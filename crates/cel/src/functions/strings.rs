//! Functions of strings: the standard ones, the strings extension of `cel-go`, and Kubernetes' regex library.

use seaworthy_base::budget::{BYTES_PER_STEP, Budget};
use seaworthy_base::value::pattern::Pattern;

use crate::value::{CelValue, EvalError, EvalResult, error};

/// Evaluates a call, or returns `None` for other functions.
pub(super) fn call<'v>(
    budget: &Budget,
    function: &str,
    arguments: &[CelValue<'v>],
    pattern: Option<&Pattern>,
) -> Option<EvalResult<'v>> {
    let (CelValue::Text(text), rest) = arguments.split_first()? else {
        return None;
    };
    if let Err(fail) = budget.spend_bytes(text.len()) {
        return Some(Err(fail.into()));
    }
    Some(match (function, rest) {
        ("contains", [CelValue::Text(part)]) => Ok(CelValue::Bool(text.contains(&**part))),
        ("startsWith", [CelValue::Text(part)]) => Ok(CelValue::Bool(text.starts_with(&**part))),
        ("endsWith", [CelValue::Text(part)]) => Ok(CelValue::Bool(text.ends_with(&**part))),
        ("lowerAscii", []) => Ok(CelValue::text(&text.to_ascii_lowercase())),
        ("upperAscii", []) => Ok(CelValue::text(&text.to_ascii_uppercase())),
        ("trim", []) => Ok(CelValue::text(text.trim())),
        ("charAt", [CelValue::Int(at)]) => char_at(text, *at),
        ("substring", [CelValue::Int(from)]) => substring(text, *from, None),
        ("substring", [CelValue::Int(from), CelValue::Int(to)]) => {
            substring(text, *from, Some(*to))
        }
        ("indexOf", [CelValue::Text(part)]) => index_of(text, part, 0),
        ("indexOf", [CelValue::Text(part), CelValue::Int(from)]) => index_of(text, part, *from),
        ("lastIndexOf", [CelValue::Text(part)]) => last_index_of(text, part, None),
        ("lastIndexOf", [CelValue::Text(part), CelValue::Int(to)]) => {
            last_index_of(text, part, Some(*to))
        }
        ("replace", [CelValue::Text(from), CelValue::Text(to)]) => {
            replace(budget, text, from, to, -1)
        }
        (
            "replace",
            [
                CelValue::Text(from),
                CelValue::Text(to),
                CelValue::Int(most),
            ],
        ) => replace(budget, text, from, to, *most),
        ("split", [CelValue::Text(by)]) => split(budget, text, by, -1),
        ("split", [CelValue::Text(by), CelValue::Int(most)]) => split(budget, text, by, *most),
        ("matches" | "find" | "findAll", [CelValue::Text(by), most @ ..]) => {
            by_pattern(budget, function, text, by, most, pattern)?
        }
        ("strings.quote", []) => Ok(CelValue::text(&quoted(text))),
        _ => return None,
    })
}

fn char_at<'v>(text: &str, at: i64) -> EvalResult<'v> {
    let index = usize::try_from(at).ok();
    let length = text.chars().count();
    match index.and_then(|at| text.chars().nth(at)) {
        Some(c) => Ok(CelValue::text(c.encode_utf8(&mut [0; 4]))),
        None if index == Some(length) => Ok(CelValue::text("")),
        None => error(format!("index out of range: {at}")),
    }
}

fn substring<'v>(text: &str, from: i64, to: Option<i64>) -> EvalResult<'v> {
    let letters: Vec<char> = text.chars().collect();
    let out_of_range = |at: i64| error(format!("index out of range: {at}"));
    let length = i64::try_from(letters.len()).unwrap_or(i64::MAX);
    let end = to.unwrap_or(length);
    if to.is_some() && from > end {
        return error(format!(
            "invalid substring range. start: {from}, end: {end}"
        ));
    }
    if !(0..=length).contains(&from) {
        return out_of_range(from);
    }
    if !(0..=length).contains(&end) {
        return out_of_range(end);
    }
    let part: String = letters
        .iter()
        .skip(usize::try_from(from).unwrap_or(0))
        .take(usize::try_from(end - from).unwrap_or(0))
        .collect();
    Ok(CelValue::text(&part))
}

fn index_of<'v>(text: &str, part: &str, from: i64) -> EvalResult<'v> {
    if part.is_empty() {
        return Ok(CelValue::Int(from));
    }
    let starts: Vec<usize> = text.char_indices().map(|(at, _)| at).collect();
    let length = i64::try_from(starts.len()).unwrap_or(i64::MAX);
    if from < 0 {
        return error(format!("index out of range: {from}"));
    }
    if from >= length {
        return Ok(CelValue::Int(-1));
    }
    let skipped = usize::try_from(from).unwrap_or(0);
    let byte = starts.get(skipped).copied().unwrap_or(text.len());
    let found = text.get(byte..).and_then(|rest| rest.find(part));
    Ok(match found {
        Some(at) => CelValue::size(
            skipped
                + text
                    .get(byte..byte + at)
                    .map_or(0, |before| before.chars().count()),
        ),
        None => CelValue::Int(-1),
    })
}

fn last_index_of<'v>(text: &str, part: &str, to: Option<i64>) -> EvalResult<'v> {
    let letters = text.chars().count();
    let length = i64::try_from(letters).unwrap_or(i64::MAX);
    if part.is_empty() {
        return Ok(CelValue::Int(to.unwrap_or(length)));
    }
    match to {
        Some(to) if to < 0 => return error(format!("index out of range: {to}")),
        Some(to) if to > length => return Ok(CelValue::Int(-1)),
        _ => {}
    }
    let most = to
        .and_then(|to| usize::try_from(to).ok())
        .unwrap_or(letters);
    let found = text
        .char_indices()
        .enumerate()
        .take(most + 1)
        .filter(|(_, (byte, _))| text.get(*byte..).is_some_and(|rest| rest.starts_with(part)))
        .last();
    Ok(found.map_or(CelValue::Int(-1), |(at, _)| CelValue::size(at)))
}

fn replace<'v>(budget: &Budget, text: &str, from: &str, to: &str, most: i64) -> EvalResult<'v> {
    let count = match usize::try_from(most) {
        Ok(most) => most,
        Err(_) => usize::MAX,
    };
    // Each character might be replaced by the new text.
    let hits = if from.is_empty() {
        text.chars().count() + 1
    } else {
        text.matches(from).count()
    };
    budget.spend_bytes(hits.min(count).saturating_mul(to.len()))?;
    Ok(CelValue::text(&text.replacen(from, to, count)))
}

fn split<'v>(budget: &Budget, text: &str, by: &str, most: i64) -> EvalResult<'v> {
    budget.spend(text.len() / 4)?;
    if most == 0 {
        return Ok(CelValue::list(Vec::new()));
    }
    if by.is_empty() {
        let mut buffer = [0; 4];
        let letters: Vec<_> = text
            .chars()
            .map(|c| CelValue::text(c.encode_utf8(&mut buffer)))
            .collect();
        let count = usize::try_from(most).unwrap_or(usize::MAX);
        // Not supported: with fewer parts than characters, the last part holds the rest.
        return if letters.len() <= count {
            Ok(CelValue::list(letters))
        } else {
            Err(EvalError::Unknown)
        };
    }
    Ok(match usize::try_from(most) {
        Ok(most) => CelValue::texts(text.splitn(most, by)),
        Err(_) => CelValue::texts(text.split(by)),
    })
}

fn by_pattern<'v>(
    budget: &Budget,
    function: &str,
    text: &str,
    by: &str,
    most: &[CelValue<'v>],
    pattern: Option<&Pattern>,
) -> Option<EvalResult<'v>> {
    let most = match most {
        [] => None,
        [CelValue::Int(most)] if function == "findAll" => Some(*most),
        _ => return None,
    };
    let own;
    let pattern = match pattern {
        Some(pattern) => pattern,
        // Go might accept a pattern that `regex` rejects.
        None => match budget
            .spend(1000 + by.len())
            .ok()
            .and_then(|()| Pattern::checked(by).ok())
        {
            Some(pattern) => {
                own = pattern;
                &own
            }
            None => return Some(Err(EvalError::Unknown)),
        },
    };
    // The text of the expression pays for a pattern of ordinary size.
    let size = pattern.size();
    let compiling = (size.compiling().bytes / BYTES_PER_STEP).saturating_sub(4000 + 500 * by.len());
    let searching = text.len() / 4 + size.searching(text.len()) / 8;
    if budget.spend(compiling.saturating_add(searching)).is_err() {
        return Some(Err(EvalError::Unknown));
    }
    // Each search can read the rest of the text, so finding all matches is quadratic at worst.
    if function == "findAll"
        && budget
            .spend(text.len().saturating_mul(text.len()) / 256)
            .is_err()
    {
        return Some(Err(EvalError::Unknown));
    }
    let found = match function {
        "matches" => pattern.matches(text).map(CelValue::Bool),
        "find" => pattern
            .find_all(text, 1)
            .map(|found| CelValue::text(found.first().copied().unwrap_or_default())),
        _ => {
            let most = most.map_or(usize::MAX, |most| {
                usize::try_from(most).unwrap_or(usize::MAX)
            });
            pattern.find_all(text, most).map(CelValue::texts)
        }
    };
    Some(found.ok_or(EvalError::Unknown))
}

pub(super) fn quoted(text: &str) -> String {
    let mut quoted = String::from("\"");
    for c in text.chars() {
        match c {
            '\x07' => quoted.push_str("\\a"),
            '\x08' => quoted.push_str("\\b"),
            '\x0c' => quoted.push_str("\\f"),
            '\n' => quoted.push_str("\\n"),
            '\r' => quoted.push_str("\\r"),
            '\t' => quoted.push_str("\\t"),
            '\x0b' => quoted.push_str("\\v"),
            '\\' => quoted.push_str("\\\\"),
            '"' => quoted.push_str("\\\""),
            c => quoted.push(c),
        }
    }
    quoted.push('"');
    quoted
}
