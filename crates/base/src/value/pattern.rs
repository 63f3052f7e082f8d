//! Regular expressions of rules and schemas. This is the only module that uses `regex`.

use std::borrow::Cow;
use std::sync::{LazyLock, Mutex, OnceLock, PoisonError};

pub use regex::Regex;
use regex::RegexBuilder;
use regex_syntax::ast::{self, Ast, ClassSet, ClassSetItem, RepetitionKind, RepetitionRange};
use rustc_hash::{FxHashMap, FxHashSet};

use crate::budget::{Amount, Budget, OverBudget};

/// A pattern that is compiled on first use. A run uses few patterns, and each can take half a millisecond to compile.
#[derive(Debug)]
pub struct Pattern {
    text: Box<str>,
    regex: OnceLock<Option<Regex>>,
    size: OnceLock<Size>,
}

/// An estimate of how large a pattern is once it is compiled. `\pL{100}` has 8 characters, and takes 5 MB.
#[derive(Clone, Copy, Debug, Default)]
pub struct Size {
    /// The states of the automaton.
    states: usize,
    /// The characters and classes, with repetitions written out. A search can be at all of them at once.
    width: usize,
    groups: usize,
}

impl Size {
    /// Estimates the size without compiling the pattern.
    #[must_use]
    pub fn of(text: &str) -> Self {
        let parse = |text: &str| ast::parse::Parser::new().parse(text).ok();
        // Where Go's syntax differs from that of `regex`, either can be the one that is compiled.
        let parsed = parse(&from_go_syntax(text)).or_else(|| parse(&with_go_meaning(text)));
        let size = parsed
            .or_else(|| parse(text))
            .map(|parsed| Self::from_syntax(&parsed));
        size.unwrap_or(Self::class(1).times(text.len()))
    }

    /// The cost of compiling the pattern and keeping it.
    #[must_use]
    pub fn compiling(self) -> Amount {
        // `regex` gives up at 10 MB. A search can keep the place of every group for every state.
        let states = self.states.min(200_000);
        Amount {
            steps: 2000 + 10 * states,
            bytes: 2000 + states.saturating_mul(50 + 32 * self.groups),
        }
    }

    /// The most steps that a search in a text of this length takes.
    #[must_use]
    pub fn searching(self, length: usize) -> usize {
        1 + length.saturating_mul(self.width) / 16
    }

    /// Like [`Self::searching`], for a search that also finds the groups.
    #[must_use]
    pub fn capturing(self, length: usize) -> usize {
        self.searching(length).saturating_mul(1 + self.groups / 8)
    }

    fn from_syntax(syntax: &Ast) -> Self {
        let all = |parts: &[Ast]| {
            parts
                .iter()
                .map(Self::from_syntax)
                .fold(Self::default(), Self::and)
        };
        match syntax {
            Ast::Empty(_) | Ast::Flags(_) | Ast::Literal(_) | Ast::Assertion(_) => Self::class(1),
            Ast::Dot(_) | Ast::ClassPerl(_) => Self::class(ANY_CHARACTER),
            Ast::ClassUnicode(_) => Self::class(UNICODE_CLASS),
            Ast::ClassBracketed(class) => Self::class(1 + states_of_class(class)),
            Ast::Concat(parts) => all(&parts.asts),
            Ast::Alternation(parts) => all(&parts.asts),
            Ast::Group(group) => Self::from_syntax(&group.ast).and(Self {
                groups: usize::from(group.is_capturing()),
                ..Self::class(1)
            }),
            Ast::Repetition(repetition) => {
                use RepetitionRange::{AtLeast, Bounded, Exactly};
                Self::from_syntax(&repetition.ast).times(match repetition.op.kind {
                    RepetitionKind::Range(Exactly(count) | AtLeast(count) | Bounded(_, count)) => {
                        count.max(1) as usize
                    }
                    _ => 1,
                })
            }
        }
    }

    const fn class(states: usize) -> Self {
        Self {
            states,
            width: 1,
            groups: 0,
        }
    }

    const fn and(self, other: Self) -> Self {
        Self {
            states: self.states.saturating_add(other.states),
            width: self.width.saturating_add(other.width),
            groups: self.groups + other.groups,
        }
    }

    const fn times(self, count: usize) -> Self {
        Self {
            states: self.states.saturating_mul(count),
            width: self.width.saturating_mul(count),
            groups: self.groups,
        }
    }
}

/// The states for the UTF-8 sequences of `.` and of a class such as `\pL`.
const ANY_CHARACTER: usize = 10;
const UNICODE_CLASS: usize = 1000;

/// The states for the characters of a class that are not ASCII.
fn states_of_class(class: &ast::ClassBracketed) -> usize {
    fn item_size(item: &ClassSetItem) -> usize {
        match item {
            ClassSetItem::Literal(literal) if !literal.c.is_ascii() => 2,
            ClassSetItem::Range(range) if !range.end.c.is_ascii() => 10 * ANY_CHARACTER,
            ClassSetItem::Perl(_) => ANY_CHARACTER,
            ClassSetItem::Unicode(_) => UNICODE_CLASS,
            ClassSetItem::Bracketed(inner) => states_of_class(inner),
            ClassSetItem::Union(union) => union.items.iter().map(item_size).sum(),
            _ => 0,
        }
    }
    let members = match &class.kind {
        ClassSet::Item(item) => item_size(item),
        ClassSet::BinaryOp(_) => UNICODE_CLASS,
    };
    members + usize::from(class.negated) * ANY_CHARACTER
}

/// Whether a text of `length` bytes is large enough to pay for compiling its patterns. All threads share the patterns of a rule or
/// a CRD, so no one object can pay for them.
#[must_use]
pub fn are_affordable<'p>(patterns: impl IntoIterator<Item = &'p str>, length: usize) -> bool {
    charge_compiling(patterns, &Budget::new(Amount::for_input(2048 + length))).is_ok()
}

/// Charges the cost of compiling each distinct pattern.
///
/// # Errors
/// If the budget runs out.
pub fn charge_compiling<'p>(
    patterns: impl IntoIterator<Item = &'p str>,
    budget: &Budget,
) -> Result<(), OverBudget> {
    let mut seen = FxHashSet::default();
    let mut distinct = patterns.into_iter().filter(|text| seen.insert(*text));
    distinct.try_for_each(|text| {
        budget.spend(10 * text.len())?;
        budget.charge(Size::of(text).compiling())
    })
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
    let built = RegexBuilder::new(&with_go_meaning(text))
        .size_limit(1 << 19)
        .dfa_size_limit(1 << 18)
        .build();
    built.map_err(|_| format!("error parsing regexp: `{text}`"))
}

fn with_go_meaning(text: &str) -> String {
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
    pattern
}

impl Pattern {
    /// Creates a pattern without validating it. Matches against an invalid pattern are unknown.
    #[must_use]
    pub fn new(text: &str) -> Self {
        Self {
            text: text.into(),
            regex: OnceLock::new(),
            size: OnceLock::new(),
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

    /// Estimates its size, without compiling it.
    #[must_use]
    pub fn size(&self) -> Size {
        *self.size.get_or_init(|| Size::of(&self.text))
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
