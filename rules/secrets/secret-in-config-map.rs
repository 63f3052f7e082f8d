//! ConfigMaps that contain secrets.

use seaworthy_engine::{Anchor, ObjectContext};

use super::{assignment, literal, names};

pub(crate) fn check(context: &ObjectContext) {
    for entry in context.node.entries_at("data") {
        let Some(key) = entry.key_text() else {
            continue;
        };
        let raw = entry.raw();
        // Without escapes, the source text can be searched directly.
        if !raw.contains(['\\', '@']) && ![&*key, raw].into_iter().any(names::mentions_secret) {
            continue;
        }
        let Some(text) = entry.as_str() else {
            continue;
        };
        let is_guessable = literal::is_first_guess(&key, &text)
            && names::is_secret(&key)
            && !is_allowed(context, &key);
        if is_guessable || is_secret(context, &key, &text) {
            // An address can consist of several values of a chart, and only one of them is the secret.
            let password = literal::password_in_url(&text).and_then(|password| {
                Some((raw.find(&format!(":{password}@"))? + 1, password.len()))
            });
            let mark = password.map_or(Anchor::Value(entry), |(at, len)| {
                Anchor::part(entry, Some(at), len)
            });
            violation(context, mark, &key);
        } else if let Some((case, what)) = possibly(context, &key, &text) {
            let name = context.name();
            let message = format!("`{key}` of ConfigMap `{name}` {what}");
            context.report(entry, message).case(case).possible();
        } else if text.contains(['\n', '=', ':']) {
            let lines = text
                .lines()
                .filter(|line| names::mentions_secret(line) || line.contains('@'));
            // In source code, a word without quotes is a keyword or a variable.
            let is_source = [".html", ".js", ".lua", ".py", ".rb", ".sql", ".ts"]
                .iter()
                .any(|ending| key.ends_with(ending));
            let lines = lines
                .filter(|line| !is_source || line.contains(['"', '\'']))
                .filter_map(assignment::of);
            let secrets = lines.filter(|line| is_secret(context, line.name, line.value));
            for line in secrets {
                violation(context, line.mark(entry), line.name);
            }
        }
    }
}

/// Returns the case and message for a low-confidence match.
fn possibly(
    context: &ObjectContext,
    key: &str,
    text: &str,
) -> Option<(&'static str, &'static str)> {
    let is_named = names::is_secret(key) && !is_allowed(context, key);
    if is_named && literal::is_dummy(text) || literal::is_dummy_key(text) {
        Some(("to-come", "is a placeholder for a secret"))
    } else if is_named && literal::is_given(text) && !text.contains('\n') {
        Some(("any-value", "is named like a secret"))
    } else {
        None
    }
}

fn violation(context: &ObjectContext, mark: Anchor, key: &str) {
    let name = context.name();
    let message = format!("`{key}` of ConfigMap `{name}` contains a plain-text secret");
    context.report(mark, message).likely();
}

fn is_secret(context: &ObjectContext, name: &str, text: &str) -> bool {
    let is_named = names::is_secret(name)
        && literal::is_secret(text)
        && !(is_code(text)
            || names::is_secret_by_words(text)
            || literal::might_be_reference(name, text));
    let is_url = !text.contains(char::is_whitespace) && literal::password_in_url(text).is_some();
    (is_named || is_url) && !is_allowed(context, name)
}

fn is_allowed(context: &ObjectContext, name: &str) -> bool {
    let mut allowed = context.params.strings("allowed-names");
    allowed.any(|allowed| allowed == name)
}

/// Whether the value is code: a call, an index or a field access.
fn is_code(text: &str) -> bool {
    let is_identifier = |part: &str| {
        part.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_')
            && part
                .bytes()
                .all(|byte| byte.is_ascii_alphanumeric() || byte == b'_')
    };
    text.contains([
        '(', ')', '[', ']', '{', '}', '<', '>', '|', '"', '\'', '`', '\\',
    ]) || text.eq_ignore_ascii_case("case")
        || text.contains('.') && text.split('.').all(is_identifier)
}
