//! Passwords that a chart gives to everybody who installs it.

use super::version_label::is_of_helm;
use crate::checks::secrets::names;
use crate::finding::Violation;
use crate::rule::{Anchor, Subject};
use crate::yaml::{Node, base64};

/// What charts, images and their documentation put where a password belongs, in small letters.
const KNOWN: &[&str] = &[
    "123456",
    "12345678",
    "admin",
    "adminadmin",
    "changeit",
    "changeme",
    "changeme123",
    "default",
    "guest",
    "letmein",
    "minio123",
    "minioadmin",
    "mysql",
    "pass",
    "passw0rd",
    "password",
    "password123",
    "postgres",
    "prom-operator",
    "qwerty",
    "root",
    "secret",
    "supersecret",
    "test",
];

pub(super) fn check(subject: &Subject<'_, '_>, out: &mut Vec<Violation>) {
    let Some((_, secret)) = subject.object.filter(|(_, secret)| is_of_helm(secret)) else {
        return;
    };
    for (field, is_encoded) in [("data", true), ("stringData", false)] {
        let values = subject.node.get(field).into_iter().flat_map(Node::entries);
        for value in values {
            let key = value.key_text().unwrap_or_default();
            if names::is_secret(&key) && is_known(&value.text(), is_encoded) {
                let message = format!(
                    "`{key}` of Secret `{}` is a password that everybody tries first",
                    secret.name
                );
                out.push(subject.violation(Anchor::Key(value), message));
            }
        }
    }
}

fn is_known(written: &str, is_encoded: bool) -> bool {
    let text = if is_encoded {
        let bytes = base64(written).unwrap_or_default();
        String::from_utf8_lossy(&bytes).into_owned()
    } else {
        written.to_owned()
    };
    let plain = text.trim().to_lowercase().replace(['-', '_', ' '], "");
    let mut known = KNOWN.iter();
    known.any(|known| known.replace('-', "") == plain)
}
