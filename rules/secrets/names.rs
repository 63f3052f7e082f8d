//! Recognizes the names of secrets by their last words.

/// Last words that identify a secret on their own.
const LAST: &[&str] = &[
    "apikey",
    "bearer",
    "credential",
    "credentials",
    "pass",
    "passphrase",
    "passwd",
    "password",
    "privatekey",
    "pwd",
    "secret",
    "secretkey",
    "token",
];

/// Words that make a following `key` a secret.
const KEYS: &[&str] = &[
    "access",
    "account",
    "api",
    "encryption",
    "master",
    "private",
    "secret",
    "shared",
    "signing",
];

/// Preceding words that turn the name into a setting or an unrelated term.
const SETTINGS: &[&str] = &[
    "allow", "auto", "disable", "enable", "enabled", "end", "eos", "existing", "from", "generate",
    "has", "ignore", "is", "max", "min", "next", "no", "num", "pad", "page", "public", "require",
    "required", "reset", "rotate", "show", "skip", "special", "stop", "use", "with",
];

/// Whether a name indicates a secret: `DB_PASSWORD`, `clientSecret`, `dbpassword`.
pub(crate) fn is_secret(name: &str) -> bool {
    mentions_secret(name) && (is_secret_by_words(name) || ends_in_password(name))
}

/// Matches a name without word separators. As a value, it can also be a password.
fn ends_in_password(name: &str) -> bool {
    let words = split_words(name);
    let last = words.last().map_or("", String::as_str);
    let before = last.strip_suffix("password").unwrap_or_default();
    !before.is_empty() && !words.iter().any(|word| SETTINGS.contains(&&**word))
}

/// Matches a name with separate words, such as `aws-secret-access-key`.
pub(super) fn is_secret_by_words(name: &str) -> bool {
    if !mentions_secret(name) {
        return false;
    }
    let words = split_words(name);
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    if words.iter().any(|word| SETTINGS.contains(word)) {
        return false;
    }
    // `PASSWORD_2`, `TOKEN_VALUE`.
    let is_filler = |word: &&str| {
        matches!(*word, "val" | "value") || word.bytes().all(|byte| byte.is_ascii_digit())
    };
    let end = words.iter().rposition(|word| !is_filler(word));
    match &words[..end.map_or(0, |last| last + 1)] {
        // etcd's cluster token is only an identifier.
        [.., "cluster", "token"] => false,
        // An object store's access key is a user name.
        [.., "aws" | "minio" | "s3", "access", "key"] => false,
        // The field of a record that Fluent Bit joins.
        [.., "multiline", "key", "content"] => false,
        // Any Azure service key, and a key's content as opposed to its path.
        ["azure", .., "key"] | [.., "key", "content"] => true,
        [.., kind, "key"] => KEYS.contains(kind),
        [.., last] => LAST.contains(&last.trim_end_matches(|c: char| c.is_ascii_digit())),
        [] => false,
    }
}

/// Last words that describe a secret's location or properties.
const ABOUT: &[&str] = &[
    "age",
    "annotation",
    "backend",
    "class",
    "complexity",
    "dir",
    "directory",
    "endpoint",
    "expiry",
    "file",
    "format",
    "host",
    "id",
    "interval",
    "key",
    "label",
    "length",
    "lifetime",
    "manager",
    "mode",
    "name",
    "names",
    "namespace",
    "path",
    "policy",
    "prefix",
    "provider",
    "ref",
    "secrets",
    "size",
    "store",
    "template",
    "timeout",
    "ttl",
    "type",
    "uri",
    "url",
    "user",
    "username",
    "version",
];

/// Whether a name mentions a secret ambiguously, like `SECRET_SHOP`.
pub(super) fn may_hold_secret(name: &str) -> bool {
    if !mentions_secret(name) {
        return false;
    }
    let words = split_words(name);
    let has = |list: &[&str]| words.iter().any(|word| list.contains(&&**word));
    let last = words.last().map_or("", String::as_str);
    has(&[
        "secret",
        "secrets",
        "password",
        "token",
        "bearer",
        "credentials",
    ]) && !has(SETTINGS)
        && !LAST.contains(&last)
        && !ABOUT.contains(&last)
}

/// A fast filter. Most names do not match, and splitting them costs 100 times more.
pub(super) fn mentions_secret(name: &str) -> bool {
    let bytes = name.as_bytes();
    bytes.windows(2).enumerate().any(|(at, pair)| {
        // This bit turns a letter into lower case.
        let stem: &[u8] = match [pair[0] | 0x20, pair[1] | 0x20] {
            [b'b', b'e'] => b"bearer",
            [b'c', b'r'] => b"credential",
            [b'k', b'e'] => b"key",
            [b'p', b'a'] => b"pass",
            [b'p', b'w'] => b"pwd",
            [b's', b'e'] => b"secret",
            [b't', b'o'] => b"token",
            _ => return false,
        };
        let word = bytes.get(at..at + stem.len());
        word.is_some_and(|word| word.eq_ignore_ascii_case(stem))
    })
}

/// Whether the value might be a Secret's name: `TLS_SECRET`, `pullSecret`.
pub(super) fn may_name_an_object(name: &str) -> bool {
    if !mentions_secret(name) {
        return false;
    }
    let words = split_words(name);
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    match words.as_slice() {
        [
            ..,
            "app" | "client" | "cookie" | "hmac" | "jwt" | "oauth" | "session" | "shared"
            | "signing",
            "secret",
        ] => false,
        [.., last] => matches!(*last, "secret" | "credential" | "credentials"),
        [] => false,
    }
}

/// Whether the value might be a key in a Secret: `usernameSecretKey`.
pub(super) fn may_name_a_key(name: &str) -> bool {
    name.ends_with("SecretKey") || name == "secretKey"
}

/// Splits a name into lowercase words, at separators and case changes.
pub(super) fn split_words(name: &str) -> Vec<String> {
    let chars: Vec<char> = name.chars().collect();
    let mut words = vec![String::new()];
    for (at, &c) in chars.iter().enumerate() {
        let before = at.checked_sub(1).and_then(|at| chars.get(at));
        let after = chars.get(at + 1);
        let begins = c.is_uppercase()
            && before.is_some_and(|before| {
                before.is_lowercase()
                    || before.is_uppercase() && after.is_some_and(|after| after.is_lowercase())
            });
        if !c.is_alphanumeric() || begins {
            words.push(String::new());
        }
        if let Some(word) = words.last_mut().filter(|_| c.is_alphanumeric()) {
            word.extend(c.to_lowercase());
        }
    }
    words.retain(|word| !word.is_empty());
    words
}

#[cfg(test)]
mod tests {
    use super::is_secret;

    #[test]
    fn the_last_words_decide() {
        for name in [
            "DB_PASSWORD",
            "clientSecret",
            "AWS_SECRET_ACCESS_KEY",
            "apiKey",
            "token",
            "GITHUB_TOKEN",
            "MYSQL_PWD",
            "ADMIN_PASSWORD_2",
            "PASSWORD1",
            "dbpassword",
            "API_TOKEN_VALUE",
            "spring.datasource.password",
            "private_key",
            "OAuthClientSecret",
            "AZURE_BATCH_KEY",
            "OCI_CLI_KEY_CONTENT",
        ] {
            assert!(is_secret(name), "{name}");
        }
        for name in [
            "SECRETS_DIR",
            "APP_SECRET_KEY_PATH",
            "MYSQL_PASSWORD_FILE",
            "TOKEN_TTL",
            "SECRET_NAME",
            "AWS_ACCESS_KEY_ID",
            "PASSWORD_COMPLEXITY",
            "ETCD_INITIAL_CLUSTER_TOKEN",
            "MINIO_ACCESS_KEY",
            "ALLOW_EMPTY_PASSWORD",
            "MAX_TOKEN",
            "PUBLIC_KEY",
            "KEY",
            "tokenizer",
            "bypass",
            "secretNamespace",
            "caSecretAnnotation",
            "COMPASS",
            "partition_key",
        ] {
            assert!(!is_secret(name), "{name}");
        }
    }
}
