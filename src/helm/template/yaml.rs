//! `toYaml` and `toYamlPretty`: the output of go-yaml v2 and v3, character for character, because charts hash it.

use std::cmp::Ordering;

use super::heap::Heap;
use super::text::{Text, TextBuilder};
use super::value::{Data, Value};
use super::{format, json};

/// go-yaml v2 folds a scalar at the first space after this column.
const WIDTH: usize = 80;

/// The YAML of a finite value, without the final line break.
pub(super) fn to_yaml<'a>(heap: &'a Heap, value: Value<'a>, is_pretty: bool) -> TextBuilder {
    let mut emitter = Emitter {
        heap,
        out: TextBuilder::default(),
        is_pretty,
    };
    emitter.node(value, 0, Position::Root);
    emitter.out
}

#[derive(Clone, Copy, PartialEq)]
enum Position {
    Root,
    /// After `key:`.
    Value,
    /// After `- `, `? ` or `: `.
    Item,
}

#[derive(Clone, Copy, PartialEq)]
enum Style {
    Plain,
    Single,
    Double,
    Literal,
}

struct Emitter<'a> {
    heap: &'a Heap,
    out: TextBuilder,
    is_pretty: bool,
}

impl<'a> Emitter<'a> {
    fn new_line(&mut self, indent: usize) {
        self.out.push_str("\n");
        (0..indent / 2).for_each(|_| self.out.push_str("  "));
    }

    /// `indent` is the column of the node's own entries or continuation lines.
    fn node(&mut self, value: Value<'a>, indent: usize, position: Position) {
        let value = json::marshal(self.heap, value);
        let follows_key = position == Position::Value;
        match value.data {
            _ if self.out.is_full() => {}
            Data::List(list) if value.is_true() => {
                let indent = if follows_key && !self.is_pretty {
                    indent - 2
                } else {
                    indent
                };
                for (index, item) in list.items.iter().enumerate() {
                    if index > 0 || follows_key {
                        self.new_line(indent);
                    }
                    self.out.push_str("- ");
                    self.node(*item, indent + 2, Position::Item);
                }
            }
            Data::Map(map) if value.is_true() => {
                let mut entries = map.json_entries();
                entries.sort_by(|a, b| natural_order(a.key, b.key));
                for (index, entry) in entries.iter().enumerate() {
                    if index > 0 || follows_key {
                        self.new_line(indent);
                    }
                    let is_simple = entry.key.len() <= 128 && !entry.key.contains(is_break);
                    self.out.push_str(if is_simple { "" } else { "? " });
                    self.string(&entry.key_text(), indent + 2, !is_simple);
                    if !is_simple {
                        self.new_line(indent);
                    }
                    self.out.push_str(if is_simple { ":" } else { ": " });
                    self.node(
                        entry.value,
                        indent + 2,
                        if is_simple {
                            Position::Value
                        } else {
                            Position::Item
                        },
                    );
                }
            }
            _ => {
                self.out.push_str(if follows_key { " " } else { "" });
                match value.as_text() {
                    Some(text) => self.string(&text, indent.max(2), true),
                    None => self.out.push_from(&self.atom(value), value.source),
                }
            }
        }
    }

    fn atom(&self, value: Value<'a>) -> String {
        match value.data {
            Data::List(_) => "[]".to_owned(),
            Data::Map(_) => "{}".to_owned(),
            // `toYaml` goes through JSON, from which a whole number comes back as an integer.
            Data::Float(number) => match json::atom(value).parse::<i128>() {
                Ok(whole)
                    if !self.is_pretty && (i64::MIN.into()..=u64::MAX.into()).contains(&whole) =>
                {
                    whole.to_string()
                }
                _ => format::shortest(number, 6),
            },
            _ => json::atom(value),
        }
    }

    fn string(&mut self, text: &Text<'_>, indent: usize, can_fold: bool) {
        let style = style(text.text, self.is_pretty);
        let quote = match style {
            Style::Literal => return self.literal(text, indent),
            Style::Plain if !text.text.contains(' ') => return self.out.push(text),
            Style::Plain => "",
            Style::Single => "'",
            Style::Double => "\"",
        };
        self.out.push_from(quote, text.quote_source());
        let mut column = self
            .out
            .text
            .rsplit('\n')
            .next()
            .map_or(0, |line| line.chars().count());
        let (mut following, mut previous) = (text.text.chars().skip(1), ' ');
        let (can_fold, escapes_all) = (
            can_fold && !self.is_pretty,
            text.text.starts_with('\u{feff}'),
        );
        self.out.push_escaped(text, |c| {
            let (before, after) = (std::mem::replace(&mut previous, c), following.next());
            let protects_space = after == Some(' ');
            if c == ' '
                && can_fold
                && column > WIDTH
                && before != ' '
                && after.is_some()
                && (style == Style::Double || !protects_space)
            {
                column = indent + usize::from(protects_space);
                return Some(format!(
                    "\n{}{}",
                    " ".repeat(indent),
                    if protects_space { "\\" } else { "" }
                ));
            }
            let escaped = match style {
                Style::Single if c == '\'' => Some("''".to_owned()),
                Style::Double
                    if escapes_all
                        || !is_printable(c)
                        || is_break(c)
                        || matches!(c, '"' | '\\') =>
                {
                    Some(escape(c))
                }
                _ => None,
            };
            column += escaped.as_ref().map_or(1, String::len);
            escaped
        });
        self.out.push_from(quote, text.quote_source());
    }

    fn literal(&mut self, text: &Text<'_>, indent: usize) {
        let (body, chomping) = match text.text.strip_suffix('\n') {
            None => (text.text, "-"),
            Some(body) if body.is_empty() || body.ends_with('\n') => (body, "+"),
            Some(body) => (body, ""),
        };
        let indicator = if text.text.starts_with([' ', '\n']) {
            "2"
        } else {
            ""
        };
        self.out
            .push_from(&format!("|{indicator}{chomping}"), text.source);
        for line in body.split('\n') {
            self.new_line(if line.is_empty() { 0 } else { indent });
            self.out.push_range(text, text.range_of(line));
        }
    }
}

/// Follows `yaml_emitter_analyze_scalar` and `yaml_emitter_select_scalar_style`.
fn style(text: &str, allows_tabs: bool) -> Style {
    let is_multiline = text.contains('\n');
    if text.contains(|c| !(is_printable(c) || c == '\t' && allows_tabs && is_multiline)) {
        return Style::Double;
    }
    if is_multiline {
        return if text.ends_with(' ') || text.contains(" \n") {
            Style::Double
        } else {
            Style::Literal
        };
    }
    if !crate::yaml::reads_as_string(text) || is_timestamp(text) || is_sexagesimal(text) {
        return Style::Double;
    }
    let starts_with_indicator = match text.as_bytes() {
        [b'-' | b'?']
        | [b'-' | b'?', b' ', ..]
        | [b'-', b'-', b'-', ..]
        | [b'.', b'.', b'.', ..] => true,
        bytes => bytes
            .first()
            .is_some_and(|first| b" #,[]{}&*!|>'\"%@`".contains(first)),
    };
    let has_indicator = text.ends_with([' ', ':'])
        || text
            .as_bytes()
            .windows(2)
            .any(|pair| matches!(pair, b": " | b" #"));
    if starts_with_indicator || has_indicator || text.contains(is_break) {
        Style::Single
    } else {
        Style::Plain
    }
}

fn is_timestamp(text: &str) -> bool {
    if text.as_bytes().get(4) != Some(&b'-') || !text.starts_with(|c: char| c.is_ascii_digit()) {
        return false;
    }
    let formats = [
        "%Y-%m-%d",
        "%Y-%m-%d %H:%M:%S%.f",
        "%Y-%m-%dT%H:%M:%S%.fZ",
        "%Y-%m-%dT%H:%M:%S%.f%:z",
    ];
    formats
        .iter()
        .any(|format| jiff::civil::Date::strptime(format, text.replace('t', "T")).is_ok())
}

/// Whether YAML 1.1 reads it as a number in base 60, such as `1:30`.
fn is_sexagesimal(text: &str) -> bool {
    let text = text.strip_prefix(['-', '+']).unwrap_or(text);
    if !text.starts_with(|c: char| c.is_ascii_digit()) {
        return false;
    }
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    whole.split_once(':').is_some_and(|(first, rest)| {
        first
            .bytes()
            .chain(fraction.bytes())
            .all(|byte| byte.is_ascii_digit() || byte == b'_')
            && rest
                .split(':')
                .all(|part| matches!(part.as_bytes(), [b'0'..=b'9'] | [b'0'..=b'5', b'0'..=b'9']))
    })
}

fn is_printable(c: char) -> bool {
    matches!(c, '\n' | ' '..='~' | '\u{a0}'..='\u{fffd}') && c != '\u{feff}'
}

fn is_break(c: char) -> bool {
    matches!(c, '\n' | '\r' | '\u{85}' | '\u{2028}' | '\u{2029}')
}

fn escape(c: char) -> String {
    let mut short = "\0\x07\x08\t\n\x0b\x0c\r\x1b\"\\\u{85}\u{a0}\u{2028}\u{2029}"
        .chars()
        .zip("0abtnvfre\"\\N_LP".chars());
    match (short.find(|(known, _)| *known == c), u32::from(c)) {
        (Some((_, letter)), _) => format!("\\{letter}"),
        (_, code @ ..=0xFF) => format!("\\x{code:02X}"),
        (_, code @ ..=0xFFFF) => format!("\\u{code:04X}"),
        (_, code) => format!("\\U{code:08X}"),
    }
}

/// The key order of go-yaml: other characters, then runs of digits by their value, then letters.
fn natural_order(a: &str, b: &str) -> Ordering {
    fn parts(mut rest: &str) -> impl Iterator<Item = (bool, u64, usize, char)> {
        std::iter::from_fn(move || {
            let first = rest.chars().next()?;
            let digits = rest.bytes().take_while(u8::is_ascii_digit).count();
            let number = rest[..digits].parse().unwrap_or_default();
            rest = &rest[digits.max(first.len_utf8())..];
            Some((first.is_alphabetic(), number, digits, first))
        })
    }
    parts(a).cmp(parts(b))
}
