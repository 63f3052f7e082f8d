//! Converts `retired.table` to Rust: one list per topic, sorted by name.

use std::collections::BTreeMap;

/// One row of the table. The comment at the top of the file describes the fields.
#[derive(serde::Deserialize)]
#[serde(deny_unknown_fields)]
struct Row {
    name: String,
    deprecated: Option<String>,
    removed: Option<String>,
    #[serde(default, rename = "use")]
    instead: String,
    #[serde(default)]
    driver: String,
    #[serde(default)]
    provisioner: String,
    source: String,
}

/// Returns the source that `rules/deprecation/retired.rs` includes.
///
/// # Errors
/// If a row is invalid or has no source.
pub(crate) fn rust(text: &str) -> Result<String, String> {
    let table: BTreeMap<String, Vec<Row>> =
        serde_yaml::from_str(text).map_err(|error| format!("retired.yaml: {error}"))?;
    let mut out = String::new();
    for (topic, mut rows) in table {
        rows.sort_by(|left, right| left.name.cmp(&right.name));
        let rows = rows.iter().map(|row| {
            rust_of(row).ok_or_else(|| format!("retired.yaml: invalid row `{}`", row.name))
        });
        let rows = rows.collect::<Result<String, _>>()?;
        let name = topic.to_uppercase().replace('-', "_");
        out.push_str(&format!(
            "pub(super) static {name}: &[Retired] = &[\n{rows}];\n"
        ));
    }
    Ok(out)
}

fn rust_of(row: &Row) -> Option<String> {
    if !row.source.starts_with("https://") {
        return None;
    }
    let (deprecated, removed) = (optional(&row.deprecated)?, optional(&row.removed)?);
    let Row {
        name,
        instead,
        driver,
        provisioner,
        ..
    } = row;
    Some(format!(
        "Retired {{ name: {name:?}, deprecated: {deprecated}, removed: {removed}, instead: {instead:?}, driver: {driver:?}, provisioner: {provisioner:?} }},\n"
    ))
}

/// Converts an optional version to a Rust expression.
fn optional(version: &Option<String>) -> Option<String> {
    match version {
        Some(version) => Some(format!("Some({})", version_of(version)?)),
        None => Some("None".to_owned()),
    }
}

fn version_of(text: &str) -> Option<String> {
    let (major, minor) = text.split_once('.')?;
    let (major, minor): (u16, u16) = (major.parse().ok()?, minor.parse().ok()?);
    Some(format!("Version {{ major: {major}, minor: {minor} }}"))
}
