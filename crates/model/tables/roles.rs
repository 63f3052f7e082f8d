//! Converts `roles.yaml` to Rust: sorted lists of images, charts and kinds, each with its role.

use std::collections::BTreeMap;

use super::rows::{list, variant};

/// The images, charts and kinds that identify a role.
#[derive(Default, serde::Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Signs {
    images: Vec<String>,
    charts: Vec<String>,
    kinds: Vec<String>,
}

/// Returns the source that `src/roles.rs` includes. Images are keyed by their last segment; patterns with `*` are
/// separate.
///
/// # Errors
/// If an entry is invalid.
pub(crate) fn rust(text: &str) -> Result<String, String> {
    let roles: BTreeMap<String, Signs> =
        serde_yaml::from_str(text).map_err(|error| format!("roles.yaml: {error}"))?;
    let (mut images, mut charts, mut kinds) = (Vec::new(), Vec::new(), Vec::new());
    let names = roles.keys();
    let names = names.map(|name| format!("({name:?}, WorkloadRole::{})", variant(name)));
    let names: Vec<_> = names.collect();
    for (name, signs) in roles {
        let role = format!("WorkloadRole::{}", variant(&name));
        let row = |sign: String| format!("({sign:?}, {role})");
        images.extend(signs.images.into_iter().map(|image| {
            let last = image.rsplit('/').next().unwrap_or_default();
            format!("({last:?}, {image:?}, {role})")
        }));
        charts.extend(signs.charts.into_iter().map(row));
        kinds.extend(signs.kinds.into_iter().map(row));
    }
    for rows in [&mut images, &mut charts, &mut kinds] {
        rows.sort();
    }
    let (open, exact): (Vec<_>, Vec<_>) = images
        .into_iter()
        .partition(|row: &String| row.contains('*'));
    let (by_image, by_name) = ("(&str, &str, WorkloadRole)", "(&str, WorkloadRole)");
    Ok(list("IMAGES", by_image, &exact)
        + &list("OPEN_IMAGES", by_image, &open)
        + &list("CHARTS", by_name, &charts)
        + &list("KINDS", by_name, &kinds)
        + &list("NAMES", by_name, &names))
}
