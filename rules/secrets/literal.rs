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

/// Parts of values that are encrypted, or that fill a field which the program requires and ignores.
const NO_SECRET: [&str; 12] = [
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
];

/// Whether the text might be a secret. `credential-literal` reports known formats.
pub(super) fn is_secret(text: &str) -> bool {
    let text = text.trim();
    let lower = text.to_ascii_lowercase();
    let is_stand_in = || {
        DUMMY_VALUES
            .iter()
            .chain(&NO_SECRET)
            .any(|word| lower.contains(word))
    };
    let is_other_value = || {
        let is_file = FILE_ENDINGS.iter().any(|ending| lower.ends_with(ending));
        let is_prose = text.contains(char::is_whitespace);
        let is_setting =
            TYPES.contains(&&*lower) || is_number_or_duration(&lower) || is_list_of_settings(text);
        is_file || is_prose || is_setting
    };
    text.len() >= 3
        && is_given(text)
        && !is_stand_in()
        && !is_other_value()
        && shape::find(text).is_none()
}

/// Whether the text is a literal value, not a reference, option or placeholder.
pub(super) fn is_given(text: &str) -> bool {
    let text = text.trim();
    let lower = text.to_ascii_lowercase();
    let is_placeholder = || is_uppercase_placeholder(text) || placeholder::is_placeholder(text);
    let is_reference = || {
        REFERENCES.iter().any(|start| lower.starts_with(start))
            || text.contains("$(")
            || text.contains("://")
    };
    let is_option = || CHOICES.contains(&&*lower) || UNUSED.contains(&&*lower);
    !(text.is_empty() || is_placeholder() || is_reference() || is_option())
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
    let is_lowercase = is_all(|byte| byte.is_ascii_lowercase());
    let has_secret_word = || {
        text.split('-')
            .any(|word| matches!(word, "secrets" | "ssh" | "tls"))
    };
    let names_object = names::may_name_an_object(name) && (is_lowercase || has_secret_word());
    let is_short_name =
        is_lowercase && text.contains('-') && text.len() < 24 && !text.contains("secret");
    let names_key = name.ends_with("_SECRET_KEY") && is_short_name
        || name == "accessKey" && is_lowercase
        || names::may_name_a_key(name) && is_all(|byte| byte.is_ascii_alphabetic());
    names_object || names_key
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
