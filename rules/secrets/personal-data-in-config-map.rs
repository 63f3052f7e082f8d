//! ConfigMaps with personal data.

use seaworthy_base::value::placeholder;
use seaworthy_engine::{Anchor, ObjectContext};

use super::{assignment, names};

pub(crate) fn check(context: &ObjectContext) {
    for entry in context.node.entries_at("data") {
        let (Some(key), Some(text)) = (entry.key_text(), entry.as_str()) else {
            continue;
        };
        if let Some(what) = what(&key, &text) {
            violation(context, Anchor::Value(entry), &key, what);
            continue;
        }
        let lines = text
            .lines()
            .filter_map(assignment::of)
            .filter_map(|line| Some((what(line.name, line.value)?, line)));
        for (what, line) in lines {
            violation(context, line.mark(entry), line.name, what);
        }
    }
}

fn violation(context: &ObjectContext, mark: Anchor, key: &str, what: &str) {
    let name = context.name();
    let message = format!("`{key}` of ConfigMap `{name}` contains {what}");
    context.report(mark, message).likely();
}

/// Classifies personal data by its format or name.
fn what(name: &str, value: &str) -> Option<&'static str> {
    let words = names::split_words(name);
    let last = words.last().map(String::as_str);
    let value = value.trim();
    if value.is_empty() || placeholder::is_placeholder(value) || value.starts_with('$') {
        return None;
    }
    // Numbers are often grouped with spaces.
    let number = value.replace(' ', "");
    match last {
        _ if is_mail_address(value) => Some("an email address"),
        _ if is_iban(&number) => Some("a bank account number"),
        Some("phone" | "telephone" | "mobile") if is_phone_number(&number) => {
            Some("a phone number")
        }
        _ => None,
    }
}

/// Words in role and service mailboxes, including those of RFC 2142.
const ROLES: &[&str] = &[
    "abuse",
    "admin",
    "admins",
    "alert",
    "alerts",
    "billing",
    "contact",
    "devops",
    "git",
    "hostmaster",
    "info",
    "infra",
    "mailer",
    "monitoring",
    "noc",
    "noreply",
    "office",
    "oncall",
    "ops",
    "platform",
    "postmaster",
    "reply",
    "root",
    "sales",
    "security",
    "service",
    "sre",
    "support",
    "team",
    "webmaster",
];

/// Matches `jane.doe@company.com`, but not example, role or service addresses.
fn is_mail_address(text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    let Some((user, host)) = text.split_once('@') else {
        return false;
    };
    let is_part = |part: &str| {
        !part.is_empty()
            && part.bytes().all(|byte| {
                byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'-' | b'_' | b'+')
            })
    };
    let ending = host.rsplit('.').next().unwrap_or_default();
    let is_example = text.contains("example")
        || matches!(ending, "local" | "test" | "invalid" | "svc" | "internal");
    let mut words = user.split(['.', '-', '_', '+']);
    let is_role = words.any(|word| ROLES.contains(&word));
    is_part(user)
        && is_part(host)
        && host.contains('.')
        && ending.len() >= 2
        && ending.bytes().all(|byte| byte.is_ascii_alphabetic())
        && !is_example
        && !is_role
}

/// ISO 13616: move the first four characters to the end and convert letters to numbers. The result modulo 97 must be 1.
fn is_iban(text: &str) -> bool {
    let bytes = text.as_bytes();
    if !(15..=34).contains(&bytes.len())
        || !bytes
            .iter()
            .all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit())
        || !bytes[..2].iter().all(u8::is_ascii_uppercase)
        || !bytes[2..4].iter().all(u8::is_ascii_digit)
    {
        return false;
    }
    let turned = bytes[4..].iter().chain(&bytes[..4]);
    let rest = turned.fold(0_u32, |rest, byte| match byte {
        b'0'..=b'9' => (rest * 10 + u32::from(byte - b'0')) % 97,
        letter => (rest * 100 + u32::from(letter - b'A') + 10) % 97,
    });
    rest == 1
}

fn is_phone_number(text: &str) -> bool {
    let digits = text.bytes().filter(u8::is_ascii_digit).count();
    (7..=15).contains(&digits)
        && text
            .bytes()
            .all(|byte| byte.is_ascii_digit() || matches!(byte, b'+' | b'-' | b'/' | b'(' | b')'))
}
