//! Converts `peers.table` to Rust: the opt-in checks of other linters.

use std::collections::BTreeMap;

/// The entry for one linter or standard.
#[derive(serde::Deserialize)]
#[serde(deny_unknown_fields)]
struct Peer {
    name: String,
    #[serde(default)]
    off: Vec<String>,
    #[serde(default)]
    without: Vec<Without>,
}

/// Checks without an equivalent rule, and the reason.
#[derive(serde::Deserialize)]
#[serde(deny_unknown_fields)]
struct Without {
    because: String,
    ids: Vec<String>,
}

/// Returns the source that `rules/peers.rs` includes: each linter's key, name and opt-in checks.
///
/// # Errors
/// If the file is invalid, or a reason lists no check.
pub(crate) fn rust(text: &str) -> Result<String, String> {
    let peers: BTreeMap<String, Peer> =
        serde_yaml::from_str(text).map_err(|error| format!("peers.yaml: {error}"))?;
    let mut rows = Vec::new();
    for (key, peer) in peers {
        if let Some(empty) = peer.without.iter().find(|without| without.ids.is_empty()) {
            return Err(format!(
                "peers.yaml: `{key}`: no checks for the reason `{}`",
                empty.because
            ));
        }
        rows.push(format!("({key:?}, {:?}, &{:?})", peer.name, peer.off));
    }
    Ok(format!("&[{}]", rows.join(",\n")))
}
