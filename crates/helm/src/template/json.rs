//! Go's `encoding/json`. All values must be finite (see [`Heap::spend_walk`]).

use serde_json::Value as Json;

use super::functions::rfc3339;
use super::heap::Heap;
use super::text::{TextBuilder, TracedText, raw_byte, to_bytes};
use super::value::{GoData, GoValue, ListKind, MapKind};

#[derive(Clone, Copy, PartialEq)]
pub(super) enum JsonStyle {
    Compact,
    /// Compact, without escapes for `<`, `>` and `&`.
    Raw,
    Pretty,
}

/// Replaces a value by what represents it in JSON, without looking inside lists and maps.
pub(super) fn marshal<'a>(heap: &'a Heap, value: GoValue<'a>) -> GoValue<'a> {
    let data = match value.data {
        GoData::List(list) if list.kind == ListKind::Nil => GoData::Nil,
        GoData::Map(map) => match map.kind.get() {
            MapKind::Nil => GoData::Nil,
            MapKind::Struct(shape) if shape.fields.is_empty() => {
                map.get("String").unwrap_or_default().data
            }
            _ => return value,
        },
        // Go's `encoding/json` writes a `[]byte` as Base64.
        GoData::Bytes(bytes) => {
            heap.string(&data_encoding::BASE64.encode(&to_bytes(bytes.text)))
                .data
        }
        GoData::Time(time) => heap.string(&rfc3339(time)).data,
        _ => return value,
    };
    data.at(value.source.derived())
}

/// The text of null, a boolean or a number.
pub(super) fn atom(value: GoValue<'_>) -> String {
    match value.data {
        GoData::Bool(value) => value.to_string(),
        // Go's `encoding/json` uses an exponent only from 1e21 on and below 1e-6.
        GoData::Float(number) if number.abs() >= 1e21 => format!("{number:e}").replace('e', "e+"),
        GoData::Float(number) if number != 0.0 && number.abs() < 1e-6 => format!("{number:e}"),
        GoData::Float(number) => number.to_string(),
        _ => value
            .as_int()
            .map_or_else(|| "null".to_owned(), |number| number.to_string()),
    }
}

pub(super) fn write<'a>(
    heap: &'a Heap,
    out: &mut TextBuilder,
    value: GoValue<'a>,
    style: JsonStyle,
    depth: usize,
) {
    let value = marshal(heap, value);
    let (brackets, members): (_, Vec<_>) = match value.data {
        _ if out.is_full() => return,
        GoData::Str(_) => return string(out, &value.as_text().unwrap_or_default(), style),
        GoData::List(list) => (
            ["[", "]"],
            list.items.iter().map(|item| (None, *item)).collect(),
        ),
        GoData::Map(map) => (
            ["{", "}"],
            map.json_entries()
                .iter()
                .map(|entry| (Some(entry.key_text()), entry.value))
                .collect(),
        ),
        _ => return out.push_from(&atom(value), value.source),
    };
    let new_line = |out: &mut TextBuilder, depth: usize| {
        if style == JsonStyle::Pretty && !members.is_empty() {
            out.push_str(&format!("\n{}", "  ".repeat(depth)));
        }
    };
    out.push_from(brackets[0], value.source);
    for (index, (key, member)) in members.iter().enumerate() {
        out.push_str(if index > 0 { "," } else { "" });
        new_line(out, depth + 1);
        if let Some(key) = key {
            string(out, key, style);
            out.push_str(if style == JsonStyle::Pretty {
                ": "
            } else {
                ":"
            });
        }
        write(heap, out, *member, style, depth + 1);
    }
    new_line(out, depth);
    out.push_from(brackets[1], value.source);
}

pub(super) fn string(out: &mut TextBuilder, text: &TracedText<'_>, style: JsonStyle) {
    out.push_quoted("\"", text, |c| match c {
        '"' | '\\' | '\n' | '\r' | '\t' | '\x08' | '\x0c' => super::format::escape(c),
        '<' | '>' | '&' if style == JsonStyle::Raw => None,
        '<' | '>' | '&' | '\0'..' ' | '\u{2028}' | '\u{2029}' => {
            Some(format!("\\u{:04x}", u32::from(c)))
        }
        _ => raw_byte(c).map(|_| "\\ufffd".to_owned()),
    });
}

/// Converts the values of a chart for its schema.
pub(crate) fn to_serde(value: GoValue<'_>) -> Json {
    match value.data {
        GoData::Bool(value) => value.into(),
        GoData::Float(number) if number.fract() == 0.0 && number.abs() < 9e18 => {
            (number as i64).into()
        }
        GoData::Float(number) => number.into(),
        GoData::Str(text) => text.text.into(),
        GoData::List(list) => list.items.iter().copied().map(to_serde).collect(),
        GoData::Map(map) => map
            .entries()
            .iter()
            .map(|entry| (entry.key, to_serde(entry.value)))
            .collect(),
        _ => value.as_int().into(),
    }
}

/// Checks that the text is one JSON value. Charts print the error, so it has Go's wording.
pub(super) fn validate(text: &str) -> Result<(), String> {
    let Err(error) = serde_json::from_str::<serde::de::IgnoredAny>(text) else {
        return Ok(());
    };
    if error.is_eof() {
        return Err("unexpected end of JSON input".to_owned());
    }
    let line = text
        .split('\n')
        .nth(error.line().saturating_sub(1))
        .unwrap_or_default();
    let found = line
        .as_bytes()
        .get(error.column().saturating_sub(1))
        .map_or('\n', |byte| char::from(*byte));
    let causes = [
        ("trailing characters", "after top-level value"),
        ("key must be", "looking for beginning of object key string"),
        ("expected `:`", "after object key"),
        ("expected `,` or `}`", "after object key:value pair"),
        ("expected `,` or `]`", "after array element"),
        ("expected ident", "in literal"),
    ];
    let cause = causes
        .iter()
        .find(|(start, _)| error.to_string().starts_with(start));
    Err(format!(
        "invalid character {found:?} {}",
        cause.map_or("looking for beginning of value", |(_, cause)| cause)
    ))
}
