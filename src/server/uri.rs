//! Converts between paths and `file:` URIs (RFC 8089).

use std::path::{Path, PathBuf};

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

use crate::source::shown;

const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'/')
    .remove(b':')
    .remove(b'-')
    .remove(b'.')
    .remove(b'_')
    .remove(b'~');

/// `None` for other schemes, such as `untitled:` and `git:`.
pub(super) fn to_path(uri: &str) -> Option<PathBuf> {
    let rest = percent_decode_str(uri.strip_prefix("file:")?)
        .decode_utf8()
        .ok()?;
    let local = ["///", "//localhost/"]
        .iter()
        .find_map(|host| rest.strip_prefix(host));
    Some(match local {
        Some(path) if cfg!(windows) => path.into(),
        Some(path) => Path::new("/").join(path),
        None => rest.into_owned().into(),
    })
}

pub(super) fn from_path(path: &Path) -> String {
    // On Windows, resolved paths start with `\\?\`.
    let path = shown(path).replace("//?/UNC/", "//").replace("//?/", "");
    let slashes = path.len() - path.trim_start_matches('/').len();
    let prefix = ["///", "//"].get(slashes).unwrap_or(&"");
    format!("file:{prefix}{}", utf8_percent_encode(&path, ESCAPED))
}
