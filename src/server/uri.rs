//! Converts between paths and `file:` URIs (RFC 8089).

use std::path::{Path, PathBuf};

use seaworthy_base::value::path::{percent_decode, percent_encode};
use seaworthy_project::source::shown;

/// `None` for other schemes, such as `untitled:` and `git:`.
pub(super) fn to_path(uri: &str) -> Option<PathBuf> {
    let rest = percent_decode(uri.strip_prefix("file:")?)?;
    let local = ["///", "//localhost/"]
        .iter()
        .find_map(|host| rest.strip_prefix(host));
    Some(match local {
        Some(path) if cfg!(windows) => path.into(),
        Some(path) => Path::new("/").join(path),
        None => rest.into(),
    })
}

pub(super) fn from_path(path: &Path) -> String {
    // On Windows, resolved paths start with `\\?\`.
    let path = shown(path).replace("//?/UNC/", "//").replace("//?/", "");
    let slashes = path.len() - path.trim_start_matches('/').len();
    let prefix = ["///", "//"].get(slashes).unwrap_or(&"");
    format!("file:{prefix}{}", percent_encode(&path).replace("%3A", ":"))
}
