//! The `${VARIABLE}` expressions of Flux: <https://github.com/fluxcd/pkg/tree/main/envsubst>. They differ from those of bash.

use seaworthy_base::value::glob;

/// Limits for hostile input: nested expressions, bytes of one result, and bytes that are searched for a prefix or suffix.
const MAX_DEPTH: usize = 16;
const MAX_LENGTH: usize = 4 << 20;
const MAX_TRIMMED: usize = 1024;

/// Longer operators come before their prefixes.
const OPERATORS: [&str; 18] = [
    ":=", ":-", ":?", ":+", "=", ":", "^^", "^", ",,", ",", "//", "/#", "/%", "/", "##", "#", "%%",
    "%",
];

/// The state of a variable.
pub(super) enum Variable<'v> {
    Set(&'v str),
    Unset,
    /// Only the cluster knows. Expressions that use it are kept.
    Unknown,
}

/// A text with its variables replaced.
#[derive(Default)]
pub(super) struct Expansion<'t> {
    pub(super) text: String,
    /// The variables that have neither a value nor a default.
    pub(super) unset: Vec<&'t str>,
}

/// Replaces the variables of a text. The error is the text from the invalid expression on.
pub(super) fn expand<'t, 'v>(
    text: &'t str,
    lookup: &dyn Fn(&str) -> Variable<'v>,
) -> Result<Expansion<'t>, &'t str> {
    let mut parser = VariableParser {
        rest: text,
        lookup,
        unset: Vec::new(),
    };
    let text = parser.text_until(&[], 0)?;
    Ok(Expansion {
        text,
        unset: parser.unset,
    })
}

struct VariableParser<'t, 'l, 'v> {
    rest: &'t str,
    lookup: &'l dyn Fn(&str) -> Variable<'v>,
    unset: Vec<&'t str>,
}

impl<'t> VariableParser<'t, '_, '_> {
    fn text_until(&mut self, ends: &[char], depth: usize) -> Result<String, &'t str> {
        let mut text = String::new();
        while let Some(next) = self.rest.chars().next().filter(|next| !ends.contains(next)) {
            let start = self.rest;
            if depth == 0 && self.eat("$$") {
                text.push('$');
            } else if ends.contains(&'/') && self.eat("\\/") {
                text.push('/');
            } else if self.eat("${") {
                let is_bounded = depth < MAX_DEPTH && text.len() < MAX_LENGTH;
                text += &is_bounded
                    .then(|| self.expression(start, depth + 1))
                    .flatten()
                    .ok_or(start)?;
            } else {
                text.push(next);
                self.rest = &start[next.len_utf8()..];
            }
        }
        Ok(text)
    }

    /// Reads what follows `${`.
    fn expression(&mut self, start: &'t str, depth: usize) -> Option<String> {
        let is_length = self.eat("#");
        let name;
        (name, self.rest) = self
            .rest
            .split_at(self.rest.find(|c: char| !c.is_alphanumeric() && c != '_')?);
        let operator = OPERATORS
            .into_iter()
            .find(|operator| self.eat(operator))
            .unwrap_or_default();
        let unset_before = self.unset.len();
        let (first, second) = self.arguments(operator, depth)?;
        if name.is_empty() || !self.eat("}") {
            return None;
        }
        let has_default = matches!(operator, ":=" | ":-" | ":?" | ":+" | "=");
        let value = match (self.lookup)(name) {
            Variable::Unknown => return Some(start[..start.len() - self.rest.len()].to_owned()),
            Variable::Set("") | Variable::Unset if has_default => return Some(first),
            Variable::Set(value) => {
                self.unset.truncate(unset_before);
                value
            }
            Variable::Unset => {
                self.unset.push(name);
                ""
            }
        };
        if is_length {
            return Some(value.len().to_string());
        }
        (value.len().saturating_mul(second.len()) < MAX_LENGTH)
            .then(|| apply(operator, value, &first, &second))
    }

    fn arguments(&mut self, operator: &str, depth: usize) -> Option<(String, String)> {
        let (first, has_second) = match operator {
            "" | "^" | "^^" | "," | ",," => return Some(Default::default()),
            ":" => (self.text_until(&[':', '}'], depth).ok()?, self.eat(":")),
            "/" | "//" | "/#" | "/%" => (self.text_until(&['/'], depth).ok()?, self.eat("/")),
            _ => (self.text_until(&['}'], depth).ok()?, false),
        };
        Some((
            first,
            if has_second {
                self.text_until(&['}'], depth).ok()?
            } else {
                String::new()
            },
        ))
    }

    fn eat(&mut self, prefix: &str) -> bool {
        self.rest
            .strip_prefix(prefix)
            .map(|rest| self.rest = rest)
            .is_some()
    }
}

fn apply(operator: &str, value: &str, first: &str, second: &str) -> String {
    let (head, tail) = value.split_at(value.chars().next().map_or(0, char::len_utf8));
    let cuts = (0..=value.len())
        .filter(|_| value.len() <= MAX_TRIMMED)
        .filter_map(|at| value.split_at_checked(at));
    let mut without_prefix = cuts
        .clone()
        .filter(|(prefix, _)| glob::matches(first, prefix))
        .map(|(_, rest)| rest);
    let mut without_suffix = cuts
        .filter(|(_, suffix)| glob::matches(first, suffix))
        .map(|(rest, _)| rest);
    let changed = match operator {
        "^^" => Some(value.to_uppercase()),
        ",," => Some(value.to_lowercase()),
        "^" => Some(head.to_uppercase() + tail),
        "," => Some(head.to_lowercase() + tail),
        "/" => Some(value.replacen(first, second, 1)),
        "//" => Some(value.replace(first, second)),
        "/#" => value
            .strip_prefix(first)
            .map(|rest| format!("{second}{rest}")),
        "/%" => value
            .strip_suffix(first)
            .map(|rest| format!("{rest}{second}")),
        "#" => without_prefix.next().map(String::from),
        "##" => without_prefix.next_back().map(String::from),
        "%" => without_suffix.next_back().map(String::from),
        "%%" => without_suffix.next().map(String::from),
        ":" => substring(value, first, second).map(String::from),
        _ => None,
    };
    changed.unwrap_or_else(|| value.to_owned())
}

fn substring<'v>(value: &'v str, offset: &str, length: &str) -> Option<&'v str> {
    let offset: isize = offset.parse().ok()?;
    let start =
        usize::try_from(offset).unwrap_or_else(|_| value.len().saturating_add_signed(offset));
    let rest = value.get(start..).unwrap_or_default();
    if length.is_empty() {
        return Some(rest);
    }
    Some(rest.get(..length.parse().ok()?).unwrap_or(rest))
}
