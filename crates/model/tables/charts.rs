//! Converts `charts.yaml` to Rust, sorted by chart name.

use std::collections::BTreeMap;

use super::rows::list;

/// The known values of a chart.
#[derive(Default, serde::Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Chart {
    hosts: Vec<String>,
    backups: Vec<String>,
    defines: Vec<String>,
}

/// Returns the source that `src/release.rs` includes.
///
/// # Errors
/// If an entry is invalid.
pub(crate) fn rust(text: &str) -> Result<String, String> {
    let charts: BTreeMap<String, Chart> =
        serde_yaml::from_str(text).map_err(|error| format!("charts.yaml: {error}"))?;
    let rows = |pointers: fn(&Chart) -> &Vec<String>| {
        let said = charts
            .iter()
            .filter(|(_, chart)| !pointers(chart).is_empty());
        let row = |(name, chart)| format!("({name:?}, &{:?})", pointers(chart));
        said.map(row).collect::<Vec<_>>()
    };
    let row = "(&str, &[&str])";
    Ok(list("HOSTS", row, &rows(|chart| &chart.hosts))
        + &list("BACKUPS", row, &rows(|chart| &chart.backups))
        + &list("DEFINES", row, &rows(|chart| &chart.defines)))
}
