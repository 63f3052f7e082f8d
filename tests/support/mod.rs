//! Shared test helpers.

use std::path::PathBuf;

/// Returns a directory of external test data, or prints a note and returns `None` if it is missing.
///
/// `SEAWORTHY_SHARED` sets the parent directory. The default is `../shared`.
#[expect(clippy::print_stderr, reason = "says that it skips")]
pub(crate) fn shared(name: &str) -> Option<PathBuf> {
    let root = std::env::var_os("SEAWORTHY_SHARED")
        .map_or_else(|| PathBuf::from("../shared"), PathBuf::from);
    let path = root.join(name);
    if path.exists() {
        return Some(path);
    }
    eprintln!("skipped: {} is not here", path.display());
    None
}
