//! Paths with `/` between their names, resolved without a file system.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

/// Everything except `/` and the unreserved characters of RFC 3986, section 2.3.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'/')
    .remove(b'-')
    .remove(b'.')
    .remove(b'_')
    .remove(b'~');

/// The path without empty, `.` and `..` segments, as Go's `path.Clean` does; `/` for the root.
#[must_use]
pub fn clean(path: &str) -> String {
    let has = |part| memchr::memmem::find(path.as_bytes(), part).is_some();
    // Most paths are already clean.
    if path.len() > 1 && path.starts_with('/') && !path.ends_with('/') && !has(b"//") && !has(b"/.")
    {
        return path.to_owned();
    }
    let mut names = segments(path);
    names.retain(|name| *name != "..");
    format!("/{}", names.join("/"))
}

/// The names of a path, with `.` and `..` resolved. A `..` remains only at the start.
#[must_use]
pub fn segments(path: &str) -> Vec<&str> {
    let mut kept = Vec::new();
    for name in path.split('/').filter(|name| !matches!(*name, "" | ".")) {
        if name != ".." || kept.pop_if(|last| *last != "..").is_none() {
            kept.push(name);
        }
    }
    kept
}

/// Resolves `path` from a directory of the project; `None` if it leaves the project.
#[must_use]
pub fn join(directory: &str, path: &str) -> Option<String> {
    let joined = [directory, path].join("/");
    let names = segments(&joined);
    (names.first() != Some(&"..")).then(|| names.join("/"))
}

/// Returns whether the cleaned `path` is `directory` or is inside it.
#[must_use]
pub fn is_at_or_below(path: &str, directory: &str) -> bool {
    let directory = directory.trim_end_matches('/');
    path.strip_prefix(directory)
        .is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// The text after the last `/`.
#[must_use]
pub fn base_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

/// Encodes a path for a URI.
#[must_use]
pub fn percent_encode(path: &str) -> String {
    utf8_percent_encode(path, ESCAPED).to_string()
}

/// Decodes the path of a URI; `None` if the result is not UTF-8.
#[must_use]
pub fn percent_decode(path: &str) -> Option<String> {
    Some(percent_decode_str(path).decode_utf8().ok()?.into_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cleaned() {
        for (path, expected) in [
            ("/etc/../etc//x/.", "/etc/x"),
            ("/", "/"),
            ("", "/"),
            ("/a/b/../../..", "/"),
        ] {
            assert_eq!(clean(path), expected);
        }
    }

    #[test]
    fn below() {
        assert!(is_at_or_below("/etc", "/etc"));
        assert!(is_at_or_below("/etc/x", "/etc/"));
        assert!(is_at_or_below("/anything", "/"));
        assert!(!is_at_or_below("/etcetera", "/etc"));
    }
}
