//! Parses assignments in embedded configuration files.

use seaworthy_engine::Anchor;
use seaworthy_yaml::Node;

/// `name = value`, `name: value`, `"name": "value",`, `export name=value`.
pub(super) struct Assignment<'a> {
    pub(super) name: &'a str,
    pub(super) value: &'a str,
    /// The whole line, trimmed.
    line: &'a str,
}

/// Parses a line with a one-word value and removes its quotes. Skips comments, and code such as `"password": password`.
pub(super) fn of(line: &str) -> Option<Assignment<'_>> {
    let line = line.trim();
    let is_comment = ["#", "//", ";", "--", "*", "/*", "%"]
        .iter()
        .any(|start| line.starts_with(start));
    let (name, value) = line.split_once(['=', ':']).filter(|_| !is_comment)?;
    let name = name
        .trim()
        .trim_start_matches("- ")
        .trim_start_matches("export ");
    let value = without_comment(value)
        .trim()
        .trim_end_matches([',', ';'])
        .trim_end();
    let is_variable = |text: &str| {
        text.bytes()
            .all(|it| it.is_ascii_alphabetic() || it == b'_')
    };
    if name.starts_with(['"', '\'']) && is_variable(value) {
        return None;
    }
    let (name, value) = (unquoted(name.trim()), unquoted(value));
    let is_word = |c: char| c.is_alphanumeric() || matches!(c, '_' | '-' | '.');
    (!name.is_empty() && name.chars().all(is_word)).then_some(Assignment { name, value, line })
}

fn unquoted(text: &str) -> &str {
    let inner = |quote: char| text.strip_prefix(quote)?.strip_suffix(quote);
    inner('"').or_else(|| inner('\'')).unwrap_or(text)
}

impl Assignment<'_> {
    /// Returns the value's span if it appears literally in the source, or else the whole scalar.
    pub(super) fn mark<'t>(&self, scalar: Node<'t>) -> Anchor<'static, 't> {
        let raw = scalar.raw();
        // The same text can also be in a comment.
        let starts_line = |at: &usize| raw[..*at].trim_end_matches([' ', '\t']).ends_with('\n');
        let mut lines = raw.match_indices(self.line).map(|(at, _)| at);
        let line = lines.find(starts_line).or_else(|| raw.find(self.line));
        let at = line.zip(without_comment(self.line).rfind(self.value));
        Anchor::part(
            scalar,
            at.map(|(line, value)| line + value),
            self.value.len(),
        )
    }
}

fn without_comment(text: &str) -> &str {
    let starts = [" #", "\t#", " //", " ;"]
        .iter()
        .filter_map(|mark| text.find(mark));
    &text[..starts.min().unwrap_or(text.len())]
}
