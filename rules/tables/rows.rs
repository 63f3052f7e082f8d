//! Rows of a table, as Rust.

use serde_yaml::Value;

/// Returns the source of a `pub(super)` constant list. `of` is the row type.
pub(crate) fn list(name: &str, of: &str, rows: &[String]) -> String {
    let rows = rows.join(",\n");
    format!("pub(super) const {name}: &[{of}] = &[\n{rows}\n];\n")
}

/// Converts `group/Kind` to a tuple.
///
/// # Errors
/// If the name has another format.
pub(crate) fn kind(name: &str) -> Result<String, String> {
    match name.split_once('/') {
        Some((group, kind)) => Ok(format!("({group:?}, {kind:?})")),
        None => Err(format!("invalid kind `{name}`; expected `group/Kind`")),
    }
}

/// Converts a file of `tables/` to a Rust expression, which the compiler then checks against the type of its constant.
///
/// With `type`, each of the `rows` is a struct of that type, and `defaults` fills the fields that a row omits.
pub(crate) fn table(text: &str) -> Result<String, serde_yaml::Error> {
    let file: Value = serde_yaml::from_str(text)?;
    let (Some(name), Some(rows)) = (file["type"].as_str(), file["rows"].as_sequence()) else {
        return Ok(expression(&file["rows"]));
    };
    let rows = rows.iter().map(|row| {
        let mut fields = file["defaults"].as_mapping().cloned().unwrap_or_default();
        fields.extend(row.as_mapping().cloned().unwrap_or_default());
        let fields = fields.iter().map(|(key, value)| {
            let field = key.as_str().unwrap_or_default().replace('-', "_");
            format!("{field}: {}", expression(value))
        });
        format!("{name} {{ {} }}", join(fields))
    });
    Ok(format!("&[{}]", join(rows)))
}

/// A list becomes a slice, a mapping a slice of pairs, and `!Tag` a variant of an enum.
fn expression(value: &Value) -> String {
    let pair = |(key, value)| format!("({}, {})", expression(key), expression(value));
    match value {
        Value::Null => "None".to_owned(),
        Value::Bool(value) => value.to_string(),
        Value::Number(value) => value.to_string(),
        Value::String(text) => format!("{text:?}"),
        Value::Sequence(items) => format!("&[{}]", join(items.iter().map(expression))),
        Value::Mapping(entries) => format!("&[{}]", join(entries.iter().map(pair))),
        Value::Tagged(tagged) => {
            let variant = tagged.tag.to_string().replace('!', "");
            match &tagged.value {
                Value::Sequence(fields) if fields.is_empty() => variant,
                Value::Sequence(fields) => {
                    format!("{variant}({})", join(fields.iter().map(expression)))
                }
                field => format!("{variant}({})", expression(field)),
            }
        }
    }
}

fn join(items: impl Iterator<Item = String>) -> String {
    items.collect::<Vec<_>>().join(", ")
}
