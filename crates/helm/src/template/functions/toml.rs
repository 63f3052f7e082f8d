//! TOML, written as `github.com/BurntSushi/toml` writes it.

use toml::de::{DeTable, DeValue};

use super::{
    Call, CallResult, Dialect, Function, GoData, GoMapEntry, GoValue, ListKind, MapKind,
    TextBuilder, format, function, json,
};

pub(super) const ALL: &[Function] = &[
    // Helm's `toToml` returns the error message as its result.
    function("toToml", "d", |c| {
        encode(c).or_else(|error| {
            if c.args[0].is_nil() {
                Err(error)
            } else {
                c.ok_str(error)
            }
        })
    }),
    function("mustToToml", "d", encode).only_in(Dialect::Helm4),
    function("fromToml", "s", |c| {
        match DeTable::parse(if c.heap.spend(16 * c.str(0).len()) {
            c.str(0)
        } else {
            ""
        }) {
            Ok(table) => decode(c, &DeValue::Table(table.into_inner())),
            Err(error) => super::encoding::error_map(c, &format!("toml: {}", error.message())),
        }
    }),
];

fn decode<'a>(c: &Call<'_, 'a>, value: &DeValue<'_>) -> CallResult<'a> {
    match value {
        DeValue::String(text) => c.ok_str(text),
        DeValue::Integer(number) => c.ok(GoData::Int64(
            i64::from_str_radix(number.as_str(), number.radix()).unwrap_or_default(),
        )),
        DeValue::Float(number) => c.ok(GoData::Float(number.as_str().parse().unwrap_or_default())),
        DeValue::Boolean(value) => c.ok_bool(*value),
        DeValue::Datetime(time) => c.ok_str(time.to_string()),
        DeValue::Array(items) => c.ok_list(
            ListKind::Any,
            items.iter().flat_map(|item| decode(c, item.get_ref())),
        ),
        DeValue::Table(table) => {
            let entries = table.iter().flat_map(|(key, value)| {
                decode(c, value.get_ref())
                    .map(|value| GoMapEntry::new(c.heap.alloc_str(key.get_ref()), value))
            });
            c.ok_map(MapKind::Any, entries)
        }
    }
}

fn encode<'a>(c: &Call<'_, 'a>) -> CallResult<'a> {
    let mut out = TextBuilder::default();
    match c.args[0] {
        value if value.as_map().is_some() => table(c, &mut out, value, "", 0)?,
        value => inline(c, &mut out, value)?,
    }
    Ok(c.heap.text(&out))
}

/// Whether it is written under headers: a table, or a list of tables.
fn has_header(value: GoValue<'_>) -> bool {
    value.as_map().is_some()
        || value.is_true()
            && value
                .as_list()
                .is_some_and(|items| items.iter().all(|item| item.as_map().is_some()))
}

/// The keys as TOML writes them, with the values that are not nil. Tables come last.
fn members(value: GoValue<'_>) -> Vec<(String, GoValue<'_>)> {
    let mut entries = value.as_map().map(|map| map.snapshot()).unwrap_or_default();
    entries.retain(|entry| !entry.value.is_nil());
    entries.sort_by_cached_key(|entry| has_header(entry.value));
    let is_bare = |key: &str| {
        !key.is_empty()
            && key
                .bytes()
                .all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte))
    };
    let key = |key: &str| {
        if is_bare(key) {
            key.to_owned()
        } else {
            serde_json::Value::from(key).to_string()
        }
    };
    entries
        .iter()
        .map(|entry| (key(entry.key), entry.value))
        .collect()
}

fn table<'a>(
    c: &Call<'_, 'a>,
    out: &mut TextBuilder,
    value: GoValue<'a>,
    prefix: &str,
    depth: usize,
) -> Result<(), String> {
    let indent = "  ".repeat(depth);
    for (key, value) in members(value) {
        if !has_header(value) {
            out.push_str(&format!("{indent}{key} = "));
            inline(c, out, value)?;
            out.push_str("\n");
            continue;
        }
        let is_list = value.as_list().is_some();
        for item in value
            .as_list()
            .unwrap_or(&[value])
            .iter()
            .take_while(|_| c.heap.spend(prefix.len() + key.len()))
        {
            let gap = if (is_list || depth == 0) && !out.text.is_empty() {
                "\n"
            } else {
                ""
            };
            let [open, close] = if is_list { ["[[", "]]"] } else { ["[", "]"] };
            out.push_str(&format!("{gap}{indent}{open}{prefix}{key}{close}\n"));
            table(c, out, *item, &format!("{prefix}{key}."), depth + 1)?;
        }
    }
    Ok(())
}

fn inline<'a>(c: &Call<'_, 'a>, out: &mut TextBuilder, value: GoValue<'a>) -> Result<(), String> {
    match value.data {
        GoData::Nil => return Err("toml: cannot encode array with nil element".to_owned()),
        GoData::Float(number) => {
            let text = format::shortest(number, 6);
            out.push_from(
                &if text.contains(['.', 'e']) {
                    text
                } else {
                    text + ".0"
                },
                value.source,
            );
        }
        GoData::List(list) => {
            out.push_str("[");
            for (index, item) in list.items.iter().enumerate() {
                out.push_str(if index > 0 { ", " } else { "" });
                inline(c, out, *item)?;
            }
            out.push_str("]");
        }
        GoData::Map(_) => {
            out.push_str("{");
            for (index, (key, member)) in members(value).into_iter().enumerate() {
                out.push_str(&format!("{}{key} = ", if index > 0 { ", " } else { "" }));
                inline(c, out, member)?;
            }
            out.push_str("}");
        }
        _ => json::write(c.heap, out, value, json::JsonStyle::Raw, 0),
    }
    Ok(())
}
