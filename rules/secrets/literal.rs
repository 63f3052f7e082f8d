//! Distinguishes literal secrets from references, options and placeholders.

use seaworthy_base::value::placeholder;

use super::{names, shape};

/// Common option values.
pub(super) const CHOICES: &[&str] = &[
    "generate", "ignore", "always", "auto", "basic", "compat", "default", "disabled", "enabled",
    "false", "files", "never", "no", "none", "null", "off", "on", "optional", "required", "true",
    "yes", "bcrypt", "bearer", "cookie", "header", "jwt", "ldap", "oauth", "oauth2", "oidc",
    "opaque", "plain",
];

/// Dummy values for secrets that are required but unused.
const UNUSED: &[&str] = &[
    "empty",
    "n/a",
    "nil",
    "nothing",
    "ultrasecretkey",
    "ignored",
    "local",
    "changeit",
    "not-needed",
    "not-used",
    "notset",
    "notused",
    "sk-no-key",
    "unused",
    "user_provided",
];

/// Types of a field, in schemas that are kept in a ConfigMap.
const TYPES: &[&str] = &[
    "any", "bool", "boolean", "bytes", "char", "int", "integer", "keyword", "number", "object",
    "password", "secret", "str", "string", "text", "token", "varchar",
];

/// Prefixes of references to a secret.
const REFERENCES: &[&str] = &[
    "!",
    "/",
    "./",
    "../",
    "~",
    "$",
    "%",
    "@",
    "*",
    "{",
    "[",
    "(",
    "<",
    "arn:",
    "aws-sm:",
    "awssm:",
    "env:",
    "ext:",
    "os.environ",
    "pullsecret:",
    "secret:",
    "file:",
    "gcpsm:",
    "keyring:",
    "projects/",
    "sm:",
    "ssm:",
    "vault:",
];

/// The placeholder words.
const DUMMY_VALUES: &[&str] = &[
    "dummy",
    "fake",
    "fixme",
    "insert",
    "placeholder",
    "redacted",
    "replace",
    "todo",
    "your",
    "xxx",
    "***",
    "...",
];

/// Endings of files that contain a secret.
const FILE_ENDINGS: &[&str] = &[".crt", ".json", ".key", ".p12", ".pem", ".txt"];

/// Whether the text is a password that attackers try first. In a configuration file, these can be types or numbers.
pub(super) fn is_first_guess(name: &str, text: &str) -> bool {
    let guesses = [
        "1234", "12345", "123456", "12345678", "admin", "guest", "password", "root", "secret",
    ];
    guesses.contains(&text) && name.to_ascii_lowercase().contains("pass")
}

/// The password of a URL such as `postgres://user:password@host`.
pub(super) fn password_in_url(text: &str) -> Option<&str> {
    let (_, rest) = text.split_once("://")?;
    let (credentials, _) = rest.split(['/', ' ', '\n', '"']).next()?.rsplit_once('@')?;
    let (user, password) = credentials.split_once(':')?;
    let is_variable =
        credentials.contains(['{', '<']) || password.contains('$') || password == "PASSWORD";
    let is_sample = matches!(user, "user" | "username") && password.starts_with("pass");
    (!is_variable && !is_sample && (is_secret(password) || is_first_guess("password", password)))
        .then_some(password)
}

/// Whether the text might be a secret. `credential-literal` reports known formats.
pub(super) fn is_secret(text: &str) -> bool {
    let text = text.trim();
    let lower = text.to_ascii_lowercase();
    text.len() >= 3
        && is_given(text)
        && !TYPES.contains(&&*lower)
        && !DUMMY_VALUES.iter().any(|word| lower.contains(word))
        && ![
            "+age:",
            "llama",
            "no-key",
            "noauth",
            "no-auth",
            "dontcare",
            "throwaway",
            "nokey",
            "not-",
            "optional",
            "required",
            "unused",
        ]
        .iter()
        .any(|word| lower.contains(word))
        && !is_number_or_duration(&lower)
        && !is_list_of_settings(text)
        && !FILE_ENDINGS.iter().any(|ending| lower.ends_with(ending))
        && !text.contains(char::is_whitespace)
        && shape::find(text).is_none()
}

/// Whether the text is a literal value, not a reference, option or placeholder.
pub(super) fn is_given(text: &str) -> bool {
    let text = text.trim();
    let lower = text.to_ascii_lowercase();
    !text.is_empty()
        && !is_uppercase_placeholder(text)
        && !placeholder::is_placeholder(text)
        && !REFERENCES.iter().any(|start| lower.starts_with(start))
        && !CHOICES.contains(&&*lower)
        && !UNUSED.contains(&&*lower)
        && !text.contains("$(")
        && !text.contains("://")
}

/// Whether the text is a dummy such as `...` or `xxxxx` that is meant to be replaced.
pub(super) fn is_dummy(text: &str) -> bool {
    let lower = text.trim().to_ascii_lowercase();
    !placeholder::is_placeholder(text) && DUMMY_VALUES.iter().any(|word| lower.contains(word))
}

/// Whether the text is a PEM private key with a dummy body.
pub(super) fn is_dummy_key(text: &str) -> bool {
    text.contains("PRIVATE KEY-----") && is_dummy(text)
}

/// Whether the value might name a Secret (`webhook-server-cert`) or a key (`passwordSecretKey: db-password`).
pub(super) fn might_be_reference(name: &str, text: &str) -> bool {
    let is_all = |is_part: fn(u8) -> bool| {
        text.bytes()
            .all(|byte| is_part(byte) || matches!(byte, b'-' | b'.'))
    };
    names::may_name_an_object(name)
        && (is_all(|byte| byte.is_ascii_lowercase())
            || text
                .split('-')
                .any(|word| matches!(word, "secrets" | "ssh" | "tls")))
        || name.ends_with("_SECRET_KEY")
            && text.contains('-')
            && text.len() < 24
            && !text.contains("secret")
            && is_all(|byte| byte.is_ascii_lowercase())
        || name == "accessKey" && is_all(|byte| byte.is_ascii_lowercase())
        || names::may_name_a_key(name) && is_all(|byte| byte.is_ascii_alphabetic())
}

/// Whether the text is an uppercase placeholder such as `GOOGLE_API_KEY_VAL` or `nvapi-NVKEY`.
fn is_uppercase_placeholder(text: &str) -> bool {
    let is_large = |text: &str| {
        text.bytes()
            .all(|byte| byte.is_ascii_uppercase() || byte == b'_')
    };
    let kinds = ["KEY", "PASSWORD", "SECRET", "TOKEN"];
    let is_named =
        |(_, last): (&str, &str)| is_large(last) && kinds.iter().any(|kind| last.ends_with(kind));
    text.contains('_') && is_large(text) || text.rsplit_once('-').is_some_and(is_named)
}

/// `3600`, `1.5`, `30s`, `12h`.
fn is_number_or_duration(text: &str) -> bool {
    let digits = text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    !digits.is_empty()
        && text.len() - digits.len() <= 2
        && digits
            .bytes()
            .all(|byte| byte.is_ascii_digit() || matches!(byte, b'.' | b'-' | b'_'))
}

/// `a=b,c=d` or `a,b`; the padding of Base64 is at the end.
fn is_list_of_settings(text: &str) -> bool {
    text.trim_end_matches('=').contains('=')
        || text.contains(',')
            && !text.contains(|c: char| c.is_ascii_digit() || c.is_ascii_uppercase())
}
