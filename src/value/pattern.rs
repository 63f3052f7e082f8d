//! Regular expressions of rules and schemas. This is the only module that uses `regex`.

use std::borrow::Cow;
use std::sync::{LazyLock, Mutex, OnceLock, PoisonError};

pub use regex::Regex;
use regex::RegexBuilder;
use rustc_hash::FxHashMap;

/// A pattern that is compiled on first use. A run uses few patterns, and each can take half a millisecond to compile.
#[derive(Debug)]
pub struct Pattern {
    text: Box<str>,
    regex: OnceLock<Option<Regex>>,
}

/// Compiled patterns by text, because many rules share a pattern.
static BUILT: LazyLock<Mutex<Built>> = LazyLock::new(Mutex::default);

/// The largest compiled pattern. A few characters of hostile input can ask for much more.
const MAX_BYTES: usize = 2 << 20;

const MAX_CACHED: usize = 1024;

type Built = FxHashMap<Box<str>, Option<Regex>>;

fn built(text: &str) -> Option<Regex> {
    let lock = || BUILT.lock().unwrap_or_else(PoisonError::into_inner);
    let known = lock().get(text).cloned();
    known.unwrap_or_else(|| {
        let regex = RegexBuilder::new(&from_go_syntax(text))
            .size_limit(MAX_BYTES)
            .build()
            .ok();
        let mut cache = lock();
        // Patterns come from the input, and a language server runs for days.
        if cache.len() >= MAX_CACHED {
            cache.clear();
        }
        cache.insert(text.into(), regex.clone());
        regex
    })
}

/// Returns whether the pattern has an unbalanced bracket or a repetition without an operand. Every engine rejects these errors.
#[must_use]
pub fn is_broken(text: &str) -> bool {
    use regex_syntax::ast::ErrorKind::{
        ClassUnclosed, GroupUnclosed, GroupUnopened, RepetitionMissing,
    };
    let parsed = regex_syntax::ast::parse::Parser::new().parse(&from_go_syntax(text));
    parsed.is_err_and(|error| {
        matches!(
            error.kind(),
            ClassUnclosed | GroupUnclosed | GroupUnopened | RepetitionMissing
        )
    })
}

/// Escapes characters that are literals in Go, but nested classes or set operations in `regex`: `[^()[=]`.
fn from_go_syntax(text: &str) -> Cow<'_, str> {
    // A nested class needs a second bracket.
    if text.matches('[').count() < 2
        && !text.contains('\\')
        && !text.contains("&&")
        && !text.contains("~~")
    {
        return Cow::Borrowed(text);
    }
    let mut written = String::with_capacity(text.len() + 4);
    let mut is_class = false;
    let mut signs = text.chars().peekable();
    while let Some(sign) = signs.next() {
        match sign {
            '\\' => {
                // Go's classes are ASCII. The Unicode ones also take a thousand times the memory.
                match signs.next() {
                    Some('w') => written.push_str("[[:word:]]"),
                    Some('W') => written.push_str("[^[:word:]]"),
                    Some('d') => written.push_str("[0-9]"),
                    Some('D') => written.push_str("[^0-9]"),
                    other => written.extend([sign].into_iter().chain(other)),
                }
                continue;
            }
            '[' if !is_class => {
                is_class = true;
                written.push(sign);
                // A leading `]` is a literal.
                written.extend(signs.next_if_eq(&'^'));
                written.extend(signs.next_if_eq(&']'));
                continue;
            }
            '[' if signs.peek() == Some(&':') => {
                // `[:alpha:]`
                written.push(sign);
                for sign in signs.by_ref() {
                    written.push(sign);
                    if sign == ']' {
                        break;
                    }
                }
                continue;
            }
            '[' | '&' | '~' if is_class => written.push('\\'),
            ']' => is_class = false,
            _ => {}
        }
        written.push(sign);
    }
    Cow::Owned(written)
}

/// Compiles a pattern with the meaning that it has in Go: `\d`, `\w`, `\s` and `\b` are ASCII, and a `{` that starts no count is literal.
///
/// # Errors
/// If the pattern is invalid or too large.
pub fn compile_go(text: &str) -> Result<Regex, String> {
    let escaped = from_go_syntax(text);
    let (mut rest, mut pattern) = (escaped.chars(), String::new());
    while let Some(sign) = rest.next() {
        let is_count = |after: &str| {
            after.starts_with(|first: char| first.is_ascii_digit())
                && after
                    .trim_start_matches(|c: char| c.is_ascii_digit() || c == ',')
                    .starts_with('}')
        };
        match (sign, (sign == '\\').then(|| rest.next()).flatten()) {
            ('{', _)
                if !is_count(rest.as_str())
                    && ![r"\p", r"\P", r"\x"]
                        .iter()
                        .any(|escape| pattern.ends_with(escape)) =>
            {
                pattern.push_str(r"\{")
            }
            (_, Some(class @ ('d' | 'D' | 'w' | 'W' | 's' | 'S'))) => {
                let members = match class.to_ascii_lowercase() {
                    'd' => "0-9",
                    'w' => "0-9A-Za-z_",
                    _ => r"\t\n\f\r ",
                };
                pattern.extend([if class.is_uppercase() { "[^" } else { "[" }, members, "]"]);
            }
            (_, Some('b')) => pattern.push_str(r"(?-u:\b)"),
            (_, Some(literal @ ('<' | '>'))) => pattern.push(literal),
            (_, Some('Q')) => {
                let (quoted, after) = rest
                    .as_str()
                    .split_once(r"\E")
                    .unwrap_or((rest.as_str(), ""));
                pattern.push_str(&regex::escape(quoted));
                rest = after.chars();
            }
            (_, escaped) => pattern.extend([sign].into_iter().chain(escaped)),
        }
    }
    let built = RegexBuilder::new(&pattern)
        .size_limit(1 << 19)
        .dfa_size_limit(1 << 18)
        .build();
    built.map_err(|_| format!("error parsing regexp: `{text}`"))
}

impl Pattern {
    /// Creates a pattern without validating it. Matches against an invalid pattern are unknown.
    #[must_use]
    pub fn new(text: &str) -> Self {
        Self {
            text: text.into(),
            regex: OnceLock::new(),
        }
    }

    /// Creates a validated pattern.
    ///
    /// # Errors
    /// See [`Pattern::check`].
    pub fn checked(text: &str) -> Result<Self, String> {
        Self::check(text).map(|()| Self::new(text))
    }

    /// Validates a pattern, which is cheaper than compiling it.
    ///
    /// # Errors
    /// A message that describes the syntax error.
    pub fn check(text: &str) -> Result<(), String> {
        let parsed = regex_syntax::parse(&from_go_syntax(text));
        parsed
            .map(|_| ())
            .map_err(|error| format!("invalid regular expression `{text}`: {error}"))
    }

    /// Returns the original text.
    #[must_use]
    pub fn text(&self) -> &str {
        &self.text
    }

    /// Returns whether any part of the text matches, or `None` if the pattern does not compile.
    #[must_use]
    pub fn matches(&self, text: &str) -> Option<bool> {
        let regex = self.regex.get_or_init(|| built(&self.text));
        regex.as_ref().map(|regex| regex.is_match(text))
    }

    /// Returns the first matches up to the limit, or `None` if the pattern does not compile.
    #[must_use]
    pub fn find_all<'t>(&self, text: &'t str, most: usize) -> Option<Vec<&'t str>> {
        let regex = self.regex.get_or_init(|| built(&self.text));
        let regex = regex.as_ref()?;
        let found = regex.find_iter(text).take(most);
        Some(found.map(|part| part.as_str()).collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn brackets_in_a_class_are_literals() {
        let cookie = r#"^[^()<>@,;:\\"\/[\]?={} \t]+$"#;
        assert!(!is_broken(cookie));
        assert_eq!(Pattern::new(cookie).matches("session"), Some(true));
        assert_eq!(Pattern::new(cookie).matches("a[b"), Some(false));
        assert_eq!(Pattern::new("[[:alpha:]&&]+$").matches("a&"), Some(true));
        assert_eq!(Pattern::new("^[]a]$").matches("]"), Some(true));
        assert!(is_broken("[a"));
    }
}
