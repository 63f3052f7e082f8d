//! Finds what reports must mask in any text, even in a template or a file with a syntax error.
//!
//! It accepts more than the rules do: a harmless value that is masked costs little.

use std::ops::Range;

use seaworthy_base::value::placeholder;

use super::{literal, names, shape};

/// A user name in an address is a token from this length on.
const SHORTEST_TOKEN: usize = 16;

/// The bytes of the credentials that their form reveals: tokens, private keys, and passwords in addresses.
pub fn credentials_by_form(text: &str) -> Vec<Range<usize>> {
    let addresses = memchr::memmem::find_iter(text.as_bytes(), "://");
    let mut found: Vec<_> = addresses
        .filter_map(|at| password_in_address(text, at + 3))
        .collect();
    if !shape::may_hold(text) {
        return found;
    }
    let mut end = 0;
    for (at, header) in text.match_indices("PRIVATE KEY-----") {
        let start = at + header.len();
        let line = text[..at].rsplit("-----").next().unwrap_or_default();
        if at >= end && line.starts_with("BEGIN") {
            end = text[start..]
                .find("-----END")
                .map_or(text.len(), |length| start + length);
            found.push(start..end);
        }
    }
    for word in text.split(|c: char| c.is_whitespace() || "\"',`".contains(c)) {
        let start = word.as_ptr().addr() - text.as_ptr().addr();
        found.extend(
            shape::find(word).map(|token| start + token.range.start..start + token.range.end),
        );
    }
    found
}

/// The bytes of the values that their names reveal: `password: x`, `TOKEN=x`, `--password x`, the `value` of such a variable, and
/// that of a JSON patch for `/stringData`, or for `/data` if it `might_patch_secret`. The bytes can span several lines.
pub fn credentials_by_name(text: &str, might_patch_secret: bool) -> Vec<Range<usize>> {
    let mut found: Vec<Range<usize>> = Vec::new();
    if !names::mentions_secret(text) && !text.contains("/data") && !text.contains("/stringData") {
        return found;
    }
    // In the current list item or flow mapping: whether its `name` or `path` is secret, and its `value`.
    let (mut is_secret_item, mut item_value) = (false, None);
    for field in fields(text) {
        if found.last().is_some_and(|last| field.start < last.end) {
            continue;
        }
        if field.starts_item {
            (is_secret_item, item_value) = (false, None);
        }
        let word = field.first_word(text);
        match field.name {
            "name" => is_secret_item = is_secret_name(word, ""),
            "path" => {
                let mut segments = word.split('/').skip(1);
                let first = segments.next();
                is_secret_item = first == Some("stringData")
                    || first == Some("data") && might_patch_secret
                    || segments.last().is_some_and(names::is_secret);
            }
            "value" => item_value = Some(field),
            name if is_secret_name(name, word) && !word.starts_with(['{', '[']) => {
                found.extend(is_literal(word).then(|| field.scalar(text)).flatten());
            }
            _ => {}
        }
        if let Some(value) = item_value.take_if(|_| is_secret_item) {
            found.extend(is_literal(value.first_word(text)).then(|| value.whole(text)));
        }
    }
    found
}

/// The bytes of each `stringData`, and of each `data` next to `kind: Secret`, wherever they are nested.
pub fn secret_data(text: &str) -> Vec<Range<usize>> {
    let mut found: Vec<Range<usize>> = Vec::new();
    if !text.contains("stringData") && !text.contains("Secret") {
        return found;
    }
    // By column: the last `kind`, and the `data` that has come before it.
    let mut mappings: Vec<(usize, bool, Option<NamedValue<'_>>)> = Vec::new();
    for field in fields(text) {
        if found.last().is_some_and(|last| field.start < last.end) {
            continue;
        }
        let column = field.column.unwrap_or(usize::MAX);
        let is_closed = |(open, ..): &mut (usize, _, _)| {
            *open > column || *open == column && field.starts_item && field.column.is_some()
        };
        while mappings.pop_if(is_closed).is_some() {}
        if mappings.last().is_none_or(|(open, ..)| *open < column) {
            mappings.push((column, false, None));
        }
        let Some((_, is_secret, data)) = mappings.last_mut() else {
            continue;
        };
        match field.name {
            "stringData" => found.push(field.whole(text)),
            "kind" => *is_secret = field.first_word(text) == "Secret",
            "data" => *data = Some(field),
            _ => {}
        }
        found.extend(data.take_if(|_| *is_secret).map(|data| data.whole(text)));
    }
    found
}

/// Whether a name announces a credential, and not the name of a Secret or of one of its keys.
fn is_secret_name(name: &str, value: &str) -> bool {
    let is_object_name = |byte: u8| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-' | b'.');
    let is_reference = || {
        names::may_name_an_object(name) && value.bytes().all(is_object_name)
            || literal::might_be_reference(name, value)
    };
    (names::is_secret(name) || names::may_hold_secret(name))
        && (value.is_empty() || !is_reference())
}

fn is_literal(word: &str) -> bool {
    !["{{", "${", "$("]
        .iter()
        .any(|start| word.starts_with(start))
        && !placeholder::is_placeholder(word)
        && !literal::CHOICES.contains(&word)
}

/// `start` is the offset after `://`.
fn password_in_address(text: &str, start: usize) -> Option<Range<usize>> {
    let authority = text[start..]
        .split(|c: char| c.is_whitespace() || "/\"`".contains(c))
        .next()?;
    let (user, _) = authority.rsplit_once('@')?;
    let skipped = match user.split_once(':') {
        Some((name, _)) if name.len() < SHORTEST_TOKEN => name.len() + 1,
        None if user.len() < SHORTEST_TOKEN => return None,
        _ => 0,
    };
    let is_variable = user[skipped..].starts_with('<') || !is_literal(&user[skipped..]);
    (!is_variable).then_some(start + skipped..start + user.len())
}

/// A name and the start of its value: `name: value`, `"name": "value"`, `name=value` or `--name value`.
#[derive(Clone, Copy)]
struct NamedValue<'t> {
    name: &'t str,
    /// The offset of the value.
    start: usize,
    /// The column of the name, if it is the key of a block mapping.
    column: Option<usize>,
    /// Whether a new list item, flow mapping or document has begun since the previous field.
    starts_item: bool,
}

fn fields(text: &str) -> impl Iterator<Item = NamedValue<'_>> {
    let bytes = text.as_bytes();
    let skip = |at: usize, is_skipped: fn(&u8) -> bool| {
        at + bytes[at..]
            .iter()
            .take_while(|byte| is_skipped(byte))
            .count()
    };
    let (mut at, mut line, mut is_first, mut starts_item) = (0, 0, true, true);
    std::iter::from_fn(move || {
        while let Some(&byte) = bytes.get(at) {
            let start = at;
            at = skip(at, |byte| {
                byte.is_ascii_alphanumeric() || b"_-.".contains(byte)
            })
            .max(at + 1);
            match (byte, at - start) {
                (b'\n', _) => (line, is_first) = (at, true),
                (b' ' | b'\t' | b'"' | b'\'' | b'#', _) => {}
                (b'-', 1 | 3) if is_first => starts_item = true,
                // The action of a template.
                (b'{', _) if bytes.get(at) == Some(&b'{') => (at, is_first) = (at + 1, false),
                (b'{', _) => (is_first, starts_item) = (false, true),
                (b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' | b'_' | b'-' | b'.', _) => {
                    let was_first = std::mem::take(&mut is_first);
                    let sign = skip(at, |byte| b"\"' \t".contains(byte));
                    let value = match bytes.get(sign) {
                        Some(b':' | b'=') => skip(sign + 1, |byte| b" \t".contains(byte)),
                        _ if text[start..].starts_with("--") => {
                            let next =
                                skip(sign, |byte| byte.is_ascii_whitespace() || *byte == b',');
                            next + if text[next..].starts_with("- ") { 2 } else { 0 }
                        }
                        _ => continue,
                    };
                    return Some(NamedValue {
                        name: &text[start..at],
                        start: value,
                        column: (was_first && bytes.get(sign) == Some(&b':'))
                            .then_some(start - line),
                        starts_item: std::mem::take(&mut starts_item),
                    });
                }
                _ => is_first = false,
            }
        }
        None
    })
}

impl NamedValue<'_> {
    /// The value up to the first blank or separator, without quotes. It is cut off if it is long.
    fn first_word(self, text: &str) -> &str {
        let rest = text[self.start..].trim_start_matches(['"', '\'']);
        let is_end =
            |&(at, c): &(usize, char)| at > 100 || c.is_whitespace() || "\"',}]".contains(c);
        &rest[..rest
            .char_indices()
            .find(is_end)
            .map_or(rest.len(), |(at, _)| at)]
    }

    /// The value, unless it is a nested mapping or list, whose fields have names of their own.
    fn scalar(self, text: &str) -> Option<Range<usize>> {
        let mut lines = text[self.start..].lines().map(str::trim);
        let is_nested =
            |line: &str| line.starts_with('-') || line.ends_with(':') || line.contains(": ");
        let is_below = text[self.start..].starts_with(['\r', '\n', '#']);
        let is_collection = is_below
            && lines
                .nth(1)
                .is_none_or(|line| is_nested(line) || line.starts_with(['#', '{']));
        (!is_collection && !self.first_word(text).starts_with("--")).then(|| self.whole(text))
    }

    /// The value, with the lines that are indented below it.
    fn whole(self, text: &str) -> Range<usize> {
        let rest = &text[self.start..];
        let up_to =
            |from: usize, ends: &[char]| rest[from..].find(ends).map_or(rest.len(), |at| from + at);
        let length = match (self.column, rest.chars().next()) {
            (Some(column), _) => {
                let mut lines = rest.split_inclusive('\n');
                let first = lines.next().unwrap_or_default();
                let is_inside = |line: &&str| {
                    let content = line.trim_start_matches(' ');
                    line.len() - content.len() > column
                        || content.starts_with(['\t', '\r', '\n'])
                        || content.starts_with("{{")
                };
                let below: usize = lines.take_while(is_inside).map(str::len).sum();
                match first.split_once(" #") {
                    Some((value, _)) if below == 0 && !rest.starts_with(['"', '\'']) => value.len(),
                    _ => first.len() + below,
                }
            }
            (None, Some(quote @ ('"' | '\''))) => {
                let mut end = up_to(1, &[quote, '\n']);
                while end < rest.len() && rest[..end].ends_with('\\') {
                    end = up_to(end + 1, &[quote, '\n']);
                }
                end
            }
            // An anchor, and then the value.
            (None, Some('&')) if rest[up_to(0, &[' ', '\n', ','])..].starts_with(' ') => {
                let start = self.start + up_to(0, &[' ']) + 1;
                match text[start..].starts_with('&') {
                    true => start - self.start,
                    false => Self { start, ..self }.whole(text).end - self.start,
                }
            }
            (None, Some('{')) => up_to(0, &['}']),
            (None, _) => up_to(0, &[' ', '\t', '\n', '"', ',', '}', ']']),
        };
        self.start..self.start + rest[..length].trim_end().len()
    }
}

#[cfg(test)]
mod tests {
    use super::{credentials_by_form, credentials_by_name, secret_data};

    fn found(text: &str) -> Vec<&str> {
        let all = [
            credentials_by_form(text),
            credentials_by_name(text, true),
            secret_data(text),
        ];
        all.concat().into_iter().map(|range| &text[range]).collect()
    }

    #[test]
    fn values_are_found_in_every_spelling() {
        for text in [
            "password: otter",
            "password: 'an otter' # note",
            "a: {dbPassword: otter, b: c}",
            "a: {password: &b 'an otter', next: c}",
            "{\"api_key\":\"a\\\"otter\"}",
            "token: |\n  sea\n  otter\nnext: x",
            "password:\n  otter\nnext: x",
            "- name: DB_PASSWORD\n  value: otter",
            "- value: otter\n  name: DB_PASSWORD",
            "env: [{name: A, value: b}, {value: otter, name: API_TOKEN}]",
            "args: [--password=otter]",
            "args: [\"--password\", \"otter\"]",
            "- --password\n- otter",
            "url: postgres://shop:otter@db/shop",
            "- op: add\n  path: /stringData\n  value:\n    pin: otter",
            "- data:\n    pin: otter\n  kind: Secret",
            "kind: Secret\n{{- if .a }}\ndata:\n{{- if .b }}\n  pin: otter",
        ] {
            let found = found(text);
            assert!(found.iter().any(|value| value.contains("otter")), "{text}");
            assert!(!found.iter().any(|value| value.contains("next")), "{text}");
        }
    }

    #[test]
    fn references_and_settings_are_not_found() {
        for text in [
            "secretName: web-tls",
            "secret:\n  secretName: web\nnext: x",
            "pullSecret: registry-2",
            "automountServiceAccountToken: false",
            "password: {{ .Values.password }}",
            "password: ${PASSWORD}",
            "- name: DB_PASSWORD\n  valueFrom: {}\n- name: MODE\n  value: fast",
            "url: ssh://git@git.example/shop",
            "kind: Secret\n---\nkind: ConfigMap\ndata: {a: b}",
        ] {
            assert_eq!(found(text), [""; 0], "{text}");
        }
    }
}
