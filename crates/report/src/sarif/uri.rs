//! The address of a file, as RFC 3986 defines it.

use seaworthy_base::value::path::{percent_encode, segments};
use serde_json::{Value, json};

use crate::STDIN;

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
    let uri = root.clone() + &percent_encode(&names.join("/"));
    if root.is_empty() && names.first() != Some(&"..") {
        json!({"uri": uri, "uriBaseId": "%SRCROOT%"})
    } else {
        json!({"uri": uri})
    }
}
