//! Detects placeholders, which another tool replaces before Kubernetes sees them.

use std::borrow::Cow;

/// Returns whether the text contains a value that cannot be known from the file: `${VAR}` (Flux, envsubst), `{{ … }}` (templates),
/// uppercase `$VAR` (envsubst), `<placeholder>`, `ENC[…]` (SOPS), a vault reference (`op://`, `ref+vault://`), or `ko://`.
#[must_use]
pub fn is_placeholder(text: &str) -> bool {
    // Fast path: this function is hot, and most texts contain neither character.
    match memchr::memchr2(b'{', b'<', text.as_bytes()) {
        Some(_) if has_delimiters(text, "${", "}") || has_delimiters(text, "{{", "}}") => {
            return true;
        }
        Some(_) if is_angle_placeholder(text) => return true,
        _ => {}
    }
    match text.as_bytes().first() {
        Some(b'E' | b'k' | b'o' | b'r') => {
            let reference = ["ENC[", "op://", "ref+", "ko://", "kurun://"];
            reference.iter().any(|start| text.starts_with(start))
        }
        Some(b'_' | b'@' | b'%') => is_marker(text),
        Some(b'$') => is_variable(text),
        _ => false,
    }
}

/// Like [`is_placeholder`], but only for what a program replaces. `<path:…>` is the syntax of the Argo CD Vault Plugin.
#[must_use]
pub fn is_substituted(text: &str) -> bool {
    is_placeholder(text)
        && (!text.starts_with('<') || text.starts_with("<path:") || text.contains(" | "))
}

/// Returns whether an invalid value looks like a placeholder. In addition to [`is_placeholder`], this matches `$PROJECT`, `$(project)`
/// and words such as `PROJECT_ID` anywhere in the text.
#[must_use]
pub fn looks_like_placeholder(text: &str) -> bool {
    // Fast path for images and for quantities such as `1.5Gi`.
    let is_short = text.len() < SHORTEST_VARIABLE;
    if text
        .bytes()
        .all(|b| matches!(b, b'a'..=b'z' | b'-'..=b':') || is_short && b.is_ascii_uppercase())
    {
        return !is_short && is_placeholder(text);
    }
    // `CRON_TZ=UTC` is a setting.
    let is_word = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '$' | '=');
    let mut words = text.split(|c| !is_word(c));
    is_placeholder(text)
        || has_delimiters(text, "$(", ")")
        || is_braced(text)
        || words.any(is_variable)
}

/// Like [`looks_like_placeholder`], for a file that is known to be a template. It also matches `$name`, `%(name)s` and `web-__NAME__`.
#[must_use]
pub fn might_be_marker(text: &str) -> bool {
    let text = text.trim_matches(['"', '\'']);
    !text.contains('\n')
        && (text.contains(['$', '%', '<']) || text.contains("__") || looks_like_placeholder(text))
}

/// Matches `{Your team}`, but not `{}` or `{"depth": 2}`.
fn is_braced(text: &str) -> bool {
    let inner = text
        .split_once('{')
        .and_then(|(_, rest)| rest.split_once('}'));
    let is_word = |c: char| c.is_alphanumeric() || matches!(c, ' ' | '_' | '-' | '.');
    inner.is_some_and(|(name, _)| !name.is_empty() && name.chars().all(is_word))
}

/// The minimum length of a variable without `$`: `HOSTNAME` is a variable, `API` is not.
const SHORTEST_VARIABLE: usize = 6;

/// `$PROJECT`, `PROJECT_ID`.
fn is_variable(word: &str) -> bool {
    let (name, is_marked) = match word.strip_prefix('$') {
        Some(name) => (name, true),
        None => (
            word,
            word.len() >= SHORTEST_VARIABLE || word.trim_matches('_').contains('_'),
        ),
    };
    let is_capital = |byte: u8| byte.is_ascii_uppercase() || byte.is_ascii_digit() || byte == b'_';
    is_marked && name.starts_with(|c: char| c.is_ascii_uppercase()) && name.bytes().all(is_capital)
}

/// Returns whether a line has template syntax in place of a key or value, which is invalid YAML: `{{ if .Enabled }}`, `name: {{
/// name }}`, `{% for host in hosts %}`, `<#if host??>`, `name: @NAME@`.
#[must_use]
pub fn is_action(line: &str) -> bool {
    let actions = ["{{", "{%", "<%", "<#", "</#"];
    let starts = |text: &str| {
        let text = text.trim_start();
        let value = || text.split_once(" #").map_or(text, |(value, _)| value);
        let is_marked = || text.starts_with('@') && is_marker(value().trim_end());
        actions.iter().any(|action| text.starts_with(action)) || is_marked()
    };
    let line = line.trim_start_matches([' ', '\t', '-']);
    starts(line)
        || line
            .match_indices(": ")
            .any(|(at, _)| starts(&line[at + 2..]))
}

/// Replaces placeholders with their defaults: `${CLASS:=fast}` becomes `fast`.
#[must_use]
pub fn or_default(text: &str) -> Cow<'_, str> {
    let Some((before, rest)) = text.split_once("${") else {
        return text.into();
    };
    let Some((inner, after)) = rest.split_once('}') else {
        return text.into();
    };
    let default = inner.split_once(":=").or_else(|| inner.split_once(":-"));
    match default.filter(|(_, default)| !default.contains('$')) {
        Some((_, default)) => format!("{before}{default}{}", or_default(after)).into(),
        None => text.into(),
    }
}

fn has_delimiters(text: &str, open: &str, close: &str) -> bool {
    text.find(open).is_some_and(|at| text[at..].contains(close))
}

/// `<dataDirHostPath>`, `<<PROJECT>>`, also inside a longer text such as `registry/<team>/app`.
fn is_angle_placeholder(text: &str) -> bool {
    let Some((_, rest)) = text.split_once('<') else {
        return false;
    };
    let Some((name, _)) = rest.trim_start_matches('<').split_once('>') else {
        return false;
    };
    // The Argo CD Vault Plugin has pipes: `< key | base64encode >`.
    let name = name.split_once(" | ").map_or(name, |(key, _)| key.trim());
    !name.is_empty()
        && name.trim() == name
        && name
            .chars()
            .all(|c| c.is_alphanumeric() || "-_ .*+/,:#%()'@".contains(c))
}

/// Matches the markers of ad hoc substitution: `__IMAGE__`, `@@TAG@@`, `@TAG@`.
fn is_marker(text: &str) -> bool {
    ["__", "@@", "%%", "@"].iter().any(|mark| {
        text.strip_prefix(mark)
            .and_then(|rest| rest.strip_suffix(mark))
            .is_some_and(|name| {
                !name.is_empty()
                    && name
                        .bytes()
                        .all(|b| matches!(b, b'A'..=b'Z' | b'0'..=b'9' | b'_'))
            })
    })
}

#[cfg(test)]
mod tests {
    use super::{is_action, is_placeholder, looks_like_placeholder, or_default};

    #[test]
    fn actions() {
        for line in [
            "{{- if .x }}",
            "  - {{ .x }}",
            "name: {{ x }}-web",
            "{% for a in b %}",
            "a:  <%= b %>",
        ] {
            assert!(is_action(line), "{line}");
        }
        for line in [
            "name: web-{{ x }}",
            "name: '{{ x }}'",
            "a: {b: {c: d}}",
            "",
            "- {a: 1}",
        ] {
            assert!(!is_action(line), "{line}");
        }
    }

    #[test]
    fn blanks() {
        for text in [
            "$IMAGE_URL",
            "PROJECT_ID",
            "eu.gcr.io/PROJECT_ID/web:1",
            "gcr.io/$PROJECT/web",
            "$(name).example.com",
            "{Your team}/web",
            "shell-HOSTNAME",
            "<<PROJECT>>",
        ] {
            assert!(looks_like_placeholder(text), "{text}");
        }
        for text in [
            "Web",
            "team/Web:1",
            "web_app",
            "__",
            "$5",
            "RFC",
            "a_B",
            "CRON_TZ=UTC",
            "self.spec == {}",
            "self.spec == {\"depth\": 2}",
        ] {
            assert!(!looks_like_placeholder(text), "{text}");
        }
    }

    #[test]
    fn defaults() {
        for (text, expected) in [
            ("${CLASS:=fast}", "fast"),
            ("${SIZE:-5}${UNIT:=Gi}", "5Gi"),
            ("${CLAIM:-${APP}}", "${CLAIM:-${APP}}"),
            ("${APP}", "${APP}"),
            ("fast", "fast"),
        ] {
            assert_eq!(or_default(text), expected, "{text}");
        }
    }

    #[test]
    fn known_and_unknown() {
        for text in [
            "${TAG:=1}",
            "a:${TAG}",
            "{{ .Values.x }}",
            "<your-bucket>",
            "ENC[AES256_GCM,data:x]",
            "op://vault/item",
            "__IMAGE__",
            "$WEB_HOST",
            "ko://example.com/cmd/web",
        ] {
            assert!(is_placeholder(text), "{text}");
        }
        for text in [
            "1.4.2",
            "$5",
            "$(HOME)",
            "a < b > c!",
            "<>",
            "${",
            "}}",
            "",
            "a__b",
        ] {
            assert!(!is_placeholder(text), "{text}");
        }
    }
}
