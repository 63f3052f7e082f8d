//! Converts `kubernetes-releases.yaml` to Rust: minor versions with their end-of-life dates.

use std::collections::BTreeMap;

/// Returns the source that `src/table.rs` includes.
///
/// # Errors
/// If a version is invalid.
pub(crate) fn rust(text: &str) -> Result<String, String> {
    let releases: BTreeMap<String, String> =
        serde_yaml::from_str(text).map_err(|error| format!("kubernetes-releases.yaml: {error}"))?;
    let row = |(version, day): (String, String)| {
        let minor = version
            .strip_prefix("1.")
            .and_then(|minor| minor.parse::<u16>().ok());
        let minor =
            minor.ok_or_else(|| format!("kubernetes-releases.yaml: `{version}` is not 1.x"))?;
        Ok(format!("({minor}, {day:?})"))
    };
    let rows = releases
        .into_iter()
        .map(row)
        .collect::<Result<Vec<_>, String>>()?;
    Ok(format!(
        "{}/// Each minor version of Kubernetes 1.x, with the day on which its support ends.\n\
         pub const END_OF_LIFE: &[(u16, &str)] = &[{}];\n",
        versions(text)?,
        rows.join(", ")
    ))
}

/// `OLDEST` and `NEWEST`: the first and the last release of the table.
fn versions(text: &str) -> Result<String, String> {
    let minor = |line: &str| line.strip_prefix("\"1.")?.split('"').next()?.parse().ok();
    let minors: Vec<u8> = text.lines().filter_map(minor).collect();
    let [oldest, .., newest] = minors[..] else {
        return Err("kubernetes-releases.yaml lists no releases".to_owned());
    };
    Ok(format!(
        "/// The first supported minor version of Kubernetes 1.x.\npub const OLDEST: u8 = {oldest};\n\
         /// The latest one.\npub const NEWEST: u8 = {newest};\n"
    ))
}
