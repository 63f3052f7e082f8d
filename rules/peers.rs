//! The check IDs of other linters, which work wherever a rule ID does.

use seaworthy_engine::RuleFile;

use super::embedded;

/// The key, the name and the opt-in checks of each linter and standard in `tables/peers.table`.
pub const PEERS: &[(&str, &str, &[&str])] = include!(concat!(env!("OUT_DIR"), "/peers.rs"));

/// Whether a rule lists `id` under `peers`, in any letter case. The ID of a built-in rule never counts: it means only that rule.
#[must_use]
pub fn has_peer_id(file: &RuleFile, id: &str) -> bool {
    // It runs for every rule and selector, and most IDs are not those of Trivy.
    let canonical = id.starts_with(['A', 'K']).then(|| canonical_peer_id(id));
    let canonical = canonical.as_deref().unwrap_or(id);
    let mut peers = file.peers.values().flatten();
    peers.any(|peer| peer.eq_ignore_ascii_case(canonical)) && !embedded::has(id)
}

/// Returns an ID as `peers` spells it. Trivy also writes `KSV-0014` as `AVD-KSV-0014` and `KSV014`.
#[must_use]
pub fn canonical_peer_id(id: &str) -> String {
    match id.trim_start_matches("AVD-").split_at_checked(3) {
        Some((family @ ("KSV" | "KCV"), number)) => {
            format!("{family}-{:0>4}", number.trim_start_matches('-'))
        }
        _ => id.to_owned(),
    }
}
