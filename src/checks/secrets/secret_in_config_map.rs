//! ConfigMaps that hold what belongs into a Secret.

use super::{assignment, literal, names};
use crate::finding::{Confidence, Violation};
use crate::rule::{Anchor, Subject};
use crate::yaml::Node;

pub(super) fn check(subject: &Subject<'_, '_>, out: &mut Vec<Violation>) {
    let data = subject.node.get("data").into_iter().flat_map(Node::entries);
    for entry in data {
        let Some(key) = entry.key_text() else {
            continue;
        };
        let raw = entry.raw();
        // Without an escape, what is read there stands there.
        if !raw.contains('\\') && ![&*key, raw].into_iter().any(names::mentions_secret) {
            continue;
        }
        let Some(text) = entry.as_str() else {
            continue;
        };
        if is_secret(subject, &key, &text) {
            out.push(violation(subject, Anchor::Value(entry), &key));
        } else if let Some((case, what)) = possibly(subject, &key, &text) {
            let name = subject.name();
            let message = format!("`{key}` of ConfigMap `{name}` {what}");
            out.push(Violation {
                case: Some(case.into()),
                confidence: Confidence::Possible,
                ..subject.violation(Anchor::Value(entry), message)
            });
        } else if text.contains(['\n', '=', ':']) {
            let lines = text.lines().filter(|line| names::mentions_secret(line));
            let lines = lines.filter_map(assignment::of);
            let secrets = lines.filter(|line| is_secret(subject, line.name, line.value));
            out.extend(secrets.map(|line| violation(subject, line.mark(entry), line.name)));
        }
    }
}

/// What a key may be that holds no secret at first sight: the case, and the words for it.
fn possibly(
    subject: &Subject<'_, '_>,
    key: &str,
    text: &str,
) -> Option<(&'static str, &'static str)> {
    let is_named = names::is_secret(key) && !is_allowed(subject, key);
    if is_named && literal::is_to_come(text) || literal::is_key_to_come(text) {
        Some(("to-come", "is where a secret is to be put in"))
    } else if is_named && literal::is_given(text) && !text.contains('\n') {
        Some(("any-value", "has the name of a secret, and a value"))
    } else {
        None
    }
}

fn violation<'t>(subject: &Subject<'_, 't>, mark: Anchor<'_, 't>, key: &str) -> Violation {
    let name = subject.name();
    let message = format!("`{key}` of ConfigMap `{name}` holds its secret in plain text");
    Violation {
        confidence: Confidence::Likely,
        ..subject.violation(mark, message)
    }
}

fn is_secret(subject: &Subject<'_, '_>, name: &str, text: &str) -> bool {
    names::is_secret(name)
        && literal::is_secret(text)
        && !(is_code(text) || names::is_secret_by_words(text) || literal::may_say_where(name, text))
        && !is_allowed(subject, name)
}

fn is_allowed(subject: &Subject<'_, '_>, name: &str) -> bool {
    let mut allowed = subject.params.strings("allowed-names");
    allowed.any(|allowed| allowed == name)
}

/// Whether a program would compute the value: a call, an index, a field of something.
fn is_code(text: &str) -> bool {
    let is_identifier = |part: &str| {
        part.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_')
            && part
                .bytes()
                .all(|byte| byte.is_ascii_alphanumeric() || byte == b'_')
    };
    text.contains([
        '(', ')', '[', ']', '{', '}', '<', '>', '|', '"', '\'', '`', '\\',
    ]) || text.contains('.') && text.split('.').all(is_identifier)
}
