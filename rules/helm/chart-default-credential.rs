//! Well-known default passwords in charts.

use seaworthy_engine::{Anchor, ObjectContext};
use seaworthy_yaml::base64;

use super::version_label::is_helm_output;
use crate::secrets::names;

/// Common default passwords from charts, images and documentation, in lowercase.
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

pub(crate) fn check(context: &ObjectContext) {
    let secret = context.object;
    if !is_helm_output(secret) {
        return;
    }
    for (field, is_encoded) in [("data", true), ("stringData", false)] {
        for value in context.node.entries_at(field) {
            let key = value.key_text().unwrap_or_default();
            if names::is_secret(&key) && is_known(&value.text(), is_encoded) {
                let name = &secret.name;
                let message =
                    format!("`{key}` of Secret `{name}` is a well-known default password");
                context.report(Anchor::Value(value), message);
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
