//! Converts `operators.yaml` to Rust: the controller images of each API group, sorted by group.

use std::collections::BTreeMap;

use super::rows::list;

/// Returns the source of the operator table in `src/roles.rs`.
///
/// # Errors
/// If an entry is invalid.
pub(crate) fn rust(text: &str) -> Result<String, String> {
    let groups: BTreeMap<String, Vec<String>> =
        serde_yaml::from_str(text).map_err(|error| format!("operators.yaml: {error}"))?;
    let rows = groups.into_iter().flat_map(|(group, images)| {
        let row = move |image: String| format!("({image:?}, {group:?})");
        images.into_iter().map(row)
    });
    Ok(list("OPERATORS", "(&str, &str)", &rows.collect::<Vec<_>>()))
}
