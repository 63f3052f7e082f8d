//! Formats paths for reports.

use std::fmt::Write as _;
use std::path::{Component, MAIN_SEPARATOR, Path, PathBuf};

/// Without `.` segments and doubled separators. `..` stays: it may lead out of a link.
pub(super) fn clean(path: &Path) -> PathBuf {
    let clean: PathBuf = path
        .components()
        .filter(|part| *part != Component::CurDir)
        .collect();
    if clean.as_os_str().is_empty() {
        return PathBuf::from(".");
    }
    clean
}

/// For display and sorting: `/` between segments, no leading `./`, and `\xDF` for a byte that is not UTF-8, so that two
/// files do not look alike.
#[must_use]
pub fn shown(path: &Path) -> String {
    let mut shown = String::with_capacity(path.as_os_str().len());
    for chunk in path.as_os_str().as_encoded_bytes().utf8_chunks() {
        shown.push_str(chunk.valid());
        for byte in chunk.invalid() {
            // Writing to a string cannot fail.
            let _ = write!(shown, "\\x{byte:02X}");
        }
    }
    if MAIN_SEPARATOR != '/' {
        shown = shown.replace(MAIN_SEPARATOR, "/");
    }
    match shown.strip_prefix("./") {
        Some(rest) => rest.to_owned(),
        None => shown,
    }
}

/// Whether the name ends in one of these extensions, in any case.
pub(super) fn has_extension(path: impl AsRef<Path>, extensions: &[&str]) -> bool {
    path.as_ref().extension().is_some_and(|own| {
        extensions
            .iter()
            .any(|extension| own.eq_ignore_ascii_case(extension))
    })
}

/// The directory of a displayed path; `.` for a bare name.
pub(super) fn directory_of(shown: &str) -> &str {
    match shown.rsplit_once('/') {
        Some(("", _)) => "/",
        Some((directory, _)) => directory,
        None => ".",
    }
}

/// The path with its `..` resolved by name alone.
pub(super) fn lexical(path: &Path) -> PathBuf {
    let mut lexical = PathBuf::new();
    for part in path.components() {
        match part {
            Component::ParentDir => {
                lexical.pop();
            }
            Component::CurDir => {}
            other => lexical.push(other),
        }
    }
    lexical
}

/// Returns `file` relative to `current`.
#[must_use]
pub fn relative_path(current: &Path, file: &Path) -> PathBuf {
    let mut up = PathBuf::new();
    for directory in current.ancestors() {
        if let Ok(rest) = file.strip_prefix(directory) {
            return up.join(rest);
        }
        up.push("..");
    }
    file.to_owned()
}
