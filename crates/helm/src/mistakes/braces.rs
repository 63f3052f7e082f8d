//! Finds paths such as `.Values.image` that are printed as text, because their braces are missing.

use seaworthy_base::span::Span;

/// Upper limit for the text before and after a path that is examined.
const MAX_CONTEXT: usize = 200;

/// The paths in a text node of `file` that are the whole value of a field, a list item or a flag. Prose and comments do not count.
pub(super) fn bare_paths(file: &str, node: Span) -> impl Iterator<Item = Span> {
    let text = &file.as_bytes()[node.range()];
    let dots = memchr::memchr_iter(b'.', text).filter(|&at| {
        let starts: [&[u8]; 3] = [b".Values.", b".Release.", b".Chart."];
        starts.iter().any(|start| text[at..].starts_with(start))
    });
    dots.filter_map(move |at| {
        let rest = text[at..].iter().take(MAX_CONTEXT);
        let length = rest
            .take_while(|byte| byte.is_ascii_alphanumeric() || b"._".contains(byte))
            .count();
        let start = node.start as usize + at - usize::from(text[..at].ends_with(b"$"));
        let end = node.start as usize + at + length;
        let before = file.get(start.saturating_sub(MAX_CONTEXT)..start)?;
        let after = file.get(end..file.len().min(end + MAX_CONTEXT))?;
        (starts_value(before.rsplit('\n').next()?) && ends_value(after.split('\n').next()?))
            .then(|| Span::new(start, end))
    })
}

/// Whether a line so far is `key: `, `- ` or `--flag=`, perhaps with a quote or a single brace.
fn starts_value(line: &str) -> bool {
    // Bitnami's charts start each message for `fail` with a line such as `kafka: .Values.replicas`.
    if !line.starts_with([' ', '-']) {
        return false;
    }
    let line = line.trim_start();
    let key = line.strip_prefix("- ").unwrap_or(line);
    let key = key.trim_end_matches([' ', '"', '\'', '{', '(']);
    if key.is_empty() {
        return line.starts_with("- ");
    }
    // `value: --flag=` is a field whose value is a flag.
    let flag = key.split_once(": ").filter(|_| key.ends_with('='));
    let is_word = |text: &str| !text.contains([' ', '#']);
    key.ends_with([':', '=']) && flag.map_or(is_word(key), |(a, b)| is_word(a) && is_word(b))
}

/// Whether the rest of a line is empty, or the rest of an action.
fn ends_value(line: &str) -> bool {
    let rest = line.trim_start_matches([' ', '"', '\'', ')', '\r']);
    rest.is_empty() || rest.starts_with(['|', '}', '#']) || rest.starts_with("-}")
}
