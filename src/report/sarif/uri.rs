//! The address of a file, as RFC 3986 defines it.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::{Value, json};

use crate::report::STDIN;
use crate::value::path::segments;

/// Everything except `/` and the unreserved characters of section 2.3.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'/')
    .remove(b'-')
    .remove(b'.')
    .remove(b'_')
    .remove(b'~');

/// The `artifactLocation` of a path. Standard input becomes `stdin`, because every result needs an address.
pub(super) fn artifact(path: &str) -> Value {
    let (root, rest) = match path.as_bytes() {
        _ if path == STDIN => return json!({"uri": "stdin"}),
        [drive, b':', b'/', ..] if drive.is_ascii_alphabetic() => {
            (format!("file:///{}", &path[..3]), &path[3..])
        }
        [b'/', ..] => ("file:///".to_owned(), path),
        _ => (String::new(), path),
    };
    let names = segments(rest);
    let uri = format!("{root}{}", utf8_percent_encode(&names.join("/"), ESCAPED));
    if root.is_empty() && names.first() != Some(&"..") {
        json!({"uri": uri, "uriBaseId": "%SRCROOT%"})
    } else {
        json!({"uri": uri})
    }
}
